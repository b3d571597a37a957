import type { payAtCounter as en } from '../en/pay-at-counter.ts';

export const payAtCounter: typeof en = {
  choose: 'Reservieren und an der Kasse bezahlen',
  means: minutes => `Wir halten Ihre Plätze bis ${minutes ? `${minutes} Min. vor` : 'zum'} Beginn frei.`,
  confirm:
    'Bitte bestätigen Sie zuerst Ihre E-Mail-Adresse: Öffnen Sie den Link, den wir Ihnen geschickt haben, und lassen Sie diese Seite offen. Sie reserviert dann Ihre Plätze.',
  reference: code => `Reservierung ${code}`,
  payBy: time => `Zahlung an der Kasse bis ${time}.`,
  how: 'Nennen Sie diesen Code oder Ihren Namen. Nach der Frist gehen die Plätze wieder in den Verkauf.',
  orHere: 'Sie können auch hier bezahlen und müssen dann nicht anstehen.',
  only: 'In diesem Kino zahlen Sie an der Kasse.',
  buyThere: code =>
    `Diese Plätze lassen sich nicht länger zurücklegen. Zahlen Sie an der Kasse mit dem Code ${code}, solange sie reserviert sind, oder kaufen Sie Ihre Tickets dort.`,
  problems: {
    'counter-quota-reached':
      'Für diese Vorstellung lassen sich keine weiteren Plätze reservieren. Sie können sie aber jetzt kaufen.',
    'counter-not-offered': 'Diese Plätze lassen sich nicht mehr reservieren. Sie können sie aber jetzt kaufen.',
    'too-many-unpaid':
      'Sie oder andere in Ihrem Netzwerk haben in diesem Kino zu viele offene Reservierungen oder Wartelistenplätze. Sie können jetzt kaufen.',
    'seat-limit': 'Ohne Zahlung können Sie zehn Plätze reservieren. Für mehr bezahlen Sie jetzt oder rufen im Kino an.',
  },
};
