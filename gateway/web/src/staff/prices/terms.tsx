import type { SalesChannel } from '../../api/types.ts';
import { prices as text } from '../../text/prices.ts';
import { type Draft, type FeeDraft, type ItemDraft, newKey } from './draft.ts';
import { Check, Choices, Input, List, Select } from './inputs.tsx';

const LABEL = { label: text.name, required: true, maxLength: 100 };
const RATE = { type: 'number', min: 0, max: 100, step: 0.0001, required: true } as const;

interface Props {
  draft: Draft;
  currency: string;
  change: (part: Partial<Draft>) => void;
}

/** Categories, fees, food and drink, and tax. */
export function Terms({ draft, currency, change }: Props) {
  const newItem = (): ItemDraft => ({ key: newKey(), label: '', amount: '', rate: draft.ticketRate });
  const newFee = (): FeeDraft => ({ ...newItem(), per: 'ticket', channels: ['online'], refundable: true });
  const priced = (item: ItemDraft, edit: (part: Partial<ItemDraft>) => void) => (
    <>
      <Input {...LABEL} value={item.label} onValue={label => edit({ label })} />
      <Input
        label={`${text.amount} (${currency})`}
        inputMode="decimal"
        required
        value={item.amount}
        onValue={amount => edit({ amount })}
      />
      <Input {...RATE} label={text.rate} value={item.rate} onValue={rate => edit({ rate })} />
    </>
  );
  const hasSeller = !!(draft.company || draft.address || draft.taxId);
  return (
    <>
      <List
        words={text.categories}
        entries={draft.categories}
        onChange={categories => change({ categories })}
        create={() => ({ key: newKey(), label: '', proof: '', most: '' })}
      >
        {(category, edit) => (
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
        )}
      </List>
      <List words={text.fees} entries={draft.fees} onChange={fees => change({ fees })} create={newFee}>
        {(fee, edit) => (
          <>
            <div class="fields">
              {priced(fee, edit)}
              <Select label={text.per} options={text.bases} value={fee.per} onValue={per => edit({ per })} />
            </div>
            <Choices
              label={text.channel}
              options={Object.entries(text.channels) as [SalesChannel, string][]}
              value={fee.channels}
              onValue={channels => edit({ channels })}
            />
            <Check label={text.refundable} value={fee.refundable} onValue={refundable => edit({ refundable })} />
          </>
        )}
      </List>
      <List words={text.items} entries={draft.items} onChange={items => change({ items })} create={newItem}>
        {(item, edit) => <div class="fields">{priced(item, edit)}</div>}
      </List>
      <section class="card-part">
        <header>
          <h2>{text.tax}</h2>
          <p class="soft">{text.taxMeans}</p>
        </header>
        <div class="panel">
          <div class="fields">
            <Input
              {...RATE}
              label={text.ticketRate}
              value={draft.ticketRate}
              onValue={ticketRate => change({ ticketRate })}
            />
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
    </>
  );
}
