import type { order as en } from '../en/order.ts';

export const order: typeof en = {
  fee: {
    ticket: (label, amount) => `${label}: ${amount} je Ticket, in den Preisen enthalten.`,
    order: (label, amount) => `${label}: ${amount} je Bestellung, in der Summe enthalten.`,
  },
  notRefunded: 'Keine Erstattung, wenn Sie stornieren.',
  taxInTotal: 'Preise ohne Steuer. Die Summe enthält sie.',
  proof: (category, proof) => `${category}, am Einlass vorzuzeigen: ${proof}`,
  limit: (category, most) => `${category}: höchstens ${most} je Bestellung.`,
  tiers: tiers => `Wenn Sie stornieren: ${tiers}. Später ist das nicht mehr möglich.`,
  tier: (time, share, fee) =>
    `${share} zurück${fee && `, abzüglich ${fee} je Ticket,`} bis ${time ? `${time} vor` : 'zum'} Beginn`,
  inFull: until =>
    `Das Kino hat Zeit, Saal oder Plätze der Vorstellung geändert. Wenn Sie bis ${until} stornieren, erstatten wir alles.`,
  noTiers: 'Tickets können nicht storniert oder umgetauscht werden.',
  food: 'Speisen und Getränke',
  more: label => `${label} hinzufügen`,
  fewer: label => `${label} entfernen`,
  collect: reference => `Abholung an der Kasse mit dem Code ${reference}.`,
  handOut: 'Ausgeben',
  handedOut: at => `Ausgegeben: ${at}`,
  breakdown: 'Preis im Einzelnen',
  lines: { cancellation_fee: 'Stornogebühr', refund: 'Erstattung', rounding: 'Rundung' },
  discount: amount => `nach ${amount} Rabatt`,
  tax: (rate, net, name = 'Steuer') => `${rate} ${name} auf ${net}`,
  includedTax: (rate, net, name = 'Steuer') => `Enthält ${rate} ${name} auf ${net}`,
  total: 'Summe',
  receipts: 'Belege',
  kinds: { sale: 'Beleg', cancellation: 'Stornobeleg', refund: 'Erstattungsbeleg', exchange: 'Umtauschbeleg' },
  series: 'Serie',
  corrects: number => `Berichtigt Beleg ${number}`,
  taxId: 'Steuernummer',
  noReceipts: 'Es gibt keinen Beleg, weil nichts bezahlt wurde.',
  print: 'Drucken',
};
