// The exchange of paid tickets, for customers and staff.

import { plural } from '../language.ts';

export const exchange = {
  title: 'Exchange tickets',
  which: 'Tickets to give back',
  show: 'Showing',
  how: (count: number) => `Choose ${plural(count, { one: '# new seat', other: '# new seats' })}.`,
  amounts: (total: string, credit: string) => `The new seats cost ${total}. The old tickets count as ${credit}.`,
  fee: (fee: string) => `The cinema keeps a fee of ${fee}.`,
  due: (due: string) => `To pay: ${due}. Until then the old tickets stay valid.`,
  refund: (refund: string) => `Refund: ${refund}.`,
  even: 'There is nothing to pay.',
  food: 'Food and drink that were not collected are credited, and are not part of the new booking.',
  confirm: 'Exchange now',
  keep: 'Keep the tickets',
};
