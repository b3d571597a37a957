import type { delay as en } from '../en/delay.ts';

export const delay: typeof en = {
  open: 'Verspätung',
  title: film => `Verspätung von ${film}`,
  minutes: start => `Minuten nach ${start}`,
  hint: '0 heißt pünktlich. Der Verkauf läuft länger, und die Foyer-Anzeige nennt die neue Zeit. Niemand erhält eine E-Mail.',
  result: (begins, ends) => `Beginn ${begins}, Ende ${ends}.`,
  overlap: (film, start, minutes) =>
    `Der Saal ist für ${film} um ${start} ${minutes} Min. zu spät frei. Diese Vorstellung verschiebt sich nicht von selbst.`,
  late: minutes => `${minutes} Min. später`,
};
