export { address } from './en/address.ts';
