export { giftCodes } from './en/gift-codes.ts';
