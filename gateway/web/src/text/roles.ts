import { roles as de } from './de/roles.ts';
import { roles as en } from './en/roles.ts';
import { language } from './language.ts';

export const roles = { en, de }[language];

/** A role that the platform has added keeps its own name. */
export const roleName = (role: string): string =>
  Object.entries(roles.names).find(([known]) => known === role)?.[1] ?? role;
