import type { news as en } from '../en/news.ts';

export const news: typeof en = {
  consent:
    'Je souhaite recevoir les actualités et offres du cinéma par e-mail. Désinscription à tout moment dans Compte.',
};
