export { corrections } from './en/corrections.ts';
