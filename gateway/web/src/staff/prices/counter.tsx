import { prices } from '../../text/prices.ts';
import type { Draft } from './draft.ts';
import { Check, Input } from './inputs.tsx';

const text = prices.payAtCounter;
const NUMBER = { type: 'number', required: true, min: 0 } as const;

/** The conditions of reservations that are paid at the counter. */
export function Counter({ draft: { counter }, change }: { draft: Draft; change: (part: Partial<Draft>) => void }) {
  const edit = (part: Partial<Draft['counter']>) => change({ counter: { ...counter, ...part } });
  return (
    <section class="card-part">
      <header>
        <h2>{text.title}</h2>
        <p class="soft">{text.means}</p>
      </header>
      <div class="panel">
        <div class="fields">
          <Input
            {...NUMBER}
            label={text.release}
            name="terms.pay_at_counter.release_min"
            max={1440}
            value={counter.release}
            onValue={release => edit({ release })}
          />
          <Input
            {...NUMBER}
            label={text.quota}
            name="terms.pay_at_counter.quota_percent"
            max={100}
            value={counter.quota}
            onValue={quota => edit({ quota })}
          />
        </div>
        <Check label={text.online} value={counter.online} onValue={online => edit({ online })} />
      </div>
    </section>
  );
}
