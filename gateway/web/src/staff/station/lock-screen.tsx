// A till without a cashier: the names of those who have a PIN, and a pad for touch and keyboard.

import { useLayoutEffect, useRef, useState } from 'preact/hooks';

import type { Problem } from '../../api/problem.ts';
import { station as text } from '../../text/station.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad, useSubmit } from '../../ui/hooks.ts';
import { ProblemNote, problemText } from '../../ui/problem.tsx';
import { useEvery } from '../frame/use-every.ts';
import { type Cashier, listCashiers, signIn } from './device.ts';

const MIN_DIGITS = 4;
const MAX_DIGITS = 8;
/** A colleague may choose a PIN while the till waits. */
const REFRESH_MS = 15_000;

export function LockScreen({ place }: { place: string }) {
  const { data: cashiers, problem, reload } = useLoad(listCashiers);
  useEvery(REFRESH_MS, reload);
  const [chosen, choose] = useState<Cashier>();
  return (
    <section class="lock-screen">
      <p class="soft">{place}</p>
      <h1>{chosen?.name ?? text.who}</h1>
      {chosen ? (
        <PinPad cashier={chosen} onBack={() => choose(undefined)} />
      ) : (
        <>
          <ProblemNote problem={problem} />
          <div class="lock-names">
            {cashiers?.map(cashier => (
              <Button key={cashier.id} onClick={() => choose(cashier)}>
                {cashier.name}
              </Button>
            ))}
          </div>
          <p class="soft">{text.notListed}</p>
        </>
      )}
    </section>
  );
}

function refusal(problem: Problem): string {
  if (problem.code === 'wrong-pin') return text.wrongPin(Number(problem.members.attempts_left));
  if (problem.code === 'too-many-attempts') return text.paused(Math.ceil((problem.retryAfterSeconds ?? 60) / 60));
  return problem.code === 'forbidden' ? text.notAllowed : problemText(problem);
}

function PinPad({ cashier, onBack }: { cashier: Cashier; onBack: () => void }) {
  const input = useRef<HTMLInputElement>(null);
  const edit = (change: (pin: string) => string) => {
    input.current!.value = change(input.current!.value).replace(/\D/g, '').slice(0, MAX_DIGITS);
    input.current!.focus();
  };
  useLayoutEffect(() => input.current!.focus(), []);
  const { busy, problem, run } = useSubmit(async () => {
    const pin = input.current!.value;
    if (pin.length < MIN_DIGITS) return;
    edit(() => '');
    await signIn(cashier, pin);
  });
  const key = (digit: string) => (
    <Button key={digit} onClick={() => edit(pin => pin + digit)}>
      {digit}
    </Button>
  );
  return (
    <form class="pin-pad" onSubmit={event => void run(event)} onKeyDown={({ key }) => key === 'Escape' && onBack()}>
      {/* The styles hide the digits. Browsers would offer to save a password for everyone at this till. */}
      <input ref={input} aria-label={text.pin} inputMode="none" autocomplete="off" onInput={() => edit(pin => pin)} />
      <p role="alert">{problem && refusal(problem)}</p>
      {[...'123456789'].map(key)}
      <Button aria-label={text.erase} onClick={() => edit(pin => pin.slice(0, -1))}>
        ←
      </Button>
      {key('0')}
      <Button type="submit" primary busy={busy}>
        {text.ok}
      </Button>
      <button type="button" class="link" onClick={onBack}>
        {text.someoneElse}
      </button>
    </form>
  );
}
