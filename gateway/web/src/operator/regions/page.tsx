import { useRef } from 'preact/hooks';

import type { Cluster, RegionHealth } from '../../api/types.ts';
import { operator as text } from '../../text/operator.ts';
import { useStore } from '../../ui/hooks.ts';
import { mount, setTitle } from '../../ui/mount.tsx';
import { ProblemPage } from '../../ui/problem.tsx';
import { SignedIn } from '../../ui/signed-in.tsx';
import { ask, displayName, regions } from '../ask.ts';
import { Bar } from '../bar.tsx';
import { useLive } from '../live.ts';
import { RegionCard, type Seen } from './card.tsx';
import { WorldMap } from './map.tsx';
import { Registry } from './registry.tsx';

const REFRESH_MS = 2000;

function Regions() {
  const live = useLive(() => ask('get', '/v1/cluster'), REFRESH_MS);
  const order = useStore(regions).map(({ name }) => name);
  const healthy = useLastHealthy(live.data, live.requestedAt);
  const { data, problem, reload } = live;
  if (!data) return problem ? <ProblemPage problem={problem} retry={reload} /> : <div class="loading" />;
  const place = ({ name }: RegionHealth) => order.indexOf(name);
  const sorted = data.regions.toSorted((a, b) => place(a) - place(b));
  return (
    <>
      <Bar live={live} />
      <div class={problem ? 'old' : ''}>
        <h1>{summary(sorted)}</h1>
        <div class="overview">
          <WorldMap regions={sorted} registry={data.registry} />
          <Registry registry={data.registry} />
        </div>
        <ul class="regions">
          {sorted.map(region => (
            <RegionCard key={region.name} region={region} seen={healthy.get(region.name)} onChange={reload} />
          ))}
        </ul>
        {isDemo && sorted.length > 2 && <DemoOutage regions={sorted} />}
      </div>
    </>
  );
}

/** The platform of `marquee up`, whose processes run on this machine. */
const isDemo = ['127.0.0.1', 'localhost'].includes(location.hostname);

function DemoOutage({ regions }: { regions: RegionHealth[] }) {
  const lost = regions.find(({ state }) => state === 'down');
  const command = `marquee ctl demo-outage ${(lost ?? regions[0]!).name}${lost ? ' --end' : ''}`;
  return (
    <p class="soft demo">
      {lost ? text.endOutage : text.demoOutage} <code>{command}</code>
    </p>
  );
}

/** Each region as it was when it last was well. */
function useLastHealthy(cluster: Cluster | undefined, at: number): Map<string, Seen> {
  const { current } = useRef(new Map<string, Seen>());
  for (const region of cluster?.regions ?? []) {
    if (region.state !== 'down' && region.well !== false) current.set(region.name, { region, at });
  }
  return current;
}

function summary(all: RegionHealth[]): string {
  const down = all.filter(({ state }) => state === 'down');
  const draining = all.filter(({ state }) => state === 'draining');
  if (down.length) return down.length > 1 ? text.areDown(down.length) : text.isDown(displayName(down[0]!.name));
  if (!draining.length) return text.allUp;
  return draining.length > 1 ? text.areDraining(draining.length) : text.isDraining(displayName(draining[0]!.name));
}

setTitle(text.regions);
mount(() => (
  <SignedIn title={text.regions}>
    <Regions />
  </SignedIn>
));
