// The prices and the tax in a show's form.

import type { ComponentChildren } from 'preact';
import { useContext, useState } from 'preact/hooks';

import { read } from '../../api/client.ts';
import type { SeatType, Show } from '../../api/types.ts';
import { planner as text } from '../../text/planner.ts';
import { prices as pricesText } from '../../text/prices.ts';
import { useLoad } from '../../ui/hooks.ts';
import { FormProblem, invalid } from '../frame/form.tsx';
import { Note } from '../frame/note.tsx';
import { Prices } from '../prices/amount-table.tsx';
import { Check, FieldError, Refused } from '../prices/inputs.tsx';
import { labelsOf, pricesOf, type PriceTable, requested } from '../prices/price-table.ts';
import { OwnRate } from '../prices/rate-fields.tsx';
import { rateDraft, rateOf } from '../prices/rates.ts';
import { type Desk, ruleFor, rulesOf } from './desk.ts';
import type { Facts } from './facts.ts';
import { Part } from './show-parts.tsx';

/** Shows whose prices are proposed. One alone may lack a type of seat that another hall has. */
const MODELS = 50;

async function seatTypesOf(id: string): Promise<SeatType[]> {
  const { rows } = await read('/v1/halls/{id}', { path: { id } });
  return [...new Set(rows.flatMap(({ seats }) => seats.map(({ type }) => type)))];
}

/** `shows` are those that the form is about, and is never empty. `show` is the published one. */
export function usePrices(desk: Desk, shows: Facts[], show: Show | undefined) {
  const facts = shows[0]!;
  const { id: cinema_id, currency } = desk.cinema;
  const [wantsCard, setWantsCard] = useState(!facts.prices);
  const [typed, setTyped] = useState<PriceTable>();
  const [rate, setRate] = useState(() =>
    facts.ticket_tax ? rateDraft(facts.ticket_tax.tax_ppm, facts.ticket_tax.taxes) : undefined,
  );
  const rules = shows.map(one => ruleFor(desk, one));
  // A published show that no rule matches keeps its prices.
  const fromCard = wantsCard && (rules.every(Boolean) || !!show?.prices_from_card);

  // A published show keeps the layout that it has.
  const keepsSeats = show?.hall_id === facts.hall_id && !!show.free_seating === facts.free_seating;
  const typesOf = async (): Promise<SeatType[]> => {
    if (keepsSeats) return [...new Set(show.prices.map(({ seat_type }) => seat_type))];
    const types = await seatTypesOf(facts.hall_id);
    return facts.free_seating ? ['standard', ...types.filter(type => type === 'accessible')] : types;
  };
  const types = useLoad(typesOf, [facts.hall_id, facts.free_seating]);
  const coming = () =>
    read('/v1/shows', { query: { cinema_id, limit: MODELS } }).then(
      page => page.items,
      () => [],
    );
  const models = useLoad(coming);
  const tableFrom = (others: Show[]) => {
    const own = (facts.prices ?? []).map(({ amount, ...price }) => ({
      ...price,
      amount: typeof amount === 'number' ? { amount, currency } : amount,
    }));
    return typed ?? pricesOf([{ prices: own }, ...(show ? [show] : []), ...others]);
  };

  async function chosen(): Promise<Pick<Facts, 'prices' | 'ticket_tax'>> {
    const ticket_tax = rate ? rateOf(rate) : null;
    if (fromCard) return { prices: null, ticket_tax };
    const needed = await typesOf();
    const prices = requested(tableFrom(models.data ?? (await coming())), needed, currency);
    const isPriced = (type: SeatType) => prices.some(({ seat_type }) => seat_type === type);
    if (!(facts.free_seating ? isPriced('standard') : needed.every(isPriced))) throw invalid('prices', text.noPrices);
    return { prices, ticket_tax };
  }
  const table = models.data && tableFrom(models.data);
  const names = [...new Set(rules.map(rule => rule?.name ?? pricesText.noRule))].join(', ');
  return { wantsCard, setWantsCard, fromCard, names, types, table, setTyped, rate, setRate, chosen };
}

export function PricesPart({
  desk,
  show,
  state,
}: {
  desk: Desk;
  show: Show | undefined;
  state: ReturnType<typeof usePrices>;
}) {
  const { wantsCard, fromCard, names, types, table } = state;
  const terms = show?.terms ?? desk.card?.terms;
  const hasCard = rulesOf(desk).length > 0;
  // The part opens by itself when a new show needs prices, and does not close while they are typed.
  const needsPrices = !show && (!fromCard || !wantsCard);
  const [wasNeeded, setNeeded] = useState(needsPrices);
  if (needsPrices && !wasNeeded) setNeeded(true);
  return (
    <Part title={text.prices} summary={fromCard ? names : ''} open={wasNeeded}>
      <Refused.Provider value={useContext(FormProblem)}>
        {show && <p class="hint">{text.pricesMeans}</p>}
        {hasCard && <Check label={pricesText.fromCard} value={wantsCard} onValue={state.setWantsCard} />}
        {hasCard && wantsCard && <p class="hint">{fromCard ? pricesText.applies(names) : text.noRule}</p>}
        <PricesError>
          {!fromCard && table && types.data && (
            <Prices
              types={types.data}
              currency={desk.cinema.currency}
              labels={labelsOf(terms)}
              prices={table}
              onChange={state.setTyped}
            />
          )}
        </PricesError>
        {!fromCard && <Note problem={types.problem} />}
        <OwnRate
          value={state.rate}
          usual={() => rateDraft(terms?.ticket_tax_ppm, terms?.ticket_taxes)}
          onValue={state.setRate}
        />
      </Refused.Provider>
    </Part>
  );
}

/** Takes the focus if the prices are invalid. */
function PricesError({ children }: { children: ComponentChildren }) {
  const isInvalid = !!useContext(FormProblem)?.errors.some(({ field }) => field === 'prices');
  return (
    <fieldset name="prices" tabIndex={-1} aria-label={text.prices} aria-invalid={isInvalid || undefined}>
      {children}
      <FieldError name="prices" />
    </fieldset>
  );
}
