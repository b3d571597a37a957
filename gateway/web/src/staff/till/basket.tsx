// The basket with the keys for payment, and what stands in their place during and after a sale.

import { useEffect, useState } from 'preact/hooks';

import { Problem } from '../../api/problem.ts';
import { books } from '../../text/books.ts';
import { counter } from '../../text/counter.ts';
import { till as text } from '../../text/till.ts';
import { Button } from '../../ui/button.tsx';
import { money } from '../../ui/money.ts';
import { stateText } from '../../ui/problem.tsx';
import { likelyAmounts } from '../frame/amounts.ts';
import { staffProblem } from '../frame/note.tsx';
import type { Desk } from './desk.ts';
import { type Draft, EMPTY, hasGoods, isEmpty } from './draft.ts';
import { Lines } from './lines.tsx';
import { OUTCOME_UNKNOWN } from './register.ts';
import { canReserve } from './reserve.tsx';
import { Sold } from './sold.tsx';

/** A usual sale is over before that. */
const SLOW_MS = 2500;

/** A charge on the terminal is not forgotten with the basket. */
export const clear = ({ edit }: Desk) => edit(({ terminal }) => ({ ...EMPTY, terminal }));

export function BasketPanel({ desk }: { desk: Desk }) {
  const { draft, sending, sold, refusal, quoteProblem } = desk;
  const problem = refusal ? new Problem(409, refusal) : quoteProblem;
  const isNotSold = !!refusal && refusal.code !== OUTCOME_UNKNOWN;
  return (
    <section class="basket" aria-label={text.basket}>
      {sold ? (
        <Sold key={sold.basket.id} desk={desk} {...sold} />
      ) : (
        <>
          <div class="heading">
            <h2>{text.basket}</h2>
            {!sending && canReserve(draft) && (
              <Button onClick={() => desk.open({ name: 'reserve' })}>{text.reserve}</Button>
            )}
            {!sending && !isEmpty(draft) && <Button onClick={() => clear(desk)}>{text.clear}</Button>}
          </div>
          {isEmpty(draft) ? <p class="nothing">{text.emptyBasket}</p> : <Lines desk={desk} />}
          {problem && (
            <p class="notice bad" role="alert">
              {isNotSold && <b>{text.notSold} </b>}
              {explain(problem, draft)} {isNotSold && draft.terminal > 0 && text.stillCharged}
            </p>
          )}
          {sending ? <Sending desk={desk} /> : <PayKeys desk={desk} />}
        </>
      )}
    </section>
  );
}

function explain(problem: Problem, { shows, items }: Draft): string {
  const { show_id, item } = problem.members;
  const subject =
    shows.find(({ show }) => show.id === show_id)?.show.title ?? items.find(({ code }) => code === item)?.label;
  const reason =
    stateText(problem) ?? text.problems[problem.code] ?? problem.errors[0]?.message ?? staffProblem(problem);
  return subject ? `${subject}: ${reason}` : reason;
}

function Sending({ desk: { sending, register } }: { desk: Desk }) {
  const [isSlow, setSlow] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setSlow(true), SLOW_MS);
    return () => clearTimeout(timer);
  }, []);
  return (
    <div class={isSlow ? 'outcome slow' : 'outcome'} role="status">
      <h3>{isSlow ? text.unknown : text.selling}</h3>
      {isSlow && (
        <>
          <p>{text.unknownHint}</p>
          <Button busy={sending?.until === 0} onClick={register.giveUp}>
            {text.giveUp}
          </Button>
        </>
      )}
    </div>
  );
}

function PayKeys({ desk }: { desk: Desk }) {
  const { draft, quote, takesCash, open, pay } = desk;
  const shown = hasGoods(draft) ? desk.lastQuote : undefined;
  const zero = { amount: 0, currency: desk.cinema.currency };
  const { due = zero, due_in_cash: cash = zero } = shown ?? {};
  const isCovered = !!shown && !due.amount;
  return (
    <div class="pay-keys">
      <p class="due" aria-live="polite" aria-atomic="true">
        {counter.toPay} <strong>{shown || !hasGoods(draft) ? money(due) : '…'}</strong>
      </p>
      {isCovered ? (
        <Button primary class="whole" disabled={!quote} onClick={() => pay({})}>
          {text.complete}
        </Button>
      ) : desk.needsShift ? (
        <Button primary class="whole" onClick={() => open({ name: 'shift' })}>
          {books.openShift}
        </Button>
      ) : (
        <>
          {takesCash && shown && (
            <div class="notes">
              {[cash.amount, ...likelyAmounts(cash.amount).filter(Number.isInteger)].map((amount, at) => (
                <Button
                  key={at}
                  aria-label={text.inCash(money({ ...cash, amount }))}
                  disabled={!quote}
                  onClick={() => pay({ cash: amount })}
                >
                  {money({ ...cash, amount })}
                </Button>
              ))}
            </div>
          )}
          {takesCash && (
            <Button primary disabled={!shown} onClick={() => open({ name: 'cash' })}>
              {counter.methods.cash}
            </Button>
          )}
          <Button primary class={takesCash ? '' : 'whole'} disabled={!shown} onClick={() => open({ name: 'terminal' })}>
            {counter.methods.card}
          </Button>
        </>
      )}
      <Button class="whole" onClick={() => desk.seek({ kind: 'code', text: '' })}>
        {text.code}
      </Button>
    </div>
  );
}
