// Gives a page the name and the colour of a shop, and links to its legal texts.

import type { components } from '../../api/schema.d.ts';
import { legal as text } from '../../text/legal.ts';
import { propertiesOf } from './colours.ts';

type Brand = components['schemas']['Brand'];

/** Unlike `read`, it neither repeats nor reports a failure: customers can buy without the brand. */
async function quietly<T>(path: string): Promise<T | undefined> {
  const response = await fetch(path, { headers: { accept: 'application/json' } }).catch(() => undefined);
  return response?.ok ? ((await response.json()) as T) : undefined;
}

/** `home` is where the name leads. */
export function wear({ name, colour }: Pick<Brand, 'name' | 'colour'>, home?: string): void {
  for (const [property, value] of Object.entries(propertiesOf(colour ?? ''))) {
    document.documentElement.style.setProperty(property, value);
  }
  const logo = document.querySelector<HTMLAnchorElement>('.brand');
  if (!name || !logo) return;
  logo.removeAttribute('aria-label');
  logo.textContent = name;
  if (home) logo.href = home;
  // A long name must not wrap the header, which would move the page under the customer's finger.
  Object.assign(logo.style, { flex: '1 1 0', overflow: 'hidden', textOverflow: 'ellipsis', whiteSpace: 'nowrap' });
  Object.assign(logo.style, { fontSize: '1.2rem', fontWeight: '800', textDecoration: 'none' });
}

function addLinks({ company_id, texts }: Brand): void {
  if (!texts.length) return;
  const links = document.createElement('nav');
  links.ariaLabel = text.title;
  Object.assign(links.style, {
    display: 'flex',
    flexWrap: 'wrap',
    gap: 'var(--s1) var(--s2)',
    flexBasis: '100%',
    order: '-1',
  });
  for (const name of texts) {
    const link = { href: `/legal/${company_id}#${name}`, textContent: text.texts[name] };
    links.append(Object.assign(document.createElement('a'), link));
  }
  document.getElementById('footer')!.append(links);
}

export async function showShop(cinemaId: string, companyId?: string): Promise<void> {
  const company = companyId ?? (await quietly<{ company_id: string }>(`/v1/cinemas/${cinemaId}`))?.company_id;
  const brand = company && (await quietly<Brand>(`/v1/companies/${company}/brand`));
  if (!brand) return;
  wear(brand, `/cinemas/${cinemaId}`);
  addLinks(brand);
}
