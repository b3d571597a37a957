// The employee, and the cinema whose shows and takings the staff pages show. The choice is stored on the device.

import { useEffect, useState } from 'preact/hooks';

import { read } from '../../api/client.ts';
import { chosenRegion } from '../../api/region.ts';
import { visitor, type Visitor } from '../../api/session.ts';
import { store, stored } from '../../api/storage.ts';
import type { Cinema } from '../../api/types.ts';
import { locale } from '../../text/language.ts';
import { useLoad } from '../../ui/hooks.ts';
import { allPages } from './lists.ts';

// The API decides who may do what. These functions only hide pages and controls that it would refuse. Roles that a
// platform has added count as staff.
const hasRoleBeyond = (person: Visitor | undefined, ...usual: string[]) =>
  !!person?.roles.some(({ role }) => !usual.includes(role));
export const isStaff = (person: Visitor | undefined) => hasRoleBeyond(person, 'customer', 'operator');
/** Whether the signed-in person plans shows and halls. */
export const isPlanner = () => hasRoleBeyond(visitor.value, 'customer', 'operator', 'employee');

/** Whether the signed-in person maintains the catalogue of films. */
export const isAdmin = () => !!visitor.value?.roles.some(({ role }) => role === 'admin');

async function listCinemas(): Promise<Cinema[]> {
  const region = visitor.value?.roles.find(({ region }) => region)?.region ?? chosenRegion();
  const headers = region ? { 'x-region': region } : undefined;
  const cinemas = await allPages(cursor =>
    read('/v1/cinemas', { query: { limit: 200, cursor }, ...(headers && { headers }) }),
  );
  return cinemas.sort((a, b) => a.name.localeCompare(b.name, locale));
}

export function useWorkplace() {
  const [chosen, setChosen] = useState(stored<Cinema>('localStorage', 'workplace'));
  const { data: cinemas, problem, reload } = useLoad(listCinemas);
  const cinema = cinemas ? (cinemas.find(({ id }) => id === chosen?.id) ?? cinemas[0]) : chosen;
  // Without a network there is only the stored cinema.
  useEffect(() => store('localStorage', 'workplace', cinema), [cinema]);
  return { cinema, cinemas: cinemas ?? [], choose: setChosen, problem, reload };
}
