// Admits visitors. The server is called first; if it does not answer in time, the device decides alone and keeps the
// admission until it can be uploaded.

import { now } from '../api/clock.ts';
import { Problem } from '../api/problem.ts';
import type { Party } from './identify.ts';
import { loadTickets, remember } from './lists.ts';
import { type Admission, keepAdmission, waitingAdmissions } from './memory.ts';
import { PATIENCE_MS, SEARCH_MS, within } from './patience.ts';
import { send } from './upload.ts';
import { decideAlone, type KnownTicket, type Reason, type Verdict } from './verdict.ts';

const REASONS: Reason[] = ['not-a-ticket', 'wrong-show', 'already-admitted', 'canceled', 'refunded'];

export async function admit(party: Party, chosen: KnownTicket[]): Promise<Verdict> {
  const { show, code, doubt } = party;
  const alone = { ...decideAlone(chosen), show };
  const waiting = (await waitingAdmissions()).flatMap(({ tickets }) => tickets.map(({ id }) => id));
  // The server would admit them again.
  if (alone.reason && chosen.some(({ id }) => waiting.includes(id))) return alone;

  const at = new Date(now()).toISOString();
  const tickets = alone.reason ? alone.tickets.slice(0, 1) : alone.tickets;
  const admission = { nonce: crypto.randomUUID(), show: show.id, tickets, token: code, at };
  const patience = doubt ? SEARCH_MS : PATIENCE_MS;
  const answer = await within(patience, ask(admission, alone, AbortSignal.timeout(patience)));
  // The list has turned out to be old.
  if (answer?.show && answer.reason && !alone.reason) void loadTickets(show.id).catch(() => undefined);
  if (answer) return answer;
  if (doubt) return { reason: doubt, tickets: [], alone: true };
  if (alone.reason) return alone;
  // The server may have admitted them although its answer was late; the nonce makes the upload a repeat.
  await keepAdmission(admission);
  const inside = tickets.map((ticket): KnownTicket => ({
    ...ticket,
    status: 'admitted',
    outside: false,
    admitted_at: at,
  }));
  await remember(show.id, [...party.tickets(), ...inside]);
  return alone;
}

/** The server's verdict, if it gives one. */
async function ask(
  admission: Admission,
  { show, tickets }: Verdict,
  signal: AbortSignal,
): Promise<Verdict | undefined> {
  try {
    const passed = (await send(admission, {}, signal)).tickets;
    return { show, tickets: passed, missing: admission.tickets.length - passed.length };
  } catch (error) {
    if (!(error instanceof Problem)) throw error;
    const reason = REASONS.find(reason => reason === error.code);
    if (reason === 'not-a-ticket') return { reason, tickets: [] };
    return reason && { reason, show, tickets, at: error.members.admitted_at as string | undefined };
  }
}
