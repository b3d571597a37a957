import type { widget as en } from '../en/widget.ts';
import { showFacts } from './show-facts.ts';

export const widget: typeof en = {
  ...showFacts,
  days: 'Dzień',
  nothingOnDay: 'Brak seansów w tym dniu.',
  noShows: 'Na razie nie ma seansów.',
  loading: 'Wczytywanie…',
  failed: 'Nie udało się wczytać repertuaru.',
  retry: 'Spróbuj ponownie',
  shop: 'Przejdź do sklepu',
  status: { sold_out: 'wyprzedane', not_yet_on_sale: 'wkrótce w sprzedaży', sale_ended: 'koniec sprzedaży online' },
};
