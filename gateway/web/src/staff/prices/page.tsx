// The editor of a cinema's price card.

import { useMemo, useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import type { Cinema, PriceCard } from '../../api/types.ts';
import { prices as text } from '../../text/prices.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad, useSubmit } from '../../ui/hooks.ts';
import { ProblemPage } from '../../ui/problem.tsx';
import { toast } from '../../ui/toast.tsx';
import { Note } from '../frame/note.tsx';
import { mountStaff } from '../frame/staff-page.tsx';
import { useUnsaved } from '../frame/use-unsaved.ts';
import { isPlanner } from '../frame/workplace.ts';
import { cardOf, type Draft, draftOf, located, withoutUnused } from './draft.ts';
import { List, Refused } from './inputs.tsx';
import { attributesOf } from './matching.ts';
import { Preview } from './preview.tsx';
import { newKey } from './rates.ts';
import { Rule } from './rule.tsx';
import { Terms } from './terms.tsx';

function PricesPage({ cinema }: { cinema: Cinema }) {
  const { data, problem, reload, update } = useLoad(() =>
    call('get', '/v1/cinemas/{id}/price-card', { path: { id: cinema.id } }),
  );
  if (!data) return problem ? <ProblemPage problem={problem} retry={reload} /> : <div class="loading" />;
  return (
    <>
      <h1 class="staff-title">{text.title}</h1>
      <p class="hint">
        {cinema.name}. {isPlanner() ? text.about : text.onlyManagers}
      </p>
      {data.currency !== cinema.currency && <p class="notice">{text.otherCurrency}</p>}
      <Editor cinema={cinema} card={data} reload={reload} onSaved={card => update(() => card)} />
    </>
  );
}

interface Props {
  cinema: Cinema;
  card: PriceCard;
  reload: () => Promise<void>;
  onSaved: (card: PriceCard) => void;
}

function Editor({ cinema: { id, currency, time_zone }, card, reload, onSaved }: Props) {
  const saved = useMemo(() => draftOf(card), [card]);
  const [changed, setChanged] = useState<Draft>();
  const draft = changed ?? saved;
  useUnsaved(!!changed);

  const { busy, problem, run, reset } = useSubmit(async () => {
    const [body, headers] = [withoutUnused(cardOf(draft, currency), card), { 'if-match': `"${card.version}"` }];
    onSaved(await call('put', '/v1/cinemas/{id}/price-card', { path: { id }, body, headers }));
    // Keeps what was typed during the request.
    setChanged(latest => (latest === draft ? undefined : latest));
    toast(text.saved);
  });
  const change = (part: Partial<Draft>) => {
    // Errors name entries by their position, which adding or removing one changes.
    const moves = Object.entries(part).some(
      ([list, entries]) => Array.isArray(entries) && entries.length !== draft[list as 'rules'].length,
    );
    if (moves && problem?.status === 422) reset();
    setChanged({ ...draft, ...part });
  };
  const discard = async () => {
    await reload();
    setChanged(undefined);
    reset();
  };
  const labels = Object.fromEntries(
    draft.categories.map(({ key, label }, at) => [key, label || text.categories.entry(at + 1)]),
  );
  return (
    <>
      <Preview rules={draft.rules} zone={time_zone} />
      <form onSubmit={run}>
        <fieldset class="price-card" disabled={!isPlanner()}>
          <List
            words={text.rules}
            entries={draft.rules}
            onChange={rules => change({ rules })}
            create={() => ({ key: newKey(), name: '', amounts: draft.rules.at(-1)?.amounts ?? {} })}
            isOrdered
          >
            {(rule, edit) => (
              <Rule
                attributes={attributesOf(draft.rules)}
                rule={rule}
                currency={currency}
                labels={labels}
                change={edit}
              />
            )}
          </List>
          <Refused.Provider value={problem}>
            <Terms draft={draft} currency={currency} change={change} />
          </Refused.Provider>
        </fieldset>
        <div class="save-bar" hidden={!isPlanner()}>
          {problem?.status === 412 ? (
            <p class="notice bad" role="alert">
              {text.conflict} <Button onClick={discard}>{text.loadAgain}</Button>
            </p>
          ) : (
            <Note problem={problem && located(problem)} />
          )}
          <p class="actions">
            <Button type="submit" primary busy={busy}>
              {text.save}
            </Button>
            {changed && <span class="soft">{text.unsaved}</span>}
          </p>
        </div>
      </form>
    </>
  );
}

mountStaff(text.title, PricesPage);
