export { firstAdmin } from './en/first-admin.ts';
