export { bookings } from './en/bookings.ts';
