import type { exchange as en } from '../en/exchange.ts';
import { plural } from '../language.ts';

export const exchange: typeof en = {
  title: 'Tickets umtauschen',
  which: 'Tickets zur Rückgabe',
  show: 'Vorstellung',
  how: count => `Wählen Sie ${plural(count, { one: '# neuen Platz', other: '# neue Plätze' })}.`,
  amounts: (total, credit) => `Die neuen Plätze kosten ${total}. Die alten Tickets werden mit ${credit} angerechnet.`,
  fee: fee => `Das Kino behält eine Gebühr von ${fee}.`,
  due: due => `Zu zahlen: ${due}. Bis dahin gelten die alten Tickets.`,
  refund: refund => `Erstattung: ${refund}.`,
  even: 'Es ist nichts zu zahlen.',
  food: 'Nicht abgeholte Speisen und Getränke werden angerechnet und gehören nicht zur neuen Buchung.',
  confirm: 'Jetzt umtauschen',
  keep: 'Tickets behalten',
};
