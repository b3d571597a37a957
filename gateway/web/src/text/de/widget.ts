import type { widget as en } from '../en/widget.ts';
import { showFacts } from './show-facts.ts';

export const widget: typeof en = {
  ...showFacts,
  days: 'Tag',
  nothingOnDay: 'An diesem Tag gibt es keine Vorstellungen.',
  noShows: 'Zurzeit sind keine Vorstellungen geplant.',
  loading: 'Wird geladen …',
  failed: 'Das Programm konnte nicht geladen werden.',
  retry: 'Noch einmal versuchen',
  shop: 'Zum Ticketshop',
  status: { sold_out: 'ausverkauft', not_yet_on_sale: 'noch kein Verkauf', sale_ended: 'kein Online-Verkauf' },
};
