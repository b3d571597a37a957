// The barcodes of tickets that another system sold. Pure functions.

import { tokenIn } from './token.ts';

/** The form in which the server lists barcodes (`Barcode::new`). */
export function barcodeIn(scanned: string): string {
  const code = tokenIn(scanned).replaceAll('-', '').toUpperCase();
  return /^\d+$/.test(code) ? code.replace(/^0+/, '') : code;
}
