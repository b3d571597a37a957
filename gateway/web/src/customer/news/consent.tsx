// The consent to news from a cinema's company, at a checkout.

import { callAt, read } from '../../api/client.ts';
import { news as text } from '../../text/news.ts';

export const NewsConsent = ({ checked, onChange }: { checked: boolean; onChange: (checked: boolean) => void }) => (
  <label style={{ display: 'flex', alignItems: 'center', gap: '0.7rem', marginBlock: 'var(--s2)' }}>
    <input type="checkbox" checked={checked} onChange={event => onChange(event.currentTarget.checked)} />
    {text.consent}
  </label>
);

/** Never fails and waits only briefly, because a purchase must not depend on `global`. */
export async function saveConsent(cinema: string): Promise<void> {
  const saved = read('/v1/cinemas/{id}', { path: { id: cinema } })
    .then(({ company_id }) => callAt('', 'put', '/v1/me/consents/{id}', { path: { id: company_id } }))
    .catch(error => console.warn('The consent was not saved.', error));
  await Promise.race([saved, new Promise(done => setTimeout(done, 1500))]);
}
