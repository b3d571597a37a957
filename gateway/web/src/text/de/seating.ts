import type { seating as english } from '../en/seating.ts';
import { plural } from '../language.ts';

export const seating: typeof english = {
  title: 'In einen anderen Saal verlegen',
  layoutTitle: 'Neuen Saalplan verwenden',
  hall: 'Saal',
  hallOption: (name, seats) => `${name}, ${plural(seats, { one: '# Platz', other: '# Plätze' })}`,
  present: 'jetziger Saal',
  freeSeating: 'Freie Platzwahl',
  unchanged: 'Wählen Sie einen anderen Saal oder eine andere Art der Platzwahl.',
  noBookings: 'Noch hat niemand gebucht.',
  fit: count =>
    `${plural(count, { one: '# Buchung bekommt', other: '# Buchungen bekommen' })} Plätze zum selben Preis. Wer einen anderen Saal oder andere Plätze hat, erhält eine E-Mail mit den neuen Tickets und kann mit voller Erstattung stornieren. Alte Tickets gelten weiter.`,
  split: count =>
    `${plural(count, { one: '# Buchung kann', other: '# Buchungen können' })} nicht nebeneinander sitzen.`,
  downgraded: count =>
    `${plural(count, { one: '# Buchung bekommt', other: '# Buchungen bekommen' })} einfachere Plätze.`,
  imported: count =>
    `Von einem anderen System verkauft, daher ohne E-Mail: ${plural(count, { one: '# Buchung', other: '# Buchungen' })}.`,
  liftedBlocks: count => `${plural(count, { one: '# Sperre wird', other: '# Sperren werden' })} aufgehoben.`,
  proposal: 'Vorgeschlagene Plätze',
  booking: 'Buchung',
  before: 'Jetzt',
  after: 'Danach',
  remark: 'Hinweis',
  remarks: {
    split: 'nicht nebeneinander',
    downgraded: 'einfachere Plätze',
    unpaid: 'noch nicht bezahlt',
    imported: 'von einem anderen System verkauft',
    wheelchair: 'braucht einen Rollstuhlplatz',
  },
  unplaced: count => `${plural(count, { one: '# Buchung passt', other: '# Buchungen passen' })} nicht`,
  seats: 'Plätze',
  cancel: 'Diese Buchungen stornieren und voll erstatten',
  refundElsewhere: 'Tickets, die ein anderes System verkauft hat, müssen dort erstattet werden.',
  move: 'Vorstellung verlegen',
  apply: 'Übernehmen',
  moved: hall => `Die Vorstellung läuft jetzt in ${hall}.`,
  applied: 'Die Plätze der Vorstellung sind geändert.',
  problems: {
    'hall-busy': 'Eine andere Vorstellung belegt diesen Saal zu dieser Zeit.',
    'bookings-do-not-fit': 'Inzwischen wurde mehr gebucht. Bitte sehen Sie sich den Vorschlag noch einmal an.',
    'show-changed': 'Jemand anderes hat diese Vorstellung geändert. Bitte sehen Sie sich den Vorschlag noch einmal an.',
    'payment-under-way': 'Jemand, für den kein Platz ist, bezahlt gerade. Versuchen Sie es in einigen Minuten wieder.',
    'wrong-state':
      'Diese Vorstellung lässt sich nicht mehr verlegen: Sie hat begonnen, ist abgesagt oder wurde zu oft verlegt.',
  },
  affected: 'Kommende Vorstellungen mit älterem Saalplan',
  affectedLead: 'Diese Vorstellungen behalten den Saalplan, mit dem sie geplant wurden, bis Sie sie aktualisieren.',
  upToDate: count =>
    `Diesen Saalplan ${plural(count, { one: 'verwendet # kommende Vorstellung', other: 'verwenden # kommende Vorstellungen' })}. Nach einer Änderung wählen Sie hier, welche den neuen bekommen.`,
  show: 'Vorstellung',
  taken: 'Verkauft oder reserviert',
  actions: 'Aktionen',
  update: 'Neuen Saalplan verwenden…',
  updateAll: 'Alle aktualisieren, in denen niemand einen Platz verliert',
  updated: count =>
    `${plural(count, { one: '# Vorstellung hat', other: '# Vorstellungen haben' })} jetzt den neuen Saalplan.`,
};
