// The page on which an owner sets up the company's shop.

export const shop = {
  title: 'Shop',
  lead: 'How your company appears to customers: on pages, in mails and on tickets.',
  company: 'Company',
  onlyOwners: 'Only the owner of a company sets up its shop.',
  look: 'Name, logo and colour',
  name: 'Name of the shop',
  nameHint: 'Stands at the top, in place of Marquee’s logo.',
  colour: 'Colour',
  colourHint:
    'Such as #0b6e4f; empty for Marquee’s yellow. It is made lighter or darker where it would be hard to see.',
  badColour: 'Enter # and six digits or letters from a to f, such as #0b6e4f.',
  pick: 'Pick from a palette',
  schemes: { light: 'Preview on a light screen', dark: 'Preview on a dark screen' },
  sampleButton: 'Pay',
  chooseLogo: 'Choose a logo',
  removeLogo: 'Remove the logo',
  logoHint: 'PNG, JPEG, WebP or SVG. A wide logo replaces the name. A transparent one gets a background when you save.',
  badLogo: 'This file cannot be read as a picture. Choose a PNG, JPEG, WebP or SVG file of up to 20 MB.',
  addresses: 'Your own addresses',
  host: 'Host name',
  hostHint: (platform: string) =>
    `Such as tickets.example.org. It shows only your cinemas, and links in mails lead to it. First have your domain’s provider point it to ${platform}.`,
  sender: 'Sender of mails',
  senderHint:
    'Your domain must allow this platform’s mail server to send for it (SPF and DKIM), or tickets end up as spam.',
  replyTo: 'Address for replies',
  replyToHint: 'Customers who answer a mail write to it.',
  unconfirmed: (names: string) => `Not in use until an admin of the platform confirms it on this page: ${names}`,
  confirm: 'I confirm that these addresses belong to the company and are set up',
  legal: 'Legal texts',
  legalHint: 'Plain text. An empty line begins a paragraph, and a line that begins with “# ” is a heading.',
  view: 'View as a customer',
  saved: 'Saved. Customers see it within a minute.',
};
