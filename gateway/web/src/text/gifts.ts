export { gifts } from './en/gifts.ts';
