// From a code to its verdict. Scans are decided one after the other.

import { useRef, useState } from 'preact/hooks';

import { store, stored } from '../api/storage.ts';
import { door as text } from '../text/door.ts';
import { admit } from './admit.ts';
import { Booking } from './booking.tsx';
import { Camera } from './camera.tsx';
import { CodeField } from './code-field.tsx';
import { GroupChoice } from './group-choice.tsx';
import { identify, isParty, type Party } from './identify.ts';
import { signal } from './signal.ts';
import { admits, type KnownTicket, type Post, type Verdict } from './verdict.ts';
import { VerdictPanel } from './verdict-panel.tsx';

const AT_ONCE = 'door.groups-at-once';

interface Outcome {
  party?: Party;
  verdict?: Verdict;
  isAsking?: boolean;
}

async function scan(code: string, post: Post, isAtOnce: boolean): Promise<Outcome> {
  const party = await identify(code, post);
  if (!isParty(party)) return { verdict: party };
  if (!party.code) return { party };
  const isGroup = party.tickets().filter(admits).length > 1 && party.doubt !== 'not-a-ticket';
  return isGroup && !isAtOnce ? { party, isAsking: true } : decide(party, party.tickets());
}

async function decide(party: Party, tickets: KnownTicket[]): Promise<Outcome> {
  const verdict = await admit(party, tickets);
  return verdict.show ? { party, verdict } : { verdict };
}

/** `onAlone`: the device has decided without the server. */
export function Scanner({ post, onAlone }: { post: Post; onAlone: () => void }) {
  const [{ party, verdict, isAsking }, setOutcome] = useState<Outcome>({});
  const [pending, setPending] = useState(0);
  const [isAtOnce, setAtOnce] = useState(() => stored<boolean>('localStorage', AT_ONCE) ?? false);
  const queue = useRef(Promise.resolve());
  const run = (work: () => Promise<Outcome>) => {
    setPending(count => count + 1);
    queue.current = queue.current.then(async () => {
      // The last verdict belongs to another visitor, and a second tap must find no button.
      setOutcome({});
      const outcome = await work().catch((error: unknown): Outcome => {
        console.error(error);
        return { verdict: { reason: 'unknown', tickets: [] } };
      });
      setOutcome(outcome);
      setPending(count => count - 1);
      if (outcome.verdict) signal(!outcome.verdict.reason && !outcome.verdict.missing);
      if (outcome.verdict?.alone) onAlone();
    });
  };
  const onCode = (code: string) => run(() => scan(code, post, isAtOnce));
  const onAdmit = (tickets: KnownTicket[]) => party && run(() => decide(party, tickets));
  const toggleAtOnce = () => {
    store('localStorage', AT_ONCE, !isAtOnce);
    setAtOnce(!isAtOnce);
  };
  const result =
    party && isAsking ? <GroupChoice party={party} onAdmit={onAdmit} /> : <VerdictPanel verdict={verdict} />;
  return (
    <>
      <Camera onCode={pending ? undefined : onCode} />
      {pending ? <p class="verdict none">{text.checking}</p> : result}
      <CodeField onCode={onCode} />
      {party && !isAsking && <Booking party={party} onAdmit={onAdmit} onChange={() => setOutcome({ party })} />}
      <label class="check">
        <input type="checkbox" checked={isAtOnce} onChange={toggleAtOnce} />
        {text.atOnce}
      </label>
    </>
  );
}
