// The cinemas of this shop, and the one that the visitor last looked at.

import { read } from '../../api/client.ts';
import { store, stored } from '../../api/storage.ts';
import { shop } from '../../ui/shop.ts';

export const rememberedCinema = () => stored<string>('localStorage', 'cinema');
export const rememberCinema = (id: string | undefined) => store('localStorage', 'cinema', id);

/** Only a list by distance covers all regions, so any point stands in for an unknown one. */
export const cinemaPage = (limit: number, cursor?: string, near = '0,0') =>
  read('/v1/cinemas', { query: { near, company_id: shop.only, limit, cursor } });

let lone: Promise<string | undefined> | undefined;

/** The shop's cinema if it has just one. The response also corrects the clock of a page whose data came with its HTML. */
export const loneCinema = () =>
  (lone ??= cinemaPage(2).then(
    ({ items, incomplete_regions }) => (items.length === 1 && !incomplete_regions?.length ? items[0]!.id : undefined),
    () => undefined,
  ));
