export { ownData } from './en/own-data.ts';
