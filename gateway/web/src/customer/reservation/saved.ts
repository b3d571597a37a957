// Saves tickets for use without a network. API responses and QR codes are stored in the browser's cache; the service
// worker stores the page itself. Signing out deletes the tickets.

import { call, download } from '../../api/client.ts';
import type { Reservation } from '../../api/types.ts';

/** QR codes as `data:` URLs, by ticket id. The group's has the id of the reservation. */
type Codes = Record<string, string>;
export interface Saved {
  reservation: Reservation;
  codes: Codes;
  facts?: Awaited<ReturnType<typeof loadFacts>> | undefined;
}

const CACHE = 'tickets';
const DAY_MS = 86_400_000;
const addressOf = (id: string) => `/saved-tickets/${id}`;

export const loadFacts = (id: string, format: 'json' | 'google' = 'json') =>
  call('get', '/v1/reservations/{id}/ticket', { path: { id }, query: { format } });

/** The codes admit without the facts. */
export async function loadTicket(reservation: Reservation): Promise<Saved> {
  const [codes, facts] = await Promise.all([loadCodes(reservation), loadFacts(reservation.id).catch(() => undefined)]);
  return { reservation, codes, facts };
}

async function loadCodes({ id, tickets }: Reservation): Promise<Codes> {
  const codes: Codes = {};
  const load = async (key: string, address: string) => {
    codes[key] = `data:image/svg+xml,${encodeURIComponent(await (await download(address)).text())}`;
  };
  const valid = tickets.filter(ticket => ticket.status === 'valid');
  await Promise.all([
    ...valid.map(({ id }) => load(id, `/v1/tickets/${id}.svg?code=short`)),
    // The tickets admit without it.
    valid.length > 1 && load(id, `/v1/reservations/${id}/group-code?format=svg`).catch(() => undefined),
  ]);
  return codes;
}

/** Does nothing on insecure origins, where browsers offer no caches. */
export async function saveTickets(saved: Saved): Promise<void> {
  if (!('caches' in globalThis) || !('serviceWorker' in navigator)) return;
  const cache = await caches.open(CACHE);
  await cache.put(addressOf(saved.reservation.id), Response.json(saved));
  await forgetOld(cache);
  await navigator.serviceWorker.register('/service-worker.js');
  const { active } = await navigator.serviceWorker.ready;
  // The service worker caches this page with its scripts and styles. A shop's icon is a `data:` URL, which no cache takes.
  const parts = document.querySelectorAll<HTMLElement>(
    'script[src], link[rel=stylesheet], link[rel=modulepreload], link[href="/icon.svg"]',
  );
  active?.postMessage({ keep: [...parts].map(part => part.getAttribute('src') ?? part.getAttribute('href')) });
}

export async function savedTickets(id: string): Promise<Saved | undefined> {
  const answer = await globalThis.caches?.match(addressOf(id));
  return answer && ((await answer.json()) as Saved);
}

export async function allSavedTickets(): Promise<Saved[]> {
  if (!('caches' in globalThis)) return [];
  const cache = await caches.open(CACHE);
  const answers = await Promise.all(
    (await cache.keys()).map(async request => (await cache.match(request))!.json() as Promise<Saved>),
  );
  return answers.sort((a, b) => (a.reservation.show.starts_at < b.reservation.show.starts_at ? -1 : 1));
}

async function forgetOld(cache: Cache): Promise<void> {
  for (const request of await cache.keys()) {
    const { reservation } = (await (await cache.match(request))!.json()) as Saved;
    if (Date.parse(reservation.show.starts_at) < Date.now() - DAY_MS) await cache.delete(request);
  }
}
