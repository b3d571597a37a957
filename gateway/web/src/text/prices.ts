export { prices } from './en/prices.ts';
