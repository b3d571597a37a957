export { till } from './en/till.ts';
