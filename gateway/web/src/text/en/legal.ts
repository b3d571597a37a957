// A shop's legal texts, for customers.

export const legal = {
  title: 'Legal information',
  texts: { terms: 'Terms', privacy: 'Privacy notice', imprint: 'Imprint' },
  none: 'This shop has published no legal texts.',
};
