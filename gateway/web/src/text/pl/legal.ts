import type { legal as en } from '../en/legal.ts';

export const legal: typeof en = {
  title: 'Informacje prawne',
  texts: { terms: 'Regulamin', privacy: 'Prywatność', imprint: 'Dane firmy' },
  none: 'Sklep nie opublikował informacji prawnych.',
};
