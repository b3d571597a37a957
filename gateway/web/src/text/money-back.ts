export { moneyBack } from './en/money-back.ts';
