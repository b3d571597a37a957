import type { legal as en } from '../en/legal.ts';

export const legal: typeof en = {
  title: 'Rechtliches',
  texts: { terms: 'AGB', privacy: 'Datenschutzerklärung', imprint: 'Impressum' },
  none: 'Dieser Shop hat keine Rechtstexte veröffentlicht.',
};
