import { instant } from '../../ui/time.ts';
import type { show as en } from '../en/show.ts';
import { plural } from '../language.ts';

const list = (items: string[]) => new Intl.ListFormat('de').format(items);

export const show: typeof en = {
  map: 'Plätze',
  screen: 'LEINWAND',
  seat: (row, number, type, state, price) =>
    [`Reihe ${row}, Platz ${number}`, type, state, price].filter(Boolean).join(', '),
  states: {
    free: 'frei',
    chosen: 'Ihre Wahl',
    taken: 'vergeben',
    held: 'reserviert',
    sold: 'verkauft',
    blocked: 'gesperrt',
  },
  zoom: 'Vergrößerung',
  zoomIn: 'Vergrößern',
  zoomOut: 'Verkleinern',
  zoomFit: 'Ganzer Saal',
  keys: 'Tastatur: Pfeiltasten bewegen, Strg mit Pfeiltaste geht zum nächsten freien Platz, Leertaste wählt, + und − vergrößern.',
  who: 'Wer kommt mit?',
  fewer: what => `Einmal weniger: ${what}`,
  more: what => `Einmal mehr: ${what}`,
  unseated: count => `Noch zu wählende Plätze: ${count}`,
  seats: count => plural(count, { one: '# Platz', other: '# Plätze' }),
  best: 'Beste Plätze finden',
  list: 'Aus einer Liste wählen',
  row: 'Reihe',
  order: 'Ihre Plätze',
  categoryOf: seat => `Preis für Platz ${seat}`,
  remove: seat => `Platz ${seat} entfernen`,
  reserve: 'Weiter zur Zahlung',
  change: 'Diese Plätze nehmen',
  canceled: 'Diese Vorstellung fällt aus.',
  started: 'Für diese Vorstellung gibt es hier keine Karten mehr.',
  onSaleFrom: at => `Der Verkauf beginnt am ${instant(at)}.`,
  notFree: seat => `Platz ${seat} ist vergeben.`,
  limit: most => `Sie können höchstens ${plural(most, { one: '# Platz', other: '# Plätze' })} buchen.`,
  chosen: seats => (seats.length ? `Ihre Plätze: ${list(seats)}.` : 'Kein Platz gewählt.'),
  youHold: seats => `Für Sie reserviert: ${list(seats)}.`,
  notLive: 'Der Saalplan wird aktualisiert …',
};
