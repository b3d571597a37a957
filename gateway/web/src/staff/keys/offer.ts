// The roles that the visitor can give a key. The default only reads.

import { isAdmin, managesCompany } from '../frame/workplace.ts';
import type { Platform } from '../team/directory.ts';
import { mayRun } from '../team/owned.ts';
import { type Offer, platformOffer } from '../team/roles.tsx';

const FOR_PROGRAMS = ['reader', 'newsletter'];

export function keyOffer(platform: Platform): Offer {
  // Without a company, the right comes from a role that the platform has added.
  if (isAdmin() || !managesCompany())
    return platformOffer({ ...platform, roles: [...new Set([...FOR_PROGRAMS, ...platform.roles])] });
  const all = platformOffer(platform);
  const sells = platform.companies.some(mayRun);
  return {
    ...all,
    roles: [...FOR_PROGRAMS, ...(sells ? ['partner'] : []), 'employee', 'manager'],
    placesFor: role => all.placesFor(role).filter(([{ company_id }]) => company_id && managesCompany(company_id)),
  };
}
