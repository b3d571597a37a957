// The ticket scanner, for all shows of a cinema or for one. It works without a network once it has been opened with one.

import { useEffect, useState } from 'preact/hooks';

import { seatLabel } from '../order/places.ts';
import { Note } from '../staff/frame/note.tsx';
import { useEvery } from '../staff/frame/use-every.ts';
import { mountStation, StationBar, type StationProps } from '../staff/station/station.tsx';
import { door as text } from '../text/door.ts';
import { useLoad, useNow, useStore } from '../ui/hooks.ts';
import { dotted } from '../ui/show-facts.tsx';
import { instant } from '../ui/time.ts';
import { listOf, lists, openLists, refresh } from './lists.ts';
import type { DoorList } from './memory.ts';
import { keepPage } from './offline.ts';
import { prepareReader } from './reader.ts';
import { Scanner } from './scanner.tsx';
import { canVerify } from './token.ts';
import { useUploads } from './use-uploads.ts';
import { isInside, isVoid } from './verdict.ts';
import { showLine } from './words.ts';

const REFRESH_MS = 45_000;
const DAY_MS = 86_400_000;

function Door({ cinema, station }: StationProps) {
  const [chosen, choose] = useState(new URLSearchParams(location.search).get('show') ?? '');
  const post = { cinema: cinema.id, show: chosen };
  const { data: isLoaded, problem, reload } = useLoad(() => refresh(post).then(() => true), [chosen]);
  useEvery(REFRESH_MS, reload);
  useEffect(() => {
    if (!isLoaded) return;
    prepareReader()
      .then(keepPage)
      .catch(error => console.warn('The page could not be saved on this device.', error));
  }, [isLoaded]);
  const verifies = useLoad(canVerify).data;
  const { waiting, conflicts, sync } = useUploads();
  const now = useNow();
  const isComing = ({ show }: DoorList) =>
    show.cinema_id === cinema.id
    && show.status !== 'canceled'
    && Date.parse(show.ends_at) > now
    && Date.parse(show.starts_at) < now + DAY_MS;
  const choices = useStore(lists).filter(list => list.id === chosen || isComing(list));
  const isReady = chosen ? !!listOf(chosen) : isLoaded || choices.length > 0;
  return (
    <article class="door">
      <header>
        <h1>{text.title}</h1>
        <StationBar cinema={cinema} station={station} />
      </header>
      {verifies === false && (
        <p class="notice bad" role="alert">
          {text.noSignatures}
        </p>
      )}
      <select
        class="which"
        aria-label={text.show}
        value={chosen}
        onChange={({ currentTarget: { value } }) => {
          choose(value);
          history.replaceState(null, '', value ? `?show=${value}` : location.pathname);
        }}
      >
        <option value="">{text.allShows}</option>
        {choices.map(({ id, show }) => (
          <option key={id} value={id}>
            {showLine(show)}
          </option>
        ))}
      </select>
      {!isReady && (problem ? <Note problem={problem} /> : <div class="loading" />)}
      {isReady && <Scanner post={post} onAlone={sync} />}
      {waiting > 0 && <p class="notice">{text.waiting(waiting)}</p>}
      {conflicts.length > 0 && (
        <div class="notice bad" role="alert">
          <p>{text.conflicts}</p>
          <ul>
            {conflicts.map(({ show, seat, reason }, at) => (
              <li key={at}>
                <strong>{dotted([listOf(show)?.show.hall_name, seatLabel(seat)])}</strong>: {text.reasons[reason]}
              </li>
            ))}
          </ul>
        </div>
      )}
      {isReady && <OpenShows open={openLists(post)} />}
    </article>
  );
}

function OpenShows({ open }: { open: DoorList[] }) {
  if (!open.length) return <p class="soft">{text.noShows}</p>;
  const oldest = Math.min(...open.map(({ loadedAt }) => loadedAt));
  return (
    <>
      <ul class="found">
        {open.map(({ id, show, tickets, loadedAt }) => (
          <li key={id}>
            <span>
              {showLine(show)}
              <small>
                {loadedAt
                  ? `${tickets.filter(isInside).length} ${text.ofTickets(tickets.filter(ticket => !isVoid(ticket)).length)}`
                  : text.noList}
              </small>
            </span>
          </li>
        ))}
      </ul>
      {oldest > 0 && <p class="soft">{text.listOf(instant(new Date(oldest).toISOString()))}</p>}
    </>
  );
}

mountStation(text.title, 'door', Door);
