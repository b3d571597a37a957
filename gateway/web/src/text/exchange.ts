export { exchange } from './en/exchange.ts';
