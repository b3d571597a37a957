// The page on which an owner sets up the company's shop.

export const shop = {
  title: 'Shop',
  lead: 'Customers see the name, the colour and links to the legal texts on the pages of your cinemas, and when they pay.',
  company: 'Company',
  onlyOwners: 'Only the owner of a company sets up its shop.',
  look: 'Name and colour',
  name: 'Name of the shop',
  nameHint: 'Stands at the top, in place of Marquee’s logo.',
  colour: 'Colour',
  colourHint:
    'Such as #0b6e4f; empty for Marquee’s yellow. It is made lighter or darker where it would be hard to see.',
  badColour: 'Enter # and six digits or letters from a to f, such as #0b6e4f.',
  pick: 'Pick from a palette',
  schemes: { light: 'Preview on a light screen', dark: 'Preview on a dark screen' },
  sampleButton: 'Pay',
  legal: 'Legal texts',
  legalHint: 'Plain text. An empty line begins a paragraph, and a line that begins with “# ” is a heading.',
  view: 'View as a customer',
  saved: 'Saved. Customers see it within a minute.',
};
