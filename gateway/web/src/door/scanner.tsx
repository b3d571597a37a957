import { useCallback, useEffect, useRef, useState } from 'preact/hooks';

import type { Show } from '../api/types.ts';
import { seatLabel } from '../order/places.ts';
import { Note } from '../staff/frame/note.tsx';
import { useEvery } from '../staff/frame/use-every.ts';
import { door as text } from '../text/door.ts';
import { Button } from '../ui/button.tsx';
import { useLoad, useSubmit } from '../ui/hooks.ts';
import { instant } from '../ui/time.ts';
import { admitCode, admitKnown } from './admit.ts';
import { ByReference } from './by-reference.tsx';
import { Inside } from './inside.tsx';
import { loadList } from './lists.ts';
import { keptList, waitingAdmissions } from './memory.ts';
import { keepPage } from './offline.ts';
import { prepareReader, watchCamera } from './reader.ts';
import { allowSound, signal } from './signal.ts';
import { type Conflict, upload } from './upload.ts';
import type { KnownTicket, Verdict } from './verdict.ts';
import { VerdictPanel } from './verdict-panel.tsx';

/** A code counts again after the camera has not seen it for this long. */
const SAME_CODE_MS = 3000;
const REFRESH_MS = 45_000;
const UPLOAD_MS = 10_000;

export function Scanner({ showId, shows }: { showId: string; shows: Show[] }) {
  const list = useLoad(() => loadList(showId));
  const kept = useLoad(() => keptList(showId));
  const known = list.data ?? kept.data;
  const [verdict, setVerdict] = useState<{ verdict: Verdict; number: number }>();
  const [waiting, setWaiting] = useState(0);
  const [conflicts, setConflicts] = useState<Conflict[]>([]);
  const [isWatching, setWatching] = useState(false);
  const video = useRef<HTMLVideoElement>(null);
  const stop = useRef<() => void>(undefined);
  const seen = useRef({ text: '', at: 0 });
  const isBusy = useRef(false);
  const now = useRef(known);
  now.current = known;

  const sync = useCallback(async () => {
    const found = navigator.onLine ? await upload() : [];
    if (found.length) setConflicts(before => [...before, ...found]);
    setWaiting((await waitingAdmissions()).length);
  }, []);
  useEvery(REFRESH_MS, list.reload);
  useEvery(UPLOAD_MS, sync);
  useEffect(() => {
    void sync();
    addEventListener('online', sync);
    return () => {
      removeEventListener('online', sync);
      stop.current?.();
    };
  }, []);
  useEffect(() => {
    if (!list.data) return;
    prepareReader()
      .then(keepPage)
      .catch(error => console.warn('The page could not be saved on this device.', error));
  }, [!!list.data]);

  const decide = async (work: () => Promise<Verdict>) => {
    if (isBusy.current) return;
    isBusy.current = true;
    try {
      const verdict = await work();
      signal(verdict.admitted);
      setVerdict(before => ({ verdict, number: (before?.number ?? 0) + 1 }));
      if (verdict.alone) void sync();
    } finally {
      isBusy.current = false;
    }
  };
  const onCode = (code: string) => {
    const isSame = code === seen.current.text && performance.now() - seen.current.at < SAME_CODE_MS;
    if (isBusy.current && !isSame) return;
    seen.current = { text: code, at: performance.now() };
    if (!isSame && now.current) void decide(() => admitCode(now.current!, code));
  };
  const camera = useSubmit(async () => {
    allowSound();
    if (isWatching) {
      stop.current?.();
      return setWatching(false);
    }
    setWatching(true);
    try {
      const hasBarcodes = () => !!now.current?.tickets.some(({ barcode }) => barcode);
      stop.current = await watchCamera(video.current!, onCode, hasBarcodes);
    } catch (error) {
      setWatching(false);
      throw error;
    }
  });

  if (!known) return list.problem ? <Note problem={list.problem} /> : <div class="loading" />;
  const usable = known.tickets.filter(({ status }) => status === 'valid' || status === 'admitted');
  const admitted = usable.filter(({ status, outside }) => status === 'admitted' && !outside).length;
  const scanned = known.tickets.find(({ id, outside }) => id === verdict?.verdict.ticket && !outside);
  const afterChange = () => {
    setVerdict(undefined);
    // `known` contains the change. The server's list may contain it only later.
    list.update(() => known);
    // After a start without a network, there is only the stored list.
    kept.update(() => known);
  };
  const onSearch = (reference: string) => {
    // The verdict belongs to the previous visitor.
    setVerdict(undefined);
    // The booking may be newer than the list.
    if (!known.tickets.some(ticket => ticket.reference === reference)) void list.reload();
  };
  return (
    <>
      <p class="admitted">
        <strong>{admitted}</strong> {text.ofTickets(usable.length)}
      </p>
      <div class={`camera ${isWatching ? 'on' : ''}`}>
        <video ref={video} muted playsInline aria-label={text.picture} />
        <Button primary={!isWatching} busy={camera.busy} onClick={camera.run}>
          {isWatching ? text.stopCamera : text.startCamera}
        </Button>
      </div>
      {camera.problem && <p class="notice bad">{text.noCamera}</p>}
      <VerdictPanel key={verdict?.number} verdict={verdict?.verdict} terms={known?.show.terms} shows={shows} />
      {scanned && (
        <div class="actions">
          <Inside key={verdict?.number} list={known} ticket={scanned} onDone={afterChange} />
        </div>
      )}
      <ByReference
        list={known}
        onCode={code => decide(() => admitCode(known, code))}
        onSearch={onSearch}
        onAdmit={(ticket: KnownTicket) => decide(() => admitKnown(known, ticket))}
        onChange={afterChange}
      />
      {conflicts.length > 0 && (
        <div class="notice bad" role="alert">
          <p>{text.conflicts}</p>
          <ul>
            {conflicts.map(({ seat, reason }) => (
              <li key={seat}>
                <strong>{seatLabel(seat)}</strong>: {text.reasons[reason]}
              </li>
            ))}
          </ul>
        </div>
      )}
      <p class="soft">
        {text.listOf(instant(new Date(known.loadedAt).toISOString()))} {waiting > 0 && text.waiting(waiting)}
      </p>
    </>
  );
}
