export { invitation } from './en/invitation.ts';
