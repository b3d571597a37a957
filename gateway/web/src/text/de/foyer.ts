import type { foyer as en } from '../en/foyer.ts';

export const foyer: typeof en = {
  open: 'Anzeige für das Foyer öffnen',
  free: seats => `${seats} frei`,
  soldOut: 'Ausverkauft',
  canceled: 'Fällt aus',
  begun: 'Hat begonnen',
  instead: time => `statt ${time}`,
  none: 'Keine weiteren Vorstellungen geplant.',
  offline: 'Keine Verbindung. Freie Plätze erfahren Sie an der Kasse.',
  unknown: 'Dieses Kino gibt es nicht.',
};
