export { setUp } from './en/set-up.ts';
