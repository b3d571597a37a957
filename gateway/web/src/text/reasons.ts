import { reasons } from './en/reasons.ts';
import { problems } from './problems.ts';

Object.assign(problems.byReason, reasons);
