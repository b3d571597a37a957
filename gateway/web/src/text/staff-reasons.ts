import { staffReasons } from './en/staff-reasons.ts';
import { problems } from './problems.ts';

Object.assign(problems.byReason, staffReasons);
