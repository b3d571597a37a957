import type { Show } from '../../api/types.ts';
import { operator as text } from '../../text/operator.ts';
import { placeOf } from '../../ui/country.ts';
import { clockTime, shortDate } from '../../ui/time.ts';
import { displayName } from '../ask.ts';
import type { Owner } from './page.tsx';

export const Row = ({ show, owner }: { show: Show; owner: Owner | undefined }) => (
  <tr>
    <td>
      <a href={`/operator/shows/${show.id}`}>{show.title}</a>
      <span class="soft">
        {show.cinema_name}, {show.hall_name}
      </span>
    </td>
    <td>
      {shortDate(show.starts_at_local, placeOf(show))}{' '}
      <span class="time">{clockTime(show.starts_at_local, placeOf(show))}</span>
    </td>
    <td data-name={text.home}>{displayName(show.region)}</td>
    <td data-name={text.owner} class={owner?.isOld ? 'old' : ''}>
      {owner ? <Place owner={owner} home={show.region} /> : '…'}
    </td>
  </tr>
);

/** Marks shows that are away from home or not on sale for the moment. */
function Place({ owner: { ownership }, home }: { owner: Owner; home: string }) {
  const { owner, state } = ownership;
  return (
    <>
      <span class={owner === home ? '' : 'away'}>{displayName(owner)}</span>
      {state !== 'led' && <span class="soft">{text.ownership[state]}</span>}
    </>
  );
}
