import { showFacts } from './show-facts.ts';

export const widget = {
  ...showFacts,
  days: 'Day',
  nothingOnDay: 'There are no shows on this day.',
  noShows: 'No shows are planned at the moment.',
  loading: 'Loading…',
  failed: 'The programme could not be loaded.',
  retry: 'Try again',
  shop: 'Open the ticket shop',
  status: { sold_out: 'sold out', not_yet_on_sale: 'not yet on sale', sale_ended: 'not sold online' },
};
