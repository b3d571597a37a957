import type { order as en } from '../en/order.ts';

export const order: typeof en = {
  fee: {
    ticket: (label, amount) => `${label}\u00a0: ${amount} par billet, inclus dans les prix.`,
    order: (label, amount) => `${label}\u00a0: ${amount} par commande, inclus dans le total.`,
  },
  notRefunded: 'Non remboursable si vous annulez.',
  taxInTotal: 'Prix hors taxes, total TTC.',
  proof: (category, proof) => `${category}, à présenter à l’entrée\u00a0: ${proof}`,
  limit: (category, most) => `${category}\u00a0: ${most} au plus par commande.`,
  tiers: tiers => `Annulation\u00a0: ${tiers}. Impossible ensuite.`,
  tier: (time, share, fee) =>
    `${share} remboursés${fee && `, moins ${fee} par billet,`} jusqu’à ${time && `${time} avant `}la séance`,
  inFull: until =>
    `L’horaire, la salle ou les places ont changé. Remboursement total si vous annulez avant le ${until}.`,
  noTiers: 'Billets ni annulables ni échangeables.',
  food: 'Snacks et boissons',
  more: label => `Ajouter\u00a0: ${label}`,
  fewer: label => `Retirer\u00a0: ${label}`,
  collect: reference => `À retirer à la caisse avec la référence ${reference}.`,
  handOut: 'Remettre',
  handedOut: at => `Remis\u00a0: ${at}`,
  breakdown: 'Détail du prix',
  lines: { cancellation_fee: 'Frais d’annulation', refund: 'Remboursement', rounding: 'Arrondi' },
  discount: amount => `après remise de ${amount}`,
  tax: (rate, net, name = 'Taxe') => `${name} de ${rate} sur ${net}`,
  includedTax: (rate, net, name = 'taxe') => `Dont ${name} de ${rate} sur ${net}`,
  total: 'Total',
  receipts: 'Reçus',
  kinds: { sale: 'Reçu', cancellation: 'Avoir', refund: 'Avoir', exchange: 'Reçu d’échange' },
  series: 'Série',
  corrects: number => `Corrige le reçu ${number}`,
  taxId: 'N° fiscal',
  noReceipts: 'Aucun paiement, donc aucun reçu.',
  print: 'Imprimer',
};
