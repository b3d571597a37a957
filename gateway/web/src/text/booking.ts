import { booking } from './en/booking.ts';
import { addProblems } from './problems.ts';

export { booking };
addProblems(booking.byCode);
