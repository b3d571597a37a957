export { creators } from './en/creators.ts';
