import { secondFactor } from './en/second-factor.ts';
import { addProblems } from './problems.ts';

export { secondFactor };
addProblems(secondFactor.byCode);
