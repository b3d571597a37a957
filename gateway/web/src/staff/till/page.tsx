// The till: shows, tiles and one basket on a screen that does not scroll. `?show=shw_…` begins with that show, and
// `?reservation=rsv_…` opens that booking.

import { useEffect, useLayoutEffect } from 'preact/hooks';

import { read } from '../../api/client.ts';
import { visitor } from '../../api/session.ts';
import type { Show } from '../../api/types.ts';
import { addProblems } from '../../text/problems.ts';
import { till as text } from '../../text/till.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad, useNow } from '../../ui/hooks.ts';
import { clockTime } from '../../ui/time.ts';
import { localTime } from '../frame/days.ts';
import { covers, isForStaff } from '../frame/grants.ts';
import { useIdleLock } from '../station/idle.ts';
import { mountStation, StationBar, type StationProps } from '../station/station.tsx';
import { BasketPanel, clear } from './basket.tsx';
import { type Desk, useDesk } from './desk.ts';
import { Dialogs } from './dialogs.tsx';
import { ignoreTapsThroughDialogs } from './double-tap.ts';
import { hasGoods, lineOf, withoutLast } from './draft.ts';
import { FindDialog } from './find.tsx';
import { openRefund } from './refund.tsx';
import { type Programme, Shows, useProgramme } from './shows.tsx';
import { type Tile, Tiles, tilesOf } from './tiles.tsx';
import { useTyping } from './typing.ts';

const inAddress = (name: string) => new URLSearchParams(location.search).get(name);

/** Goes to the cinema of the show in the address. */
function Start({ cinema, station }: StationProps) {
  const { data: first, problem } = useLoad(async () => {
    const id = inAddress('show');
    const show = id ? await read('/v1/shows/{id}', { path: { id } }) : null;
    if (!show || show.cinema_id === cinema.id) return show;
    return read('/v1/cinemas/{id}', { path: { id: show.cinema_id } }).then(other => {
      if (station.deviceName || !visitor.value?.roles.some(grant => isForStaff(grant) && covers(grant, other)))
        return null;
      station.choose(other);
    });
  });
  if (first === undefined && !problem) return <div class="loading" />;
  return <Till cinema={cinema} station={station} first={first ?? undefined} />;
}

function press(key: string, desk: Desk, { shows, show, choose }: Programme, tiles: Tile[]): void {
  const { draft, sending } = desk.register.state.value;
  if (sending) return;
  const step = (by: number) => show && choose((shows[shows.indexOf(show) + by] ?? show).id);
  const pay = (name: 'cash' | 'terminal') => hasGoods(draft) && desk.open({ name: desk.needsShift ? 'shift' : name });
  const actions: Record<string, () => unknown> = {
    ArrowUp: () => step(-1),
    ArrowDown: () => step(1),
    Backspace: () => desk.edit(withoutLast),
    Delete: () => clear(desk),
    m: () => show && !show.free_seating && desk.open({ name: 'seats', line: lineOf(draft, show) }),
    c: () => desk.takesCash && pay('cash'),
    t: () => pay('terminal'),
    g: () => desk.seek({ kind: 'code', text: '' }),
    f: () => desk.seek({ kind: 'booking', text: '' }),
    s: () => desk.open({ name: 'sales' }),
    '?': () => desk.open({ name: 'settings' }),
  };
  (actions[key] ?? tiles[Number(key) - 1]?.add)?.();
}

function Till({ cinema, station, first }: StationProps & { first: Show | undefined }) {
  const desk = useDesk(cinema, station);
  const programme = useProgramme(desk, first);
  const tiles = tilesOf(desk, programme.show);
  const time = useNow();
  useLayoutEffect(ignoreTapsThroughDialogs, []);
  useIdleLock(desk.drawer.data?.lock_after_min, station.changeCashier);
  useTyping({
    // A reader may put the type of the code in front, such as `]Q1`.
    onScan: code => desk.seek({ kind: 'scan', text: code.trim().replace(/^\]../, '') }),
    onKey: key => press(key, desk, programme, tiles),
  });
  useEffect(() => {
    const [refund, booking] = [openRefund(desk), inAddress('reservation')];
    if (refund) desk.open({ name: 'sale', id: refund.id });
    else if (booking) desk.open({ name: 'booking', id: booking });
    history.replaceState(null, '', location.pathname);
  }, []);
  return (
    <div class="register">
      <div class="till-bar">
        <h1 class="hidden">{text.title}</h1>
        <b class="clock">{clockTime(localTime(cinema.time_zone, time))}</b>
        <Button onClick={() => desk.seek({ kind: 'booking', text: '' })}>{text.find}</Button>
        <Button onClick={() => desk.open({ name: 'sales' })}>{text.sales}</Button>
        {(desk.takesCash || desk.drawer.data?.shift) && (
          <Button onClick={() => desk.open({ name: 'shift' })}>{text.shift}</Button>
        )}
        <Button onClick={() => desk.open({ name: 'settings' })}>{text.settings}</Button>
        <span role="status">{programme.problem && <span class="badge warn">{text.offline}</span>}</span>
        <StationBar station={station} cinema={cinema} />
      </div>
      <Shows desk={desk} programme={programme} />
      {programme.isLoaded || programme.problem ? (
        <Tiles desk={desk} show={programme.show} tiles={tiles} />
      ) : (
        <div class="loading" />
      )}
      <BasketPanel desk={desk} />
      <Dialogs desk={desk} programme={programme} />
      {desk.sought && <FindDialog desk={desk} sought={desk.sought} />}
    </div>
  );
}

addProblems(text.problems);
mountStation(text.title, 'till', Start);
