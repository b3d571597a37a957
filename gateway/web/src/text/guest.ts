import { guest } from './en/guest.ts';
import { addProblems } from './problems.ts';

export { guest };
addProblems(guest.byCode);
