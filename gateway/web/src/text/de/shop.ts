import type { shop as en } from '../en/shop.ts';

export const shop: typeof en = {
  title: 'Shop',
  lead: 'Kunden sehen Name, Farbe und Links zu den Rechtstexten auf den Seiten Ihrer Kinos und beim Bezahlen.',
  company: 'Unternehmen',
  onlyOwners: 'Nur Inhaber eines Unternehmens richten seinen Shop ein.',
  look: 'Name und Farbe',
  name: 'Name des Shops',
  nameHint: 'Steht oben anstelle des Logos von Marquee.',
  colour: 'Farbe',
  colourHint:
    'Etwa #0b6e4f; leer für das Gelb von Marquee. Wo sie schlecht zu sehen wäre, wird sie heller oder dunkler.',
  badColour: 'Geben Sie # und sechs Ziffern oder Buchstaben von a bis f ein, etwa #0b6e4f.',
  pick: 'Aus einer Palette wählen',
  schemes: { light: 'Vorschau auf hellem Bildschirm', dark: 'Vorschau auf dunklem Bildschirm' },
  sampleButton: 'Bezahlen',
  legal: 'Rechtstexte',
  legalHint:
    'Reiner Text. Eine Leerzeile beginnt einen Absatz; eine Zeile, die mit „# “ beginnt, ist eine Überschrift.',
  view: 'Als Kunde ansehen',
  saved: 'Gespeichert. Kunden sehen es innerhalb einer Minute.',
};
