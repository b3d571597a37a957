import type { news as en } from '../en/news.ts';

export const news: typeof en = {
  consent: 'Ich möchte Neuigkeiten und Angebote des Kinos per E-Mail. Das kann ich jederzeit unter Konto widerrufen.',
};
