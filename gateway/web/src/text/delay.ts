export { delay } from './en/delay.ts';
