import type { SalesChannel } from '../../api/types.ts';
import { prices as text } from '../../text/prices.ts';
import { Counter } from './counter.tsx';
import { type Draft, type FeeDraft, type ItemDraft } from './draft.ts';
import { Check, Choices, Input, List, Select } from './inputs.tsx';
import { RateFields } from './rate-fields.tsx';
import { newKey } from './rates.ts';
import { TaxChanges } from './tax-changes.tsx';
import { Tiers } from './tiers.tsx';

const LABEL = { label: text.name, required: true, maxLength: 100 };
const CHANNELS = Object.entries(text.channels) as [SalesChannel, string][];

interface Props {
  draft: Draft;
  currency: string;
  change: (part: Partial<Draft>) => void;
}

/** Categories, fees, food and drink, cancellations, tax and cash. */
export function Terms({ draft, currency, change }: Props) {
  const newItem = (): ItemDraft => ({ key: newKey(), label: '', amount: '', rate: draft.ticketRate });
  const newFee = (): FeeDraft => ({ ...newItem(), per: 'ticket', channels: ['online'], refundable: true });
  const priced = (item: ItemDraft, edit: (part: Partial<ItemDraft>) => void, name: string) => (
    <>
      <Input {...LABEL} value={item.label} onValue={label => edit({ label })} />
      <Input
        label={`${text.amount} (${currency})`}
        name={name}
        inputMode="decimal"
        required
        value={item.amount}
        onValue={amount => edit({ amount })}
      />
    </>
  );
  const hasSeller = !!(draft.company || draft.address || draft.taxId);
  return (
    <>
      <List
        words={text.categories}
        entries={draft.categories}
        onChange={categories => change({ categories })}
        create={() => ({ key: newKey(), label: '', proof: '', most: '', channels: [] })}
      >
        {(category, edit) => (
          <>
            <div class="fields">
              <Input {...LABEL} value={category.label} onValue={label => edit({ label })} />
              <Input label={text.proof} maxLength={100} value={category.proof} onValue={proof => edit({ proof })} />
              <Input
                label={text.most}
                type="number"
                min={1}
                max={100}
                value={category.most}
                onValue={most => edit({ most })}
              />
            </div>
            <Choices
              label={text.channel}
              options={CHANNELS}
              value={category.channels}
              onValue={channels => edit({ channels })}
            />
          </>
        )}
      </List>
      <List words={text.fees} entries={draft.fees} onChange={fees => change({ fees })} create={newFee}>
        {(fee, edit, at) => (
          <>
            <div class="fields">
              {priced(fee, edit, `terms.fees[${at}].amount`)}
              <Select label={text.per} options={text.bases} value={fee.per} onValue={per => edit({ per })} />
            </div>
            <RateFields
              label={text.rate}
              prefix={`terms.fees[${at}].`}
              value={fee.rate}
              onValue={rate => edit({ rate })}
            />
            <Choices
              label={text.channel}
              options={CHANNELS}
              value={fee.channels}
              onValue={channels => edit({ channels })}
            />
            <Check label={text.refundable} value={fee.refundable} onValue={refundable => edit({ refundable })} />
          </>
        )}
      </List>
      <List words={text.items} entries={draft.items} onChange={items => change({ items })} create={newItem}>
        {(item, edit, at) => (
          <>
            <div class="fields">{priced(item, edit, `terms.items[${at}].price`)}</div>
            <RateFields
              label={text.rate}
              prefix={`terms.items[${at}].`}
              value={item.rate}
              onValue={rate => edit({ rate })}
            />
          </>
        )}
      </List>
      <Tiers draft={draft} currency={currency} change={change} />
      <section class="card-part">
        <header>
          <h2>{text.tax}</h2>
          <p class="soft">{text.taxMeans}</p>
        </header>
        <div class="panel">
          <RateFields
            label={text.ticketRate}
            prefix="terms.ticket_"
            value={draft.ticketRate}
            onValue={ticketRate => change({ ticketRate })}
          />
          <div class="fields">
            <Input
              label={text.company}
              required={hasSeller}
              maxLength={100}
              value={draft.company}
              onValue={company => change({ company })}
            />
            <Input label={text.taxId} maxLength={32} value={draft.taxId} onValue={taxId => change({ taxId })} />
          </div>
          <Input
            label={text.address}
            required={hasSeller}
            maxLength={300}
            value={draft.address}
            onValue={address => change({ address })}
          />
          <Check label={text.excludesTax} value={draft.excludesTax} onValue={excludesTax => change({ excludesTax })} />
        </div>
      </section>
      <TaxChanges draft={draft} change={change} />
      <Counter draft={draft} change={change} />
      <section class="card-part">
        <header>
          <h2>{text.cash}</h2>
          <p class="soft">{text.cashMeans}</p>
        </header>
        <div class="panel">
          <Input
            label={`${text.cashStep} (${currency})`}
            name="terms.cash_rounding"
            inputMode="decimal"
            maxLength={20}
            value={draft.cashStep}
            onValue={cashStep => change({ cashStep })}
          />
        </div>
      </section>
    </>
  );
}
