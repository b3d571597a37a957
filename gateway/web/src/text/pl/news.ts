import type { news as en } from '../en/news.ts';

export const news: typeof en = {
  consent: 'Chcę dostawać e-mailem nowości i oferty kina. Mogę zrezygnować w każdej chwili w zakładce Konto.',
};
