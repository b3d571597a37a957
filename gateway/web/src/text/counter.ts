export { counter } from './en/counter.ts';
