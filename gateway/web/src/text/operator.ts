export { operator } from './en/operator.ts';
