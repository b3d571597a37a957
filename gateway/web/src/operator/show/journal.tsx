// Where a show's journal is stored, and which regions have led it.

import type { Ownership } from '../../api/types.ts';
import { locale } from '../../text/language.ts';
import { operator as text } from '../../text/operator.ts';
import { displayName } from '../ask.ts';

export const Replicas = ({ ownership: { replicas, prior } }: { ownership: Ownership }) => (
  <section class="panel">
    <h2>{text.replicas}</h2>
    <table>
      <thead>
        <tr>
          <th>{text.region}</th>
          <th class="number">{text.position}</th>
        </tr>
      </thead>
      <tbody>
        {replicas.map(({ region, state, position }) => (
          <tr key={region}>
            <td>
              <span class={`state ${state ?? 'down'}`}>{displayName(region)}</span>
            </td>
            <td class="number">{position ?? text.unknown}</td>
          </tr>
        ))}
      </tbody>
    </table>
    {prior.length > 0 && <p class="soft">{text.priorReplicas(prior.map(displayName).join(', '))}</p>}
  </section>
);

const moment = new Intl.DateTimeFormat(locale, { dateStyle: 'medium', timeStyle: 'medium' });

export const History = ({ ownership: { history } }: { ownership: Ownership }) => (
  <section class="panel history">
    <h2>{text.history}</h2>
    <table>
      <thead>
        <tr>
          <th>{text.since}</th>
          <th>{text.region}</th>
          <th class="number">{text.epoch}</th>
          <th class="number">{text.firstEntry}</th>
        </tr>
      </thead>
      <tbody>
        {history.map(({ since, region, epoch, seq }) => (
          <tr key={seq}>
            <td>
              <time dateTime={since}>{moment.format(new Date(since))}</time>
            </td>
            <td>{region ? displayName(region) : text.processGone}</td>
            <td class="number">{epoch}</td>
            <td class="number">{seq}</td>
          </tr>
        ))}
      </tbody>
    </table>
  </section>
);
