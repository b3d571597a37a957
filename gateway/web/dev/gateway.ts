// Replaces the gateway during development: serves pages at their addresses, inserts preloaded responses and security
// headers, and implements `/session`. README.md specifies the behaviour.

import { existsSync, readFileSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { resolve } from 'node:path';
import type { Connect, Plugin } from 'vite';

import { htmlFile } from './languages.ts';
import { matchRoute, preloadScript, regionOrigins, type Route } from './routes.ts';
import { session } from './session.ts';

const POLICY =
  "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data: blob:; connect-src 'self'; "
  + "manifest-src 'self'; worker-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

/** `MARQUEE_URL`, else the first gateway of the platform that `make up` runs. */
export function gatewayAddress(): string {
  if (process.env.MARQUEE_URL) return process.env.MARQUEE_URL;
  const run = new URL('../../../.marquee/run.json', import.meta.url);
  if (!existsSync(run)) return 'http://127.0.0.1:8080';
  const { gateways } = JSON.parse(readFileSync(run, 'utf8')) as { gateways: Record<string, string> };
  return Object.values(gateways)[0] ?? 'http://127.0.0.1:8080';
}

async function policyFor({ wasm, connect }: Route, policy: string): Promise<string> {
  if (wasm) return policy.replace("script-src 'self'", "script-src 'self' 'wasm-unsafe-eval'");
  if (!connect) return policy;
  return policy.replace(
    "connect-src 'self'",
    ["connect-src 'self'", ...(await regionOrigins(gatewayAddress()))].join(' '),
  );
}

type Render = (page: string, address: string, language: string) => Promise<string>;

const wantedLanguage = ({ headers }: IncomingMessage): string =>
  /\blanguage=(\w\w)/.exec(headers.cookie ?? '')?.[1] ?? /^\w\w/.exec(headers['accept-language'] ?? '')?.[0] ?? 'en';

function pages(render: Render, policy?: string): Connect.NextHandleFunction {
  return async (request, response, next) => {
    const address = request.originalUrl ?? request.url ?? '/';
    const { route, id } = matchRoute(address);
    // The "not found" page is only for clients that accept HTML.
    const wantsPage = route.status === undefined || (request.headers.accept ?? '').includes('text/html');
    if (request.method !== 'GET' || !wantsPage || /^\/(v1|docs)\b/.test(address)) return next();
    try {
      const html = await render(route.page, address, wantedLanguage(request));
      const preload = await preloadScript(gatewayAddress(), route, id);
      response.writeHead(route.status ?? 200, {
        'content-type': 'text/html; charset=utf-8',
        ...(policy && { 'content-security-policy': await policyFor(route, policy) }),
      });
      response.end(html.replace('<!--gateway:data-->', () => preload));
    } catch (error) {
      next(error);
    }
  };
}

const sessions = (request: IncomingMessage, response: ServerResponse, next: () => void) =>
  void session(gatewayAddress(), request, response).then(done => {
    if (!done) next();
  });

export function gateway(): Plugin {
  const file = (name: string) => readFileSync(new URL(`../${name}`, import.meta.url), 'utf8');
  return {
    name: 'marquee-gateway',
    configureServer(server) {
      server.middlewares.use(sessions);
      // Without the security policy, because the development server uses inline scripts and styles.
      return () => {
        server.middlewares.use(
          pages((name, address) => server.transformIndexHtml(`/pages/${name}`, file(`pages/${name}`), address)),
        );
      };
    },
    configurePreviewServer(server) {
      server.middlewares.use(sessions);
      const built: Render = async (name, _, language) => {
        const path = (one: string) => resolve(server.config.build.outDir, htmlFile(name, one));
        return readFileSync(path(existsSync(path(language)) ? language : 'en'), 'utf8');
      };
      server.middlewares.use(pages(built, POLICY));
    },
  };
}
