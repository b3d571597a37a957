import type { soldOut as en } from '../en/sold-out.ts';
import { plural } from '../language.ts';

export const soldOut: typeof en = {
  none: 'Cette séance est complète.',
  tooFew: free => `Il ne reste que ${plural(free, { one: '# place', other: '# places' })}.`,
  wait: 'S’inscrire sur la liste d’attente',
  lost: seat => `La place ${seat} vient d’être prise.`,
  take: seat => `Prendre plutôt ${seat}`,
};
