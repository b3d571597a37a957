export { hallFacts } from './en/hall-facts.ts';
