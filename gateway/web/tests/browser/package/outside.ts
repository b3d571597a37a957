// The third parties of an installation, on loopback: a certificate authority and Stripe.

import { createSocket } from 'node:dgram';
import dns from 'node:dns';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setDefaultCACertificates } from 'node:tls';

import { eventually, run, start } from './processes.ts';

export const checkout = join(import.meta.dirname, '../../../../..');
const [port, acme, management, nameControl] = process.env.E2E_PORTS!.split(',');
export const listen = `127.0.0.1:${port}`;
export const url = `https://tickets.localhost:${port}`;

// Browsers know that the name means loopback; not every system's resolver does.
const { lookup } = dns;
Object.assign(dns, {
  lookup: (_: string, ...rest: unknown[]) => void Reflect.apply(lookup, dns, ['127.0.0.1', ...rest]),
});

/** The caller keeps those of `E2E_PORTS` bound for UDP. */
async function unusedUdpPort(): Promise<number> {
  const socket = createSocket('udp4');
  const listening = once(socket, 'listening');
  socket.bind(0, '127.0.0.1');
  await listening;
  const unused = socket.address().port;
  await once(socket.close(), 'close');
  return unused;
}

/** Starts pebble, which really validates challenges, and makes this process trust its root alone. Returns flags of `init`. */
export async function startAuthority(folder: string): Promise<string[]> {
  const [certificate, privateKey, config] = [
    join(folder, 'pebble.pem'),
    join(folder, 'pebble.key'),
    join(folder, 'pebble.json'),
  ];
  const request =
    'req -x509 -newkey rsa:2048 -nodes -subj /CN=pebble '
    + '-addext subjectAltName=IP:127.0.0.1 -addext basicConstraints=critical,CA:FALSE';
  await run('openssl', [...request.split(' '), '-out', certificate, '-keyout', privateKey]);
  const addresses = { listenAddress: `127.0.0.1:${acme}`, managementListenAddress: `127.0.0.1:${management}` };
  writeFileSync(config, JSON.stringify({ pebble: { ...addresses, certificate, privateKey, tlsPort: Number(port) } }));
  const names = await unusedUdpPort();
  const only = `-http01= -https01= -tlsalpn01= -defaultIPv6= -dns01=127.0.0.1:${names} -management=127.0.0.1:${nameControl}`;
  await start(process.env.E2E_PEBBLE_DNS!, only.split(' '), /Starting/);
  await start(process.env.E2E_PEBBLE!, ['-config', config, '-dnsserver', `127.0.0.1:${names}`], /ACME directory/, {
    env: { PEBBLE_VA_NOSLEEP: '1', PEBBLE_WFE_NONCEREJECT: '0' },
  });
  setDefaultCACertificates([readFileSync(certificate)]);
  const root = await eventually(() => fetch(`https://127.0.0.1:${management}/roots/0`));
  setDefaultCACertificates([await root.text()]);
  return ['--acme-directory', `https://127.0.0.1:${acme}/dir`, '--acme-ca-file', certificate];
}

export async function startStripe() {
  const script = join(checkout, 'regional/src/sales/payments/tests/stripe_server.py');
  const server = await start(process.env.E2E_PYTHON!, [script], /^\d+$/m, { env: { CLOCK_OFFSET_SECS: '0' } });
  const api = `http://127.0.0.1:${/^\d+$/m.exec(server.output())![0]}`;
  const control = async <T>(name: string, body = {}) =>
    (await (await fetch(`${api}/_config/${name}`, { method: 'POST', body: JSON.stringify(body) })).json()) as T;
  return {
    flags: ['--stripe-key', 'sk_test_main', '--stripe-webhook-secret', 'whsec_main', '--stripe-api-url', api],
    charged: async () => (await control<{ totals: number[] }>('state')).totals[0],
    /** What a customer does on Stripe's page. Returns the address to which it leads back. */
    async checkOut(page: string): Promise<string> {
      await control('check_out', { url: page, card: await control('card', { number: '4242424242424242' }) });
      return (await control<{ sessions: { success_url: string }[] }>('state')).sessions.at(-1)!.success_url;
    },
  };
}
