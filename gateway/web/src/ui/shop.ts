// The shop to which the page belongs. The gateway inserts it, with its logo and its colour.

interface Shop {
  name: string;
  company?: string;
  /** The legal texts that it has. */
  texts: ('terms' | 'privacy' | 'imprint')[];
  /** The company, on its own host. Lists then have only its cinemas. */
  only?: string;
}

const json = globalThis.document?.getElementById('shop')?.textContent;
export const shop: Shop = json ? (JSON.parse(json) as Shop) : { name: 'Marquee', texts: [] };
