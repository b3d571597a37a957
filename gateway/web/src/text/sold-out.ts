export { soldOut } from './en/sold-out.ts';
