// Films, cinemas and their shows.

import { plural } from '../language.ts';

export const browse = {
  homeTitle: 'Films and tickets',
  beginsNext: 'Starting next',
  nowShowing: 'Now showing',
  days: 'Day',
  tonight: 'Tonight',
  search: 'Find a film',
  nothingFound: 'No film of this name is showing.',
  noShows: 'No shows are planned at the moment.',
  fromTime: (time: string, shows: number) => (shows > 1 ? `${shows} shows from ${time}` : time),
  room: { few: 'few seats left', none: 'sold out' },
  shows: 'Shows',
  cinemas: 'Cinemas',
  nearMe: 'Nearest first',
  noPlace: 'Your device did not say where you are.',
  region: 'Region',
  nearestRegion: 'My region',
  halls: (halls: number, seats: number) =>
    `${plural(halls, { one: '# screen', other: '# screens' })}, ${plural(seats, { one: '# seat', other: '# seats' })}`,
  director: 'Directed by',
  cast: 'With',
  trailer: 'Watch the trailer',
};
