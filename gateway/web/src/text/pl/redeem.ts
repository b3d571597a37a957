import type { redeem as en } from '../en/redeem.ts';

export const redeem: typeof en = {
  code: 'Kod',
  check: 'Sprawdź kod',
  balance: amount => `Saldo karty: ${amount}.`,
  useCard: amount => `Wykorzystaj ${amount}`,
  useVoucher: 'Wykorzystaj na jeden bilet',
  discounts: {
    percent: value => `${value}% rabatu na bilet`,
    amount_off: value => `${value} rabatu na bilet`,
    fixed_price: value => `Bilet za ${value}`,
  },
  problems: {
    'gift-code-unusable': 'Kod jest błędny, wykorzystany lub teraz nieważny w tym kinie.',
    'gift-codes-unavailable': 'Karty podarunkowe i kupony są niedostępne. Spróbuj ponownie lub zapłać inaczej.',
    'amount-too-small': 'Reszta byłaby za mała do pobrania. Zapłać bez tej karty podarunkowej.',
    'too-many-codes': 'Za dużo prób. Spróbuj później lub użyj karty w kasie.',
    'payment-declined': 'Z karty nic nie pobrano. Sprawdź kod ponownie.',
    'wrong-state': 'Ten kod nie obniży już ceny zamówienia.',
  },
};
