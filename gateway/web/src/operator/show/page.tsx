import { useState } from 'preact/hooks';

import type { Ownership, Show } from '../../api/types.ts';
import { operator as text } from '../../text/operator.ts';
import { Button } from '../../ui/button.tsx';
import { placeOf } from '../../ui/country.ts';
import { useLoad } from '../../ui/hooks.ts';
import { idInAddress, mount, setTitle } from '../../ui/mount.tsx';
import { ProblemPage } from '../../ui/problem.tsx';
import { SignedIn } from '../../ui/signed-in.tsx';
import { dateAndTime } from '../../ui/time.ts';
import { ask, displayName } from '../ask.ts';
import { Bar } from '../bar.tsx';
import { useLive } from '../live.ts';
import { History, Replicas } from './journal.tsx';
import { MoveDialog } from './move-dialog.tsx';

const REFRESH_MS = 3000;
const path = { id: idInAddress() };

function ShowPage() {
  const live = useLive(() => ask('get', '/v1/shows/{id}/ownership', { path }), REFRESH_MS);
  const show = useLoad(() => ask('get', '/v1/shows/{id}', { path }));
  const { data: ownership, problem, reload } = live;
  if (!ownership) return problem ? <ProblemPage problem={problem} retry={reload} /> : <div class="loading" />;
  return (
    <>
      <Bar live={live} />
      <Heading show={show.data} />
      <div class={`journal ${problem ? 'old' : ''}`}>
        <Owner ownership={ownership} show={show.data} onMoved={reload} />
        <Replicas ownership={ownership} />
        <History ownership={ownership} />
      </div>
    </>
  );
}

function Heading({ show }: { show: Show | undefined }) {
  if (!show) return <h1>{path.id}</h1>;
  setTitle(show.title);
  return (
    <header>
      <h1>{show.title}</h1>
      <p class="lead">
        {show.cinema_name}, {show.hall_name} · {dateAndTime(show.starts_at_local, placeOf(show))}
      </p>
    </header>
  );
}

interface OwnerProps {
  ownership: Ownership;
  show: Show | undefined;
  onMoved: () => Promise<void>;
}

function Owner({ ownership, show, onMoved }: OwnerProps) {
  const [isMoving, setMoving] = useState(false);
  const { owner, home, epoch, state } = ownership;
  return (
    <section class="panel owner">
      <h2>{text.ownedBy(displayName(owner))}</h2>
      <dl class="facts">
        <Fact name={text.home} value={displayName(home)} />
        <Fact name={text.epoch} value={`${epoch} · ${text.ownership[state]}`} />
        <Fact name={text.seats} value={show ? text.soldOf(show.availability.sold, show.availability.total) : '…'} />
      </dl>
      <p class="actions">
        <Button primary onClick={() => setMoving(true)}>
          {text.move}
        </Button>
        <a class="button" href={`/shows/${ownership.show_id}`}>
          {text.seatMap}
        </a>
      </p>
      {isMoving && <MoveDialog ownership={ownership} onMoved={() => void onMoved()} onClose={() => setMoving(false)} />}
    </section>
  );
}

const Fact = ({ name, value }: { name: string; value: string }) => (
  <div>
    <dt>{name}</dt>
    <dd>{value}</dd>
  </div>
);

mount(() => (
  <SignedIn title={text.show}>
    <ShowPage />
  </SignedIn>
));
