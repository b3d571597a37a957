export { films } from './en/films.ts';
