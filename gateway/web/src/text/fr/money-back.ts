import type { moneyBack as en } from '../en/money-back.ts';

export const moneyBack: typeof en = {
  title: 'Remboursement\u00a0:',
  nothingPaid: 'Vous n’avez rien payé.',
  sameWay: amount => `Nous reversons ${amount} sur votre moyen de paiement. Comptez jusqu’à dix jours ouvrés.`,
  toGiftCard: amount => `Nous reversons ${amount} sur votre carte cadeau.`,
  atCounter: amount => `La caisse a rendu ${amount}.`,
  owed: amount => `Le cinéma vous doit ${amount}. Présentez cette page à la caisse.`,
  undecided: amount => `Votre banque n’a pas encore répondu pour ${amount}. Tout débit sera remboursé.`,
  kept: amount => `Le cinéma retient ${amount}.`,
};
