// Uploads admissions that this device decided alone. They are facts: somebody is in the hall. So an admission that the
// server would refuse is recorded all the same, and reported as a conflict.

import { call } from '../api/client.ts';
import { Problem } from '../api/problem.ts';
import { rememberAnswer } from './lists.ts';
import { type Admission, forgetAdmission, waitingAdmissions } from './memory.ts';
import { decideAlone, type Reason } from './verdict.ts';

export interface Conflict {
  show: string;
  seat: string;
  reason: Reason;
}

const TIMEOUT_MS = 20_000;
const REFUSALS = ['already-admitted', 'canceled', 'refunded'];
let running: Promise<Conflict[]> | undefined;

/** Uploads what is waiting, one after the other, for the shows that can be reached. Returns new conflicts. */
export function upload(): Promise<Conflict[]> {
  running ??= uploadAll().finally(() => {
    running = undefined;
  });
  return running;
}

async function uploadAll(): Promise<Conflict[]> {
  const conflicts: Conflict[] = [];
  const unreachable = new Set<string>();
  for (const admission of await waitingAdmissions()) {
    if (unreachable.has(admission.show)) continue;
    try {
      conflicts.push(...(await record(admission)));
    } catch (error) {
      // Temporary errors are tried again later. Others, such as an archived show, would never succeed.
      if (!(error instanceof Problem) || !isFinal(error)) {
        unreachable.add(admission.show);
        continue;
      }
      conflicts.push(...conflictsOf(admission, 'unknown'));
    }
    await forgetAdmission(admission.nonce);
  }
  return conflicts;
}

/** Sends an admission, and records the answer in the device's list. */
export async function send(
  { nonce, show, tickets, token }: Admission,
  late: { at?: string; force?: boolean },
  signal = AbortSignal.timeout(TIMEOUT_MS),
) {
  const who = tickets.some(({ isAssumed }) => isAssumed)
    ? { count: tickets.length }
    : { ticket_ids: tickets.map(({ id }) => id) };
  const body = { ...(token && { ticket: token }), ...who, nonce, ...late };
  const answer = await call('post', '/v1/shows/{id}/check-ins', { path: { id: show }, body, signal });
  await rememberAnswer(show, answer);
  return answer;
}

async function record(admission: Admission): Promise<Conflict[]> {
  const { nonce, tickets, at } = admission;
  let refused = admission;
  let reason: Reason;
  try {
    const { tickets: passed, others } = await send(admission, { at });
    const rest = tickets.filter(({ id }) => !passed.some(ticket => ticket.id === id));
    refused = { ...admission, nonce: `${nonce}-rest`, tickets: rest.slice(0, tickets.length - passed.length) };
    if (!refused.tickets.length) return [];
    const meant = others.filter(({ id }) => refused.tickets.some(ticket => ticket.isAssumed || ticket.id === id));
    reason = decideAlone(meant).reason ?? 'already-admitted';
  } catch (error) {
    if (!(error instanceof Problem && REFUSALS.includes(error.code))) throw error;
    reason = error.code as Reason;
  }
  await send(refused, { at, force: true });
  return conflictsOf(refused, reason);
}

const conflictsOf = ({ show, tickets }: Admission, reason: Reason) =>
  tickets.map(({ seat }) => ({ show, seat, reason }));

const isFinal = ({ status }: Problem) => [404, 409, 410, 422].includes(status);
