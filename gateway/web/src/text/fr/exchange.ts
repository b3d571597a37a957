import type { exchange as en } from '../en/exchange.ts';
import { plural } from '../language.ts';

export const exchange: typeof en = {
  title: 'Échanger des billets',
  which: 'Billets à rendre',
  show: 'Séance',
  how: count => `Choisissez ${plural(count, { one: '# nouvelle place', other: '# nouvelles places' })}.`,
  amounts: (total, credit) => `Les nouvelles places coûtent ${total}. Les anciens billets valent ${credit}.`,
  fee: fee => `Le cinéma retient ${fee} de frais.`,
  due: due => `À payer\u00a0: ${due}. D’ici là, les anciens billets restent valables.`,
  refund: refund => `Remboursement\u00a0: ${refund}.`,
  even: 'Rien à payer.',
  food: 'Les snacks et boissons non retirés sont crédités et ne figurent pas dans la nouvelle réservation.',
  confirm: 'Échanger',
  keep: 'Garder les billets',
};
