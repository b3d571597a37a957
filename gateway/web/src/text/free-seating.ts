export { freeSeating } from './en/free-seating.ts';
