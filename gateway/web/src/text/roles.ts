import { roles } from './en/roles.ts';

export { roles };

/** A role that the platform has added keeps its own name. */
export const roleName = (role: string): string =>
  Object.entries(roles.names).find(([known]) => known === role)?.[1] ?? role;
