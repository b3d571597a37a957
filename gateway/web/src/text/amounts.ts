export { amounts } from './en/amounts.ts';
