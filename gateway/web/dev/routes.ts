// Finds the page of an address in pages/routes.json.

import { readFileSync } from 'node:fs';

export interface Route {
  page: string;
  status?: number;
  /** API paths whose responses are inserted into the HTML. */
  preload?: string[];
  /** The page compiles WebAssembly, which the security policy has to allow. */
  wasm?: boolean;
  /** The page also calls the gateways of other regions, which the security policy has to allow. */
  connect?: 'regions';
}

const routes = JSON.parse(readFileSync(new URL('../pages/routes.json', import.meta.url), 'utf8')) as Record<
  string,
  Route
>;

export function matchRoute(address: string): { route: Route; id: string } {
  const path = address.split(/[?#]/)[0]!;
  const exact = routes[path];
  if (exact) return { route: exact, id: '' };
  const slash = path.lastIndexOf('/');
  const id = path.split(/[/-]/).at(-1)!;
  return { route: (id && routes[`${path.slice(0, slash)}/{id}`]) || routes['*']!, id };
}

/** Returns the responses as a JSON data block, which content security policies allow. Failed requests are omitted. */
export async function preloadScript(gateway: string, route: Route, id: string): Promise<string> {
  const templates = route.preload ?? [];
  const answers = await Promise.all(
    templates.map(async template => {
      const path = template.replaceAll('{id}', encodeURIComponent(id));
      try {
        const response = await fetch(gateway + path, { signal: AbortSignal.timeout(1000) });
        return response.ok ? [[path, await response.json()]] : [];
      } catch {
        return [];
      }
    }),
  );
  const table = answers.flat();
  if (!table.length) return '';
  // Escapes `<`, because a film's title could otherwise end the script element.
  const json = JSON.stringify(Object.fromEntries(table)).replaceAll('<', '\\u003c');
  return `<script type="application/json" id="preloaded">${json}</script>`;
}

/** The origins of all regions' gateways. */
export async function regionOrigins(gateway: string): Promise<string[]> {
  const response = await fetch(`${gateway}/v1/regions`, { signal: AbortSignal.timeout(10_000) }).catch(() => undefined);
  const { items } = (response?.ok ? await response.json() : { items: [] }) as { items: { url: string }[] };
  return items.map(({ url }) => new URL(url).origin);
}
