// Films, cinemas and their shows.

import { plural } from '../language.ts';

export const browse = {
  homeTitle: 'Films and tickets',
  beginsNext: 'Starting next',
  nowShowing: 'Now showing',
  days: 'Day',
  tonight: 'Tonight',
  search: 'Find a film',
  nothingFound: 'No show matches on this day.',
  nothingOnDay: 'There are no shows on this day.',
  incomplete: 'Part of this list could not be loaded.',
  count: (shows: number) => plural(shows, { one: '# show', other: '# shows' }),
  /** Short: the four share a line on a phone. */
  filters: { time: 'Time', version: 'Version', access: 'Accessibility', genre: 'Genre' },
  times: { morning: 'Morning', afternoon: 'Afternoon', evening: 'Evening', late: 'Late night' },
  all: 'All',
  clear: 'Clear filters',
  otherDays: 'On other days',
  comingSoon: 'Coming soon',
  giftCards: 'Gift cards',
  chooseCinema: 'Choose your cinema',
  findCinema: 'Town or name',
  noCinema: 'No cinema matches.',
  allCinemas: 'All cinemas',
  elsewhere: 'Times at all cinemas',
  noShows: 'No shows are planned at the moment.',
  room: { few: 'few seats left', none: 'sold out' },
  shows: 'Shows',
  nearMe: 'Nearest first',
  noPlace: 'Your device did not say where you are.',
  halls: (halls: number, seats: number) =>
    `${plural(halls, { one: '# screen', other: '# screens' })}, ${plural(seats, { one: '# seat', other: '# seats' })}`,
  director: 'Directed by',
  cast: 'With',
  trailer: 'Watch the trailer',
};
