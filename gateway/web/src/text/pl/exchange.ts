import type { exchange as en } from '../en/exchange.ts';
import { plural } from '../language.ts';

export const exchange: typeof en = {
  title: 'Wymiana biletów',
  which: 'Bilety do zwrotu',
  show: 'Seans',
  how: count => `Wybierz ${plural(count, { one: '# nowe miejsce', few: '# nowe miejsca', other: '# nowych miejsc' })}.`,
  amounts: (total, credit) => `Nowe miejsca kosztują ${total}. Stare bilety są warte ${credit}.`,
  fee: fee => `Kino potrąca opłatę ${fee}.`,
  due: due => `Do zapłaty: ${due}. Do czasu dopłaty ważne są stare bilety.`,
  refund: refund => `Zwrot: ${refund}.`,
  even: 'Bez dopłaty.',
  food: 'Wartość nieodebranego jedzenia i napojów odliczymy; nie przejdą one do nowej rezerwacji.',
  confirm: 'Wymień teraz',
  keep: 'Zachowaj bilety',
};
