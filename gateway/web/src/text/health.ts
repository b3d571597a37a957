export { health } from './en/health.ts';
