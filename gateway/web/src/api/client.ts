// Calls the API. Paths, parameters, bodies and answers are checked against the API's own description.
//
//   const show = await read('/v1/shows/{id}', { path: { id } });
//   const reservation = await call('post', '/v1/shows/{id}/reservations', { path: { id }, body, key });

import { chosenLanguage } from '../text/language.ts';
import { compareClocks } from './clock.ts';
import { networkProblem, Problem, problemOf } from './problem.ts';
import { takePreloaded } from './preloaded.ts';
import { waitSeconds } from './retry.ts';
import type { paths } from './schema.d.ts';
import { accessToken } from './session.ts';
import { createStore } from './store.ts';

export type Method = 'get' | 'post' | 'put' | 'patch' | 'delete';
export type PathOf<M extends Method> = { [P in keyof paths]: paths[P][M] extends object ? P : never }[keyof paths];
type Parameters<O> = O extends { parameters: { path?: infer P; query?: infer Q } } ? { path?: P; query?: Q } : never;
type Body<O> = O extends { requestBody?: { content: { 'application/json': infer B } } } ? B : undefined;
type Json<R> = R extends { content: { 'application/json': infer A } } ? A : undefined;
export type Answer<O> = O extends { responses: infer R } ? Json<R[keyof R & (200 | 201)]> : never;
/** Also the responses to orders that are carried out later. */
export type Accepted<O> = O extends { responses: infer R } ? Json<R[keyof R & (200 | 201 | 202)]> : never;

export interface Options<O> {
  path?: NonNullable<Parameters<O>['path']>;
  query?: NonNullable<Parameters<O>['query']>;
  body?: Body<O>;
  /** `Idempotency-Key`; see attempt.ts. */
  key?: string;
  headers?: Record<string, string>;
  signal?: AbortSignal;
}

/** Seconds until the next attempt while requests are being repeated, else undefined. */
export const waiting = createStore<number | undefined>(undefined);

/** Reads public data without a token, so that the response can come from a cache or from the HTML. */
export async function read<P extends PathOf<'get'>>(
  path: P,
  options: Options<paths[P]['get']> = {},
): Promise<Answer<paths[P]['get']>> {
  const address = addressOf(path, options);
  // The answers in the HTML were requested without headers.
  const known = options.headers ? undefined : takePreloaded(address);
  if (known !== undefined) return known as Answer<paths[P]['get']>;
  const response = await send(address, { ...options, method: 'get', anonymous: true });
  return (await response.json()) as Answer<paths[P]['get']>;
}

/** Sends the access token of the session, if there is one. */
export async function call<M extends Method, P extends PathOf<M>>(
  method: M,
  path: P,
  options: Options<paths[P][M]> = {},
): Promise<Answer<paths[P][M]>> {
  const response = await send(addressOf(path, options), { ...options, method });
  const isJson = response.headers.get('content-type')?.includes('json');
  return (isJson ? await response.json() : undefined) as Answer<paths[P][M]>;
}

/** Sends a request once, to the gateway at `origin`. Operators' pages use other regions' gateways (src/operator/ask.ts). */
export async function callAt<M extends Method, P extends PathOf<M>>(
  origin: string,
  method: M,
  path: P,
  options: Options<paths[P][M]>,
): Promise<Accepted<paths[P][M]>> {
  const response = await sendOnce(origin + addressOf(path, options), { ...options, method });
  return (await response.json()) as Accepted<paths[P][M]>;
}

/** A ticket's QR code or printable page. */
export async function download(address: string): Promise<Blob> {
  return (await send(address, { method: 'get' })).blob();
}

function addressOf(path: string, { path: names = {}, query = {} }: { path?: object; query?: object }): string {
  const filled = Object.entries(names).reduce(
    (text, [name, value]) => text.replace(`{${name}}`, encodeURIComponent(String(value))),
    path,
  );
  const pairs = Object.entries(query)
    .filter(([, value]) => value !== undefined && value !== null)
    .map(([name, value]) => [name, String(value)]);
  return pairs.length ? `${filled}?${new URLSearchParams(pairs)}` : filled;
}

interface Sent {
  method: Method;
  body?: unknown;
  key?: string;
  headers?: Record<string, string>;
  signal?: AbortSignal;
  anonymous?: boolean;
}

async function send(address: string, request: Sent): Promise<Response> {
  const repeatable = request.method === 'post' && !request.key ? 'once' : 'always';
  for (let attempt = 1; ; attempt++) {
    try {
      const response = await sendOnce(address, request);
      if (waiting.value !== undefined) waiting.set(undefined);
      return response;
    } catch (error) {
      const seconds = error instanceof Problem ? waitSeconds(error, attempt, repeatable, Math.random()) : undefined;
      if (seconds === undefined || request.signal?.aborted || !navigator.onLine) {
        if (waiting.value !== undefined) waiting.set(undefined);
        throw error;
      }
      // A single short interruption is not reported.
      if (seconds > 1 || attempt > 2) waiting.set(Math.ceil(seconds));
      await new Promise(done => setTimeout(done, seconds * 1000));
    }
  }
}

async function sendOnce(address: string, request: Sent, rejected?: string): Promise<Response> {
  const token = request.anonymous ? undefined : await accessToken(rejected);
  const headers: Record<string, string> = { accept: 'application/json', ...request.headers };
  // For mails and printed tickets. Without a choice, the browser sends its own languages.
  if (chosenLanguage) headers['accept-language'] = chosenLanguage;
  if (token) headers.authorization = `Bearer ${token}`;
  if (request.key) headers['idempotency-key'] = request.key;
  if (request.body !== undefined) headers['content-type'] = 'application/json';
  let response: Response;
  try {
    response = await fetch(address, {
      method: request.method.toUpperCase(),
      headers,
      // After the back button, for instance from a bank's page, browsers would use stale responses.
      cache: token ? 'no-cache' : 'default',
      signal: request.signal ?? null,
      body: request.body === undefined ? null : JSON.stringify(request.body),
    });
  } catch (error) {
    if (request.signal?.aborted) throw error;
    throw networkProblem();
  }
  compareClocks(response);
  if (response.ok) return response;
  const problem = await problemOf(response);
  // Tokens can be revoked before they expire, for instance after a change of roles.
  if (response.status === 401 && token && !rejected && problem.code !== 'invalid-credentials') {
    return sendOnce(address, request, token);
  }
  throw problem;
}
