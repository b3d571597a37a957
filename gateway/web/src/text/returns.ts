export { returns } from './en/returns.ts';
