import type { station as en } from '../en/station.ts';
import { plural } from '../language.ts';

export const station: typeof en = {
  enrol: 'Dieses Gerät einrichten',
  revoked: 'Dieses Gerät ist nicht mehr zugelassen',
  onlyScanner: 'Dieses Gerät ist ein Scanner',
  open: { till: 'Zur Kasse', door: 'Zum Einlass' },
  changeCashier: 'Person wechseln',
  backOffice: 'Verwaltung',
  who: 'Wer ist an der Kasse?',
  notListed: 'Nicht in der Liste? Melden Sie sich am Handy an, und wählen Sie unter „Meine PIN“ eine PIN.',
  pin: 'PIN',
  erase: 'Letzte Ziffer löschen',
  ok: 'OK',
  someoneElse: 'Jemand anderes',
  wrongPin: left => `Falsche PIN. Noch ${plural(left, { one: '# Versuch', other: '# Versuche' })}.`,
  paused: minutes =>
    `Zu viele falsche PINs. Warten Sie ${plural(minutes, { one: '# Minute', other: '# Minuten' })}, oder wählen Sie eine neue.`,
  notAllowed: 'Diese PIN gilt in diesem Kino nicht mehr.',
};
