import type { waiting as en } from '../en/waiting.ts';

export const waiting: typeof en = {
  title: 'Warteliste',
  how: 'Werden Plätze frei, halten wir sie für die nächste Person auf der Liste und schicken eine E-Mail. Sie zahlen nur, wenn Sie sie nehmen.',
  seats: 'Anzahl der Plätze',
  wheelchair: 'Jemand von uns braucht einen Rollstuhlplatz',
  emailHint: 'Wir schicken einen Link zur Bestätigung.',
  haveAccount: 'Sie haben ein Konto?',
  join: 'Auf die Warteliste',
  sendAgain: 'Link noch einmal senden',
  confirm:
    'Sie stehen noch nicht auf der Liste. Öffnen Sie den Link in unserer E-Mail, und kehren Sie dann zu dieser Seite zurück.',
  place: place => `Sie sind Nummer ${place} auf der Liste`,
  wish: (seats, wheelchair) =>
    `${seats} ${seats === 1 ? 'Platz' : 'Plätze'}${wheelchair ? ', mit Rollstuhlplatz' : ''}`,
  next: 'Sie können diese Seite schließen: Wir schicken Ihnen eine E-Mail. Reichen die Plätze für Sie nicht, geht eine kleinere Gruppe vor. Ihre Plätze liegen vielleicht nicht nebeneinander.',
  paused: 'Das Kino hat die Liste angehalten. Sie behalten Ihre Position.',
  fewer: 'Ein Platz weniger',
  leave: 'Liste verlassen',
  leaveNow: 'Ja, Position aufgeben',
  offered: 'Sie sind an der Reihe',
  heldUntil: time => `Wir halten Ihre Plätze bis ${time} frei.`,
  toOffer: 'Ansehen und bezahlen',
  ended: {
    bought: 'Sie haben über diese Liste Plätze gekauft.',
    missed: 'Ihr Angebot ist beendet. Sie können sich am Ende der Liste neu eintragen.',
    left: 'Sie haben die Liste verlassen.',
  },
  closed: 'Die Liste ist geschlossen, weil die Vorstellung nicht im Verkauf ist oder begonnen hat.',
  canceled: 'Diese Vorstellung fällt aus.',
  toSeats: 'Plätze wählen',
  otherTimes: 'Andere Termine dieses Films',
  reasons: {
    'seats-available': 'Sie müssen nicht warten: Es sind genug Plätze frei.',
    'no-such-seats': 'So viele solcher Plätze gibt es online nicht. Bitte fragen Sie das Kino.',
    'waiting-list-paused': 'Das Kino hat die Warteliste dieser Vorstellung angehalten.',
    'waiting-list-full': 'Die Warteliste ist voll.',
    'holds-seats': 'Sie haben unbezahlte Plätze für diese Vorstellung. Bitte zuerst bezahlen oder freigeben.',
    'already-waiting':
      'Ihre E-Mail-Adresse steht schon auf der Liste. Wir schreiben Ihnen, wenn Sie an der Reihe sind.',
    'too-many-unpaid':
      'Sie oder andere in Ihrem Netzwerk haben in diesem Kino zu viele offene Reservierungen oder Wartelistenplätze.',
    'joined-too-often': 'Sie oder andere in Ihrem Netzwerk haben sich zu oft eingetragen.',
    'no-mail': 'Dieses Kino führt keine Warteliste.',
  },
};
