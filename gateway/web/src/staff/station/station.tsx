// The frame of the till and the door. It gives them a cinema and a working `call`: those of the device if this browser is
// enrolled, and otherwise those of the staff's session.

import type { ComponentChildren } from 'preact';

import { read } from '../../api/client.ts';
import { visitor } from '../../api/session.ts';
import type { Cinema } from '../../api/types.ts';
import { staff } from '../../text/staff.ts';
import { station as text } from '../../text/station.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad, useStore } from '../../ui/hooks.ts';
import { mount, mountWithoutSession, setTitle } from '../../ui/mount.tsx';
import { ProblemPage } from '../../ui/problem.tsx';
import { SignedIn } from '../../ui/signed-in.tsx';
import { setPageCurrency } from '../../ui/time.ts';
import { ForStaff, NoCinema } from '../frame/staff-page.tsx';
import { useWorkplace } from '../frame/workplace.ts';
import { actAsDevice, type Cashier, device, type Job, lock, pageOf, session, worker } from './device.ts';
import { LockScreen } from './lock-screen.tsx';

export interface Station {
  cashier: Cashier;
  /** Only on an enrolled device, which can use no other staff page and nothing of `global`. */
  deviceName?: string;
  /** Only on an enrolled till. */
  changeCashier?: () => void;
  cinemas: Cinema[];
  choose: (cinema: Cinema) => void;
}

export interface StationProps {
  cinema: Cinema;
  station: Station;
}

type Page = (props: StationProps) => ComponentChildren;

export function mountStation(title: string, job: Job, Page: Page): void {
  setTitle(title);
  if (device.value) {
    actAsDevice();
    mountWithoutSession(() => <OnDevice job={job} Page={Page} />);
    return;
  }
  const enrol = (
    <p class="station-enrol">
      <a href="/staff/enrol">{text.enrol}</a>
    </p>
  );
  mount(() => (
    <SignedIn title={title} guests={enrol}>
      <ForStaff title={title}>
        <InSession title={title} Page={Page} />
      </ForStaff>
    </SignedIn>
  ));
}

function Working({ Page, cinema, station }: StationProps & { Page: Page }) {
  setPageCurrency(cinema.currency, cinema.country);
  return (
    <div class="station">
      <Page key={cinema.id + station.cashier.id} cinema={cinema} station={station} />
    </div>
  );
}

function InSession({ title, Page }: { title: string; Page: Page }) {
  const { cinema, cinemas, choose, problem, reload } = useWorkplace();
  const person = useStore(visitor);
  if (cinema && person) {
    const cashier = { id: person.id, name: person.username };
    return <Working Page={Page} cinema={cinema} station={{ cashier, cinemas: cinemas ?? [cinema], choose }} />;
  }
  if (cinemas) return <NoCinema title={title} />;
  return problem ? <ProblemPage problem={problem} retry={reload} /> : <div class="loading" />;
}

async function refreshCinema(): Promise<void> {
  const cinema = await read('/v1/cinemas/{id}', { path: { id: device.value!.cinema_id } });
  if (device.value) device.set({ ...device.value, cinema });
}

function OnDevice({ job, Page }: { job: Job; Page: Page }) {
  const own = useStore(device);
  useStore(session);
  const { problem, reload } = useLoad(refreshCinema);
  if (!own) return <Stop title={text.revoked} address="/staff/enrol" action={text.enrol} />;
  if (own.job === 'door' && job === 'till') {
    return <Stop title={text.onlyScanner} address={pageOf('door')} action={text.open.door} />;
  }
  const { cinema } = own;
  if (!cinema) return problem ? <ProblemPage problem={problem} retry={reload} /> : <div class="loading" />;
  const person = worker();
  if (!person) return <LockScreen place={`${cinema.name} · ${own.name}`} />;
  const station: Station = {
    cashier: { id: person.id, name: person.name },
    deviceName: own.name,
    ...(own.job === 'till' && { changeCashier: lock }),
    cinemas: [cinema],
    choose: () => undefined,
  };
  return <Working Page={Page} cinema={cinema} station={station} />;
}

const Stop = ({ title, address, action }: { title: string; address: string; action: string }) => (
  <section class="empty" role="alert">
    <h1>{title}</h1>
    <p class="actions">
      <a class="button primary" href={address}>
        {action}
      </a>
    </p>
  </section>
);

/** For the page's header: who works where, and the way out. */
export const StationBar = ({ cinema, station }: StationProps) => (
  <div class="station-bar">
    {station.cinemas.length > 1 && (
      <select
        aria-label={staff.cinema}
        value={cinema.id}
        onChange={event => station.choose(station.cinemas.find(({ id }) => id === event.currentTarget.value)!)}
      >
        {station.cinemas.map(({ id, name }) => (
          <option key={id} value={id}>
            {name}
          </option>
        ))}
      </select>
    )}
    <span>{station.cashier.name}</span>
    {station.changeCashier && <Button onClick={station.changeCashier}>{text.changeCashier}</Button>}
    {!station.deviceName && (
      <a class="button" href="/staff">
        {text.backOffice}
      </a>
    )}
  </div>
);
