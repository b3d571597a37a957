// Reads and verifies the text of a QR code: a JWT or a short code, both signed with Ed25519.

import { readShortCode } from './short-code.ts';

export interface TicketClaims {
  /** The ticket, or the reservation of a group. */
  sub: string;
  show: string;
  seat: string;
  /** Only for a group: its tickets when the code was made. */
  count?: number;
  /** Only for a group whose code was replaced. */
  edition?: number;
}
/** A code whose signature is not checked yet. */
export interface Signed {
  claims: TicketClaims;
  message: Uint8Array<ArrayBuffer>;
  signature: Uint8Array<ArrayBuffer>;
  isKey: (kid: string, publicKey: Uint8Array) => boolean;
}
export interface PublicKey {
  kid: string;
  kty: string;
  crv: string;
  x: string;
}

const bytes = (base64url: string) =>
  Uint8Array.from(atob(base64url.replaceAll('-', '+').replaceAll('_', '/')), char => char.charCodeAt(0));
const json = (part: string) => JSON.parse(new TextDecoder().decode(bytes(part))) as Record<string, string>;

/** The token in the text from a scanner, which may add whitespace, control characters and the code's type (`]Q1`). */
export const tokenIn = (scanned: string): string => scanned.replace(/[^\x21-\x7e]/g, '').replace(/^\].{0,2}/, '');

/** Whether the browser has Ed25519. Without it, only the server can check a QR code. */
export async function canVerify(): Promise<boolean> {
  try {
    await crypto.subtle.generateKey('Ed25519', false, ['sign', 'verify']);
    return true;
  } catch {
    return false;
  }
}

function readToken(text: string): Signed | undefined {
  const [head = '', body = '', signature = '', ...more] = text.split('.');
  try {
    const [{ kid, typ, alg }, { aud, sub, show, seat }] = [json(head), json(body)];
    if (more.length || typ !== 'ticket+jwt' || alg !== 'EdDSA' || aud !== 'marquee-ticket') return undefined;
    return {
      claims: { sub: String(sub), show: String(show), seat: String(seat) },
      message: new TextEncoder().encode(`${head}.${body}`),
      signature: bytes(signature),
      isKey: other => other === kid,
    };
  } catch {
    return undefined;
  }
}

export const readCode = (text: string): Signed | undefined => readShortCode(tokenIn(text)) ?? readToken(tokenIn(text));

/** The claims of a genuine code, else undefined. Throws if the browser does not support Ed25519. */
export async function verifyTicket(text: string, keys: PublicKey[]): Promise<TicketClaims | undefined> {
  const code = readCode(text);
  if (!code) return undefined;
  for (const { kty, crv, x } of keys.filter(key => code.isKey(key.kid, bytes(key.x)))) {
    const publicKey = await crypto.subtle.importKey('jwk', { kty, crv, x }, 'Ed25519', false, ['verify']);
    if (await crypto.subtle.verify('Ed25519', publicKey, code.signature, code.message)) return code.claims;
  }
  return undefined;
}
