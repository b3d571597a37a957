// Decides about one scanned ticket. The server is called first; if it does not answer in time, the device decides alone
// and keeps the admission until it can be uploaded.

import { call } from '../api/client.ts';
import { now } from '../api/clock.ts';
import { Problem } from '../api/problem.ts';
import { ticketOfBarcode } from './barcode.ts';
import { markAdmitted } from './lists.ts';
import { type DoorList, keepAdmission } from './memory.ts';
import { type TicketClaims, verifyTicket } from './token.ts';
import { decideAlone, type KnownTicket, type Reason, type Verdict } from './verdict.ts';

/** The longest acceptable wait at the door. */
const PATIENCE_MS = 700;
const REASONS: Reason[] = ['not-a-ticket', 'wrong-show', 'already-admitted', 'canceled', 'refunded'];

/** Decides about the text of a QR code, or the barcode of an imported ticket. */
export async function admitCode(list: DoorList, token: string): Promise<Verdict> {
  const imported = ticketOfBarcode(list.tickets, token);
  if (imported) return admitKnown(list, imported, token);
  let claims: TicketClaims | undefined;
  let alone: Verdict;
  try {
    claims = await verifyTicket(token, list.keys);
    alone = decideAlone(
      claims,
      list.id,
      list.tickets.find(({ id }) => id === claims?.sub),
    );
  } catch {
    // The browser does not support Ed25519, so only the server can tell.
    alone = { admitted: false, reason: 'unknown', alone: true };
  }
  const ticket = claims && { id: claims.sub, seat: alone.seat ?? claims.seat, category: alone.category ?? '' };
  return decide(list, ticket, alone, token);
}

/** Decides about a ticket that was found by its booking's reference, or by this barcode. */
export const admitKnown = (list: DoorList, known: KnownTicket, barcode?: string): Promise<Verdict> =>
  decide(list, known, decideAlone({ sub: known.id, show: list.id, seat: known.seat }, list.id, known), barcode);

async function decide(
  list: DoorList,
  ticket: Pick<KnownTicket, 'id' | 'seat' | 'category'> | undefined,
  alone: Verdict,
  token?: string,
): Promise<Verdict> {
  const nonce = crypto.randomUUID();
  const at = new Date(now()).toISOString();
  const answer = await checkOnServer(list.id, nonce, ticket, token);
  const verdict = answer ?? alone;
  // Of the tickets with one barcode, the server may have admitted another.
  ticket = list.tickets.find(({ id }) => id === answer?.ticket) ?? ticket;
  if (verdict.admitted && ticket) {
    // The server may have admitted the ticket although its answer was late; the nonce makes the upload a repeat.
    if (!answer) await keepAdmission({ nonce, show: list.id, ticket: ticket.id, seat: ticket.seat, token, at });
    await markAdmitted(list, ticket, at);
    return { ...verdict, ticket: ticket.id };
  }
  return verdict;
}

/** The server's verdict; undefined if it gave none in time. */
async function checkOnServer(
  id: string,
  nonce: string,
  ticket: Pick<KnownTicket, 'id' | 'seat' | 'category'> | undefined,
  token: string | undefined,
): Promise<Verdict | undefined> {
  const signal = AbortSignal.timeout(PATIENCE_MS);
  const ask = async (): Promise<Verdict | undefined> => {
    try {
      const body = { ticket: token ?? (await tokenOf(ticket!.id)), nonce };
      const { seat, category, ticket_id } = await call('post', '/v1/shows/{id}/check-ins', {
        path: { id },
        body,
        signal,
      });
      return { admitted: true, seat, category, ticket: ticket_id };
    } catch (error) {
      const reason = error instanceof Problem && REASONS.find(reason => reason === error.code);
      if (!reason) return undefined;
      const { admitted_at: at, show_id: show } = (error as Problem).members as Record<string, string | undefined>;
      return { admitted: false, reason, seat: ticket?.seat, category: ticket?.category, at, show };
    }
  };
  // Renewing the access token does not follow the signal.
  return Promise.race([
    ask(),
    new Promise<undefined>(done => signal.addEventListener('abort', () => done(undefined), { once: true })),
  ]);
}

/** The text of a ticket's QR code. */
export async function tokenOf(id: string): Promise<string> {
  const ticket = await call('get', '/v1/tickets/{id}', { path: { id } });
  return (ticket as { token: string }).token;
}
