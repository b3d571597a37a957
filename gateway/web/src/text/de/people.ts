import type { people as en } from '../en/people.ts';

export const people: typeof en = {
  email: 'E-Mail-Adresse der Person',
  identify: 'Prüfen Sie zuerst, ob die Anfrage von der Person stammt, der diese Adresse gehört.',
  counter:
    'Kontaktdaten, die eine Kasse oder ein Partner zu einer Buchung erfasst hat, gehören nicht dazu. Sie verfallen einige Monate nach der Vorstellung.',
  unknown: 'Zu dieser Adresse gibt es weder Konto noch Gast noch Einladung.',
  isStaff: 'Diese Person gehört zum Personal. Entziehen Sie ihr zuerst die Rollen.',
  incomplete:
    'Eine Region ist nicht erreichbar, daher wurde nichts heruntergeladen. Versuchen Sie es in einigen Minuten erneut.',
  export: {
    title: 'Person exportieren',
    hint: 'Eine Datei (JSON) mit dem Konto, allen Gastkäufen, Buchungen und Einwilligungen dieser Adresse.',
    action: 'Herunterladen',
  },
  erase: {
    title: 'Person löschen',
    hint: 'Löscht das Konto, alle Gäste, Einwilligungen und Einladungen dieser Adresse. Das lässt sich nicht rückgängig machen. Buchungen bleiben ohne Namen erhalten, und bezahlte Tickets bleiben gültig.',
    action: 'Endgültig löschen',
  },
  erased: (accounts, guests, invitations) =>
    `Gelöscht. Konten: ${accounts}, Gäste: ${guests}, Einladungen: ${invitations}.`,
};
