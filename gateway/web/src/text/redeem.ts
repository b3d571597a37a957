export { redeem } from './en/redeem.ts';
