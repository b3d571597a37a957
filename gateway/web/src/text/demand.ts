export { demand } from './en/demand.ts';
