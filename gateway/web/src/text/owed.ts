export { owed } from './en/owed.ts';
