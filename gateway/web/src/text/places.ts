export { places } from './en/places.ts';
