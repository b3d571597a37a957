import { instant } from '../../ui/time.ts';
import type { show as en } from '../en/show.ts';
import { plural } from '../language.ts';

const list = (items: string[]) => new Intl.ListFormat('pl').format(items);

export const show: typeof en = {
  map: 'Miejsca',
  screen: 'EKRAN',
  seat: (row, number, type, state, price) =>
    [`Rząd ${row}, miejsce ${number}`, type, state, price].filter(Boolean).join(', '),
  states: {
    free: 'wolne',
    chosen: 'wybrane',
    taken: 'zajęte',
    held: 'zarezerwowane',
    sold: 'sprzedane',
    blocked: 'zablokowane',
  },
  zoom: 'Powiększenie',
  zoomIn: 'Powiększ',
  zoomOut: 'Pomniejsz',
  zoomFit: 'Cała sala',
  keys: 'Strzałki: ruch. Ctrl+strzałka: następne wolne miejsce. Spacja: wybór. + i −: powiększenie.',
  who: 'Kto idzie?',
  fewer: what => `Usuń: ${what}`,
  more: what => `Dodaj: ${what}`,
  unseated: count => `Miejsca do wybrania: ${count}`,
  seats: count => plural(count, { one: '# miejsce', few: '# miejsca', other: '# miejsc' }),
  best: 'Najlepsze miejsca',
  list: 'Wybierz z listy',
  row: 'Rząd',
  order: 'Twoje miejsca',
  categoryOf: seat => `Cena miejsca ${seat}`,
  remove: seat => `Usuń miejsce ${seat}`,
  reserve: 'Przejdź do płatności',
  change: 'Zmień na te miejsca',
  canceled: 'Seans został odwołany.',
  started: 'Sprzedaż online zakończona.',
  onSaleFrom: at => `Sprzedaż od: ${instant(at)}.`,
  notFree: seat => `Miejsce ${seat} jest zajęte.`,
  limit: most => `Limit miejsc: ${most}.`,
  chosen: seats => (seats.length ? `Twoje miejsca: ${list(seats)}.` : 'Nie wybrano miejsc.'),
  youHold: seats => `Zarezerwowano: ${list(seats)}.`,
  notLive: 'Odświeżanie planu…',
};
