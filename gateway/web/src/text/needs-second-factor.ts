export { needsSecondFactor } from './en/needs-second-factor.ts';
