import type { soldOut as en } from '../en/sold-out.ts';
import { plural } from '../language.ts';

export const soldOut: typeof en = {
  none: 'Brak wolnych miejsc.',
  tooFew: free => `Mamy już tylko ${plural(free, { one: '# miejsce', few: '# miejsca', other: '# miejsc' })}.`,
  wait: 'Dołącz do listy oczekujących',
  lost: seat => `Miejsce ${seat} właśnie zajęto.`,
  take: seat => `Zmień na ${seat}`,
};
