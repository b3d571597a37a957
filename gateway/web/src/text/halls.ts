export { halls } from './en/halls.ts';
