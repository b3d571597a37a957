export { foyer } from './en/foyer.ts';
