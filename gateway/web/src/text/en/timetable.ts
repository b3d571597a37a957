// Planning shows.

import { plural } from '../language.ts';

export const timetable = {
  title: 'Timetable',
  add: 'Add a show',
  addIn: (hall: string) => `Add a show in ${hall}`,
  addHall: 'Add a hall',
  seats: (count: number) => plural(count, { one: '# seat', other: '# seats' }),
  sold: (sold: number, total: number) => `${sold} of ${total} sold`,
  canceled: 'canceled',
  film: 'Film',
  otherFilm: 'Another film',
  noFilm: 'No film of this name.',
  poster: 'Poster of the film',
  posterHint: 'All cinemas of this region show it. The picture is cropped to the ratio 2:3.',
  uploadPoster: 'Upload a picture',
  removePoster: 'Remove',
  notAnImage: 'This file is not a JPEG, PNG or WebP image.',
  hall: 'Hall',
  begins: 'Start',
  ends: (at: string) => `Ends at ${at}, without advertisements.`,
  days: 'On how many days in a row',
  prices: 'Prices',
  badPrice: (type: string, category: string) => `The price for ${type}, ${category} is not an amount.`,
  rules: 'Rules of the sale',
  onSaleFrom: 'On sale from',
  onSaleHint: 'Empty: at once.',
  limit: 'Seats for each customer at most',
  limitHint: 'Empty: no limit.',
  gaps: 'Customers may not leave a single seat between taken ones',
  create: 'Create',
  created: (count: number) => plural(count, { one: 'The show is created.', other: '# shows are created.' }),
  change: 'Change the time',
  holdersAreNotified: (tickets: number) =>
    plural(tickets, { one: '# ticket is sold.', other: '# tickets are sold.' })
    + ' Everybody who has one gets a message.',
  save: 'Save',
  cancel: 'Cancel this show',
  cancelMeans: (tickets: number) =>
    tickets
      ? plural(tickets, { one: '# ticket is refunded', other: '# tickets are refunded' })
        + ' in full, and everybody gets a message. This cannot be undone.'
      : 'No tickets are sold. This cannot be undone.',
  reason: 'Reason, for the customers',
  cancelNow: 'Cancel the show',
};
