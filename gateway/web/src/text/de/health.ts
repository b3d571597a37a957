import type { health as en } from '../en/health.ts';

export const health: typeof en = {
  lead: 'Der Server prüft sich alle fünf Minuten. Bei einer Störung erhalten alle Admins eine E-Mail. Die Meldungen sind englisch.',
  again: 'Erneut prüfen',
  checked: time => `Geprüft: ${time}`,
  remedy: 'Abhilfe',
  summaries: {
    ok: 'Alles funktioniert.',
    warning: 'Etwas braucht Ihre Aufmerksamkeit.',
    failed: 'Es gibt eine Störung.',
    off: 'Diese Plattform läuft in getrennten Diensten. Deren Metriken und Alarme zeigen ihren Zustand.',
  },
  regions: 'Regionen ansehen',
  statuses: { ok: 'OK', warning: 'Warnung', failed: 'Störung', off: 'Nicht geprüft' },
  topics: {
    database: 'Datenbank',
    disk: 'Speicherplatz',
    clock: 'Uhr',
    certificate: 'Zertifikat',
    mail: 'E-Mail',
    payments: 'Zahlungen',
    backup: 'Datensicherung',
  },
};
