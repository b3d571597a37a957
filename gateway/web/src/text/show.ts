export { show } from './en/show.ts';
