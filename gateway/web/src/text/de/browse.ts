import type { browse as en } from '../en/browse.ts';
import { plural } from '../language.ts';

export const browse: typeof en = {
  homeTitle: 'Filme und Tickets',
  beginsNext: 'Die nächsten Vorstellungen',
  nowShowing: 'Im Programm',
  days: 'Tag',
  tonight: 'Heute Nacht',
  search: 'Film suchen',
  nothingFound: 'Ein Film mit diesem Namen läuft gerade nicht.',
  noShows: 'Zurzeit sind keine Vorstellungen geplant.',
  fromTime: (time, shows) => (shows > 1 ? `${shows} Vorstellungen ab ${time}` : time),
  room: { few: 'wenige Plätze', none: 'ausverkauft' },
  shows: 'Vorstellungen',
  cinemas: 'Kinos',
  nearMe: 'Nächste zuerst',
  noPlace: 'Ihr Gerät hat nicht verraten, wo Sie sind.',
  region: 'Region',
  nearestRegion: 'Meine Region',
  halls: (halls, seats) =>
    `${plural(halls, { one: '# Saal', other: '# Säle' })}, ${plural(seats, { one: '# Platz', other: '# Plätze' })}`,
  director: 'Regie',
  cast: 'Mit',
  trailer: 'Trailer ansehen',
};
