import type { legal as en } from '../en/legal.ts';

export const legal: typeof en = {
  title: 'Informations légales',
  texts: { terms: 'Conditions de vente', privacy: 'Confidentialité', imprint: 'Mentions légales' },
  none: 'Aucune information légale publiée.',
};
