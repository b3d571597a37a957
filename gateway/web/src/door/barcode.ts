// The barcodes of tickets that another system sold. Pure functions.

import { tokenIn } from './token.ts';
import type { KnownTicket } from './verdict.ts';

/** The form in which the server lists barcodes (`Barcode::new`). */
export function barcodeIn(scanned: string): string {
  const code = tokenIn(scanned).replaceAll('-', '').toUpperCase();
  return /^\d+$/.test(code) ? code.replace(/^0+/, '') : code;
}

/** Of several tickets with this barcode, one that still admits. */
export function ticketOfBarcode(tickets: KnownTicket[], scanned: string): KnownTicket | undefined {
  const code = barcodeIn(scanned);
  const own = tickets.filter(({ barcode }) => barcode === code);
  const used = own.filter(({ status }) => status === 'admitted');
  return own.find(({ status }) => status === 'valid') ?? used.find(({ outside }) => outside) ?? used[0] ?? own[0];
}
