export { newsletter } from './en/newsletter.ts';
