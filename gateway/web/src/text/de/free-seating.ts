import type { freeSeating as english } from '../en/free-seating.ts';
import { plural } from '../language.ts';

export const freeSeating: typeof english = {
  title: 'Freie Platzwahl',
  how: 'Wählen Sie, wie viele Karten Sie brauchen. Im Saal sitzen Sie, wo Sie möchten.',
  types: { standard: 'Plätze', accessible: 'Rollstuhlplätze' },
  left: count => (count ? `noch ${count} frei` : 'ausverkauft'),
  fewer: what => `Eine weniger: ${what}`,
  more: what => `Eine mehr: ${what}`,
  tickets: count => plural(count, { one: '# Karte', other: '# Karten' }),
  tooFew: 'So viele Plätze sind nicht mehr frei. Bitte wählen Sie weniger.',
  change: 'Stattdessen diese Karten nehmen',
  youHold: places => `Für Sie reserviert: ${places}.`,
  exchange: 'Diese Vorstellung hat freie Platzwahl, Sie müssen also keine Plätze wählen.',
  statuses: { f: 'Frei', h: 'Reserviert', s: 'Verkauft', b: 'Gesperrt' },
  nothingChosen: 'Geben Sie ein, wie viele Karten gewünscht sind.',
  take: 'Übernehmen',
  areBlocked: places => `Gesperrt: ${places}.`,
};
