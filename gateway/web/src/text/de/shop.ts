import type { shop as en } from '../en/shop.ts';

export const shop: typeof en = {
  title: 'Shop',
  lead: 'So sehen Kunden Ihr Unternehmen: auf den Seiten, in Mails und auf Tickets.',
  company: 'Unternehmen',
  onlyOwners: 'Nur Inhaber eines Unternehmens richten seinen Shop ein.',
  look: 'Name, Logo und Farbe',
  name: 'Name des Shops',
  nameHint: 'Steht oben anstelle des Logos von Marquee.',
  colour: 'Farbe',
  colourHint:
    'Etwa #0b6e4f; leer für das Gelb von Marquee. Wo sie schlecht zu sehen wäre, wird sie heller oder dunkler.',
  badColour: 'Geben Sie # und sechs Ziffern oder Buchstaben von a bis f ein, etwa #0b6e4f.',
  pick: 'Aus einer Palette wählen',
  schemes: { light: 'Vorschau auf hellem Bildschirm', dark: 'Vorschau auf dunklem Bildschirm' },
  sampleButton: 'Bezahlen',
  chooseLogo: 'Logo wählen',
  removeLogo: 'Logo entfernen',
  logoHint:
    'PNG, JPEG, WebP oder SVG. Ein breites Logo ersetzt den Namen. Ein transparentes erhält beim Speichern einen Hintergrund.',
  badLogo: 'Diese Datei lässt sich nicht als Bild lesen. Wählen Sie PNG, JPEG, WebP oder SVG mit höchstens 20 MB.',
  addresses: 'Eigene Adressen',
  host: 'Hostname',
  hostHint: platform =>
    `Etwa tickets.example.org. Dort erscheinen nur Ihre Kinos, und Links in Mails führen dorthin. Lassen Sie ihn zuerst beim Anbieter Ihrer Domain auf ${platform} zeigen.`,
  sender: 'Absender der Mails',
  senderHint:
    'Ihre Domain muss dem Mailserver dieser Plattform den Versand erlauben (SPF und DKIM), sonst landen Tickets im Spam.',
  replyTo: 'Adresse für Antworten',
  replyToHint: 'Dorthin schreiben Kunden, die auf eine Mail antworten.',
  unconfirmed: names => `Gilt erst, wenn ein Admin der Plattform es auf dieser Seite bestätigt: ${names}`,
  confirm: 'Ich bestätige, dass diese Adressen dem Unternehmen gehören und eingerichtet sind',
  legal: 'Rechtstexte',
  legalHint:
    'Reiner Text. Eine Leerzeile beginnt einen Absatz; eine Zeile, die mit „# “ beginnt, ist eine Überschrift.',
  view: 'Als Kunde ansehen',
  saved: 'Gespeichert. Kunden sehen es innerhalb einer Minute.',
};
