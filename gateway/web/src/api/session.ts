// The signed-in user. The access token stays in memory; the refresh token is in a cookie that only the gateway's
// `/session` routes read. Contract: gateway/web/README.md.

import { chosenLanguage } from '../text/language.ts';
import { networkProblem, Problem, problemOf } from './problem.ts';
import { waitSeconds } from './retry.ts';
import { store, stored } from './storage.ts';
import { createStore } from './store.ts';

/** Claims of the last access token, stored so that pages can render before they have a token. They grant no access. */
export interface Visitor {
  id: string;
  username: string;
  guest: boolean;
  roles: { role: string; region?: string | null; company_id?: string; cinema_id?: string }[];
}
interface Answer {
  access_token: string;
  expires_in: number;
  guest: boolean;
}

/** Tokens are renewed this long before they expire. */
const MARGIN_MS = 20_000;

export const visitor = createStore(stored<Visitor>('localStorage', 'visitor'));
let token: { text: string; endsAt: number } | undefined;
let resuming: Promise<void> | undefined;
let refreshing: Promise<string | undefined> | undefined;

// Signing in or out in another tab.
addEventListener('storage', event => {
  if (event.key !== 'marquee.visitor') return;
  const now = stored<Visitor>('localStorage', 'visitor');
  if (now?.id !== visitor.value?.id) token = undefined;
  visitor.set(now);
});

/**
 * Tries the cookie if the storage knows of no session and of no sign-out. Safari deletes the storage after seven days
 * without a visit, but keeps the cookie. After a failure the next page tries again.
 */
export const resume = (): Promise<void> =>
  (resuming ??= mayHaveCookie() ? oneTabAtATime(() => refresh(false)).then(ignore, ignore) : Promise.resolve());
export const mayHaveCookie = () => !visitor.value && !stored('localStorage', 'signed-out');
const ignore = () => undefined;

/** `otp` is the code of a second factor. */
export const signIn = (account: { username: string; password: string; otp?: string }) => begin(account);
export const continueAsGuest = (email: string, name: string) => begin({ guest: { email, name } });
/** `token` is that of a link in a mail about a guest's order. */
export const openByMail = (token: string) => begin({ mail_token: token });

async function begin(wanted: object, attempt = 1): Promise<void> {
  // The gateway would take it for a request of another site.
  if (!isSecureContext) throw new Problem(403, { code: 'needs-https' });
  try {
    // In turn with refreshes, because one that finds no session deletes the cookies.
    await oneTabAtATime(async () => keep(await request('POST', '/session', wanted)));
  } catch (error) {
    const seconds = error instanceof Problem ? waitSeconds(error, attempt, 'once', Math.random()) : undefined;
    if (seconds === undefined) throw error;
    await new Promise(done => setTimeout(done, seconds * 1000));
    await begin(wanted, attempt + 1);
  }
}

export async function signOut(): Promise<void> {
  try {
    await request('DELETE', '/session');
  } finally {
    forget();
  }
}

/** A valid access token; undefined without a session. `rejected` is a token that the API has just refused. */
export let accessToken = async (rejected?: string): Promise<string | undefined> => {
  if (!visitor.value) return undefined;
  if (token && token.text !== rejected && token.endsAt - performance.now() > MARGIN_MS) return token.text;
  refreshing ??= oneTabAtATime(() => refresh(rejected !== undefined)).finally(() => {
    refreshing = undefined;
  });
  return refreshing;
};

/** Makes all calls of this page use another source of tokens. The customers' build drops this function. */
export function replaceSession(source: typeof accessToken): void {
  accessToken = source;
}

/** Gets a new access token, after a change of what it says about the visitor. */
export const renew = () => accessToken(token?.text ?? '');

async function refresh(renew: boolean): Promise<string | undefined> {
  try {
    keep(await request('POST', '/session/refresh', renew ? { renew } : {}));
    return token?.text;
  } catch (error) {
    if (!(error instanceof Problem) || error.status !== 401) throw error;
    forget();
    return undefined;
  }
}

/** Web Locks are not available on insecure origins; the grace period for repeated refreshes covers that case. */
const oneTabAtATime = <T>(work: () => Promise<T>): Promise<T> =>
  navigator.locks ? (navigator.locks.request('marquee-session', work) as Promise<T>) : work();

function keep({ access_token, expires_in, guest }: Answer): void {
  token = { text: access_token, endsAt: performance.now() + expires_in * 1000 };
  const { sub: id, username, roles } = claimsOf(access_token);
  const now: Visitor = { id, username, guest, roles };
  store('localStorage', 'visitor', now);
  store('localStorage', 'signed-out', undefined);
  visitor.set(now);
}

export function forget(): void {
  token = undefined;
  store('localStorage', 'visitor', undefined);
  store('localStorage', 'signed-out', true);
  visitor.set(undefined);
  // Deletes the tickets saved for offline use.
  void globalThis.caches?.delete('tickets');
}

function claimsOf(jwt: string) {
  const payload = jwt.split('.')[1]!.replaceAll('-', '+').replaceAll('_', '/');
  const bytes = Uint8Array.from(atob(payload), char => char.charCodeAt(0));
  return JSON.parse(new TextDecoder().decode(bytes)) as { sub: string; username: string; roles: Visitor['roles'] };
}

async function request(method: string, path: string, body?: object): Promise<Answer> {
  let response: Response;
  try {
    response = await fetch(path, {
      method,
      // Under the pages' own policy, `Origin` may be `null`. The gateway chooses the kind of cookie by it.
      referrerPolicy: 'strict-origin',
      headers: { 'content-type': 'application/json', ...(chosenLanguage && { 'accept-language': chosenLanguage }) },
      ...(body && { body: JSON.stringify(body) }),
    });
  } catch {
    throw networkProblem();
  }
  if (!response.ok) throw await problemOf(response);
  return response.status === 204 ? (undefined as never) : ((await response.json()) as Answer);
}
