export { showFacts } from './en/show-facts.ts';
