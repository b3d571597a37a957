import type { soldOut as en } from '../en/sold-out.ts';
import { plural } from '../language.ts';

export const soldOut: typeof en = {
  none: 'Diese Vorstellung ist ausverkauft.',
  tooFew: free => plural(free, { one: 'Es ist nur noch # Platz frei.', other: 'Es sind nur noch # Plätze frei.' }),
  wait: 'Auf die Warteliste',
  lost: seat => `Platz ${seat} hat gerade jemand anderes genommen.`,
  take: seat => `Stattdessen ${seat} nehmen`,
};
