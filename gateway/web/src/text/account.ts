import { account } from './en/account.ts';
import { addProblems } from './problems.ts';

export { account };
addProblems(account.byCode);
