export { payAtCounter } from './en/pay-at-counter.ts';
