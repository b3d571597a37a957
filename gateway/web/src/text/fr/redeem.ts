import type { redeem as en } from '../en/redeem.ts';

export const redeem: typeof en = {
  code: 'Code',
  check: 'Vérifier le code',
  balance: amount => `Solde de la carte cadeau\u00a0: ${amount}.`,
  useCard: amount => `Utiliser ${amount}`,
  useVoucher: 'Utiliser pour un billet',
  discounts: {
    percent: value => `${value}\u00a0% de remise sur un billet`,
    amount_off: value => `${value} de remise sur un billet`,
    fixed_price: value => `Un billet à ${value}`,
  },
  problems: {
    'gift-code-unusable': 'Ce code est incorrect, épuisé ou non valable ici actuellement.',
    'gift-codes-unavailable': 'Cartes cadeaux et bons indisponibles. Réessayez ou payez autrement.',
    'amount-too-small': 'Le reste serait trop faible pour être débité. Payez sans cette carte cadeau.',
    'too-many-codes': 'Trop de codes essayés. Réessayez plus tard ou utilisez la carte à la caisse.',
    'payment-declined': 'La carte cadeau n’a pas été débitée. Vérifiez à nouveau le code.',
    'wrong-state': 'Ce code ne réduit pas davantage le prix.',
  },
};
