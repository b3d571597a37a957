export { waiting } from './en/waiting.ts';
