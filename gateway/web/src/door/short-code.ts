// Reads the short code of a ticket or a group. docs/reference/ticket-codes.md has its format.

import type { Signed } from './token.ts';

const LETTERS = 'BCDEFGHIJKLNRTUV';
const FORM = new RegExp(`^(TK|GR)((?:[${LETTERS}]{2}){92,108})$`);

/** As in common/types/src/ids.rs. */
function idOf(prefix: string, bytes: Uint8Array): string {
  const bits = Array.from(bytes, byte => byte.toString(2).padStart(8, '0')).join('');
  return `${prefix}_${bits.replace(/.{1,5}/g, five => parseInt(five.padEnd(5, '0'), 2).toString(32))}`;
}

export function readShortCode(text: string): Signed | undefined {
  const [, kind, letters] = FORM.exec(text.toUpperCase()) ?? [];
  if (!kind || !letters) return undefined;
  const half = (at: number) => LETTERS.indexOf(letters.charAt(at));
  const bytes = Uint8Array.from({ length: letters.length / 2 }, (_, at) => half(2 * at) * 16 + half(2 * at + 1));
  const content = bytes.slice(0, -64);
  const [id, show, detail] = [content.slice(2, 28), idOf('shw', content.slice(12, 28)), content.slice(28)];
  return {
    claims:
      kind === 'TK'
        ? { sub: idOf('tkt', id), show, seat: new TextDecoder().decode(detail) }
        : { sub: idOf('rsv', id), show, seat: '', count: detail[0] ?? 0, ...(!!detail[1] && { edition: detail[1] }) },
    message: Uint8Array.of(...new TextEncoder().encode(`marquee-code:${kind}`), ...content),
    signature: bytes.slice(-64),
    isKey: (_, key) => key[0] === content[0] && key[1] === content[1],
  };
}
