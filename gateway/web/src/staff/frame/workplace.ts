// The employee, and the cinema whose shows and takings the staff pages show. The choice is stored on the device.

import { useEffect, useState } from 'preact/hooks';

import { call, read } from '../../api/client.ts';
import { allPages } from '../../api/pages.ts';
import { Problem } from '../../api/problem.ts';
import { visitor, type Visitor } from '../../api/session.ts';
import { store, stored } from '../../api/storage.ts';
import { createStore } from '../../api/store.ts';
import type { Cinema } from '../../api/types.ts';
import { locale } from '../../text/language.ts';
import { useLoad } from '../../ui/hooks.ts';
import { covers, type Grant, isForPlanners, isForStaff, isScoped } from './grants.ts';

/** The cinema that the page is about. */
let workplace: Cinema | undefined;

const grants = (): Grant[] => visitor.value?.roles.filter(isForStaff) ?? [];
const grantsIn = (cinema: Cinema | undefined) => grants().filter(grant => cinema && covers(grant, cinema));

export const isStaff = (person: Visitor | undefined) => !!person?.roles.some(isForStaff);
/** Whether the signed-in person plans shows and halls in this cinema. */
export const isPlanner = () => grantsIn(workplace).some(isForPlanners);
/** Whether the signed-in person may also use what all companies share, such as posters. */
export const isPlannerOfRegion = () => grantsIn(workplace).some(grant => isForPlanners(grant) && !isScoped(grant));
/** Whether the signed-in person maintains the catalogue of films. */
export const isAdmin = () => grants().some(grant => grant.role === 'admin' && !isScoped(grant));

/** Whether the signed-in person plans in any cinema. */
export const isManager = () => grants().some(isForPlanners);
/** Whether the signed-in person runs the company of this cinema, or any company if there is no cinema. */
export const isOwner = () =>
  isAdmin() || (workplace ? grantsIn(workplace) : grants()).some(({ role }) => role === 'owner' || role === 'admin');
/** Whether the signed-in person manages all cinemas of this company or, without one, of any. */
export const managesCompany = (id?: string) =>
  isAdmin()
  || grants().some(
    grant => isForPlanners(grant) && isScoped(grant) && !grant.cinema_id && (!id || grant.company_id === id),
  );
export const mayAddCinemas = () => grants().some(grant => isForPlanners(grant) && !grant.cinema_id);
/** The companies that the person's roles name. */
export const ownCompanyIds = (): string[] => [...new Set(grants().flatMap(({ company_id }) => company_id ?? []))];

const ofRegion = (region: string): Promise<Cinema[]> =>
  allPages(cursor => call('get', '/v1/cinemas', { query: { limit: 200, cursor }, headers: { 'x-region': region } }));

/** Only the list by distance spans all regions. `read` would name the region that the visitor chose as a customer. */
const ofAllRegions = (): Promise<Cinema[]> =>
  allPages(cursor => call('get', '/v1/cinemas', { query: { near: '0,0', limit: 200, cursor } }));

async function byId(id: string): Promise<Cinema[]> {
  try {
    return [await read('/v1/cinemas/{id}', { path: { id } })];
  } catch (error) {
    // A grant can name a cinema that does not exist.
    if (error instanceof Problem && error.status === 404) return [];
    throw error;
  }
}

const byName = (cinemas: Cinema[]) => cinemas.sort((a, b) => a.name.localeCompare(b.name, locale));

async function listCinemas(): Promise<Cinema[]> {
  const regions = grants().flatMap(grant => (isScoped(grant) ? [] : (grant.region ?? [])));
  const lists = grants().some(grant => !grant.cinema_id && (isScoped(grant) || !grant.region))
    ? [ofAllRegions()]
    : [
        ...[...new Set(regions)].map(ofRegion),
        ...[...new Set(grants().flatMap(({ cinema_id }) => cinema_id ?? []))].map(byId),
      ];
  const cinemas = new Map((await Promise.all(lists)).flat().map(cinema => [cinema.id, cinema]));
  return byName([...cinemas.values()].filter(cinema => grantsIn(cinema).length));
}

/** The cinema that a page has just saved. */
const saved = createStore<Cinema | undefined>(undefined);

/** Makes this cinema the workplace, also of the next page. */
export function workAt(cinema: Cinema): void {
  store('localStorage', 'workplace', cinema);
  saved.set(cinema);
}

export interface Workplace {
  cinema: Cinema | undefined;
  /** `undefined` until they are loaded. */
  cinemas: Cinema[] | undefined;
  choose: (cinema: Cinema) => void;
  problem: Problem | undefined;
  reload: () => Promise<void>;
}

export function useWorkplace(): Workplace {
  // Somebody else may have used this device before.
  const [chosen, setChosen] = useState(() => {
    const last = stored<Cinema>('localStorage', 'workplace');
    return grantsIn(last).length ? last : undefined;
  });
  const { data: cinemas, problem, reload, update } = useLoad(listCinemas);
  useEffect(
    () =>
      saved.subscribe(() => {
        const changed = saved.value!;
        setChosen(changed);
        update(list => byName([...list.filter(({ id }) => id !== changed.id), changed]));
      }),
    [],
  );
  const cinema = cinemas ? (cinemas.find(({ id }) => id === chosen?.id) ?? cinemas[0]) : chosen;
  workplace = cinema;
  // Without a network there is only the stored cinema.
  useEffect(() => store('localStorage', 'workplace', cinema), [cinema]);
  return { cinema, cinemas, choose: setChosen, problem, reload };
}
