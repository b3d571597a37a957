export { planner } from './en/planner.ts';
