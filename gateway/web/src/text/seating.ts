export { seating } from './en/seating.ts';
