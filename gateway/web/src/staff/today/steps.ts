// Which steps of the first day are done. They are read from the cinema's data, so colleagues see the same list.

import { call } from '../../api/client.ts';
import { store, stored } from '../../api/storage.ts';
import type { Cinema } from '../../api/types.ts';

export const ADDRESSES = {
  cinema: '/staff/cinemas?new',
  hall: '/staff/halls/new',
  prices: '/staff/prices',
  film: '/staff/films?new=1',
  show: '/staff/shows?add',
  payments: '/staff/settings#payments',
  mail: '/staff/settings#mail',
  legal: '/staff/shop',
};
export type Step = keyof typeof ADDRESSES;
export const STEPS = Object.keys(ADDRESSES) as Step[];

/** A platform for trials has no real payments or mail. There, a test on this device completes the step. */
export const markTried = (step: 'payments' | 'mail') => store('localStorage', `tried.${step}`, true);
const wasTried = (step: 'payments' | 'mail') => !!stored('localStorage', `tried.${step}`);

export const isHidden = (cinema: string) => !!stored('localStorage', `checklist-hidden.${cinema}`);
export const setHidden = (cinema: string, hidden: boolean) =>
  store('localStorage', `checklist-hidden.${cinema}`, hidden || undefined);

const LEGAL_TEXTS = 3;

function probes(cinema: Cinema): Record<Step, () => Promise<boolean>> {
  const path = { id: cinema.id };
  const first = { from: '2000-01-01T00:00:00Z', limit: 1 };
  return {
    cinema: () => Promise.resolve(true),
    hall: async () => (await call('get', '/v1/cinemas/{id}', { path })).halls.some(hall => !hall.retired),
    prices: async () => (await call('get', '/v1/cinemas/{id}/price-card', { path })).rules.length > 0,
    film: async () => (await call('get', '/v1/movies', { query: { limit: 1 } })).items.length > 0,
    show: async () => (await call('get', '/v1/cinemas/{id}/shows', { path, query: first })).items.length > 0,
    payments: async () => {
      const { account, is_live } = await call('get', '/v1/cinemas/{id}/payment-account', { path });
      return is_live || (!!account && wasTried('payments'));
    },
    mail: async () => wasTried('mail') || (await call('get', '/v1/mail')).delivery === 'smtp',
    legal: async () =>
      (await call('get', '/v1/brands/{id}', { path: { id: cinema.company_id } })).texts.length === LEGAL_TEXTS,
  };
}

/** A step that cannot be read counts as open. */
export async function doneSteps(cinema: Cinema): Promise<Step[]> {
  const probe = probes(cinema);
  const results = await Promise.all(STEPS.map(step => probe[step]().catch(() => false)));
  return STEPS.filter((_, at) => results[at]);
}
