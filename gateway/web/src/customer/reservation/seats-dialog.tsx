// What the dialogs that change and exchange paid seats share: a show's live seat map, with its styles.

import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';

import { read } from '../../api/client.ts';
import { Problem } from '../../api/problem.ts';
import type { SeatLayout, Show } from '../../api/types.ts';
import { followSeats } from '../../seat-map/feed.ts';
import type { SeatMap } from '../../seat-map/index.ts';
import { createHall, type Hall, type Seat, type Status } from '../../seat-map/seats.ts';
import { Dialog } from '../../ui/dialog.tsx';
import { useLoad } from '../../ui/hooks.ts';
import { ProblemNote } from '../../ui/problem.tsx';
import styles from './change-dialog.css?url';

export interface ShowAndHall {
  show: Show;
  hall: Hall;
}

interface Props {
  title: string;
  showId: string;
  onClose: () => void;
  /** Gets the previous show while another one is loading. */
  children: (loaded: ShowAndHall) => ComponentChildren;
}

export function SeatsDialog({ title, showId, onClose, children }: Props) {
  // The map reads its colours from the styles when it is created.
  const [hasStyles, setHasStyles] = useState<boolean>();
  const { data, problem } = useLoad(async () => {
    const path = { id: showId };
    // The browser may have kept the layout of a hall that the show has left.
    const headers = { 'cache-control': 'max-age=0' };
    const [show, layout] = await Promise.all([
      read('/v1/shows/{id}', { path }),
      read('/v1/shows/{id}/seats', { path, query: { format: 'layout' }, headers }) as Promise<SeatLayout>,
    ]);
    return { show, hall: createHall(layout.seats) };
  }, [showId]);
  const failure = hasStyles === false ? new Problem(0, { code: 'network' }) : problem;
  return (
    <Dialog title={title} onClose={onClose}>
      <link rel="stylesheet" href={styles} onLoad={() => setHasStyles(true)} onError={() => setHasStyles(false)} />
      <div class="change">
        {data && hasStyles ? children(data) : !failure && <div class="loading" />}
        <ProblemNote problem={failure} />
      </div>
    </Dialog>
  );
}

/** Keeps the statuses of a map current. The seats in `own` appear as free. */
export function useLiveMap({ show, hall }: ShowAndHall, own: Seat[] = []) {
  const [map, setMap] = useState<SeatMap>();
  const [known, setKnown] = useState(false);
  useEffect(() => {
    if (!map) return;
    const feed = followSeats(show.id);
    feed.listen({
      snapshot(letters) {
        map.setStatuses(letters);
        for (const seat of own) map.setStatus(seat, 'f');
        setKnown(true);
      },
      change(changed) {
        for (const { seat: name, status } of changed) {
          const seat = hall.byName.get(name);
          if (seat) map.setStatus(seat, status[0] as Status);
        }
      },
      live: () => undefined,
    });
    return () => feed.close();
  }, [map]);
  return { map, setMap, known };
}
