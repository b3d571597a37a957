import type { webSite as en } from '../en/web-site.ts';

export const webSite: typeof en = {
  title: 'Website',
  lead: 'Zeigen Sie das Programm dieses Kinos auf Ihrer eigenen Website. Es bleibt von selbst aktuell.',
  widget: 'Widget',
  widgetHint:
    'Fügen Sie das Tag dort in einen HTML-Block ein, wo das Programm erscheinen soll. Es setzt keine Cookies.',
  language: 'Sprache',
  theme: 'Darstellung',
  automatic: 'Automatisch',
  themes: { light: 'Hell', dark: 'Dunkel' },
  tag: 'Script-Tag',
  preview: 'Vorschau',
  feeds: 'Feeds',
  feedsHint: 'Alle öffentlichen Vorstellungen, für Ihre Agentur, Portale und Kalender. Ein Schlüssel ist nicht nötig.',
  json: 'JSON',
  calendar: 'Kalender (iCalendar)',
  copy: 'Kopieren',
  copied: 'Kopiert.',
};
