export { webSite } from './en/web-site.ts';
