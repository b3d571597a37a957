// Where regions are on the map. The API does not give their coordinates, so a region stands at its most central cinema.

import { allPages } from '../../api/pages.ts';
import { useEffect, useState } from 'preact/hooks';

import { store, stored } from '../../api/storage.ts';
import { ask } from '../ask.ts';
import { mostCentral, type Place } from './central.ts';

export interface Places {
  region: Place;
  cinemas: Place[];
}

/** By region: null without a known place, and undefined until that is decided, so that nothing jumps on the map. */
export type PlacesByRegion = Record<string, Places | null | undefined>;

export function usePlaces(regions: string[]): PlacesByRegion {
  const [places, setPlaces] = useState<PlacesByRegion>({});
  useEffect(() => {
    for (const region of regions) {
      void placesOf(region).then(found => setPlaces(before => ({ ...before, [region]: found })));
    }
  }, [regions.join()]);
  return places;
}

/** Prefers the place of an earlier visit, because a region that is down does not list its cinemas. */
async function placesOf(region: string): Promise<Places | null> {
  const name = `places.${region}`;
  const known = stored<Places>('localStorage', name);
  const loading = load(region).then(places => {
    if (places) store('localStorage', name, places);
    return places;
  });
  return known ?? loading;
}

async function load(region: string): Promise<Places | null> {
  try {
    const items = await allPages(cursor =>
      ask('get', '/v1/cinemas', { query: { limit: 100, cursor }, headers: { 'x-region': region } }),
    );
    const cinemas = items.map(({ latitude, longitude }) => ({ latitude, longitude }));
    const center = mostCentral(cinemas);
    return center ? { region: center, cinemas } : null;
  } catch {
    return null;
  }
}
