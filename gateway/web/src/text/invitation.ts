import { invitation as de } from './de/invitation.ts';
import { invitation as en } from './en/invitation.ts';
import { language } from './language.ts';

export const invitation = { en, de }[language];
