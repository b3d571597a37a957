import { useState } from 'preact/hooks';

import { allPages } from '../../api/pages.ts';
import type { Cinema } from '../../api/types.ts';
import { browse } from '../../text/browse.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad } from '../../ui/hooks.ts';
import { readable } from '../../ui/readable.ts';
import { cinemaPage, rememberCinema } from './cinemas.ts';
import { distance } from './distance.ts';
import { contains } from './filters.ts';
import { Incomplete } from './incomplete.tsx';

/** Without a position, the device's time zone is the best guess of what is near. */
function byZoneAndName(cinemas: Cinema[]): Cinema[] {
  const zone = new Intl.DateTimeFormat().resolvedOptions().timeZone;
  const rank = ({ time_zone }: Cinema) => (time_zone === zone ? 0 : time_zone.startsWith(zone.split('/')[0]!) ? 1 : 2);
  return cinemas.sort((a, b) => rank(a) - rank(b) || a.name.localeCompare(b.name));
}

async function load(near: string | undefined) {
  let lacksRegion = false;
  const cinemas = await allPages(async cursor => {
    const page = await cinemaPage(200, cursor, near);
    lacksRegion = !!page.incomplete_regions?.length;
    return page;
  });
  return { cinemas: near ? cinemas : byZoneAndName(cinemas), near, lacksRegion };
}

/** The cinemas of all regions. A link leads to the cinema's programme, unless `addressOf` has another aim. */
export function CinemaList({ addressOf }: { addressOf?: (id: string) => string }) {
  const [text, setText] = useState('');
  const [{ near, isLooking, isUnknown }, setPosition] = useState<{ near?: string; isLooking?: true; isUnknown?: true }>(
    {},
  );
  const { data, problem, reload } = useLoad(() => load(near), [near]);
  const locate = () => {
    setPosition({ isLooking: true });
    navigator.geolocation.getCurrentPosition(
      // Two decimals are about a kilometre: enough to sort cinemas, and no exact address.
      ({ coords }) => setPosition({ near: `${coords.latitude.toFixed(2)},${coords.longitude.toFixed(2)}` }),
      () => setPosition({ isUnknown: true }),
      { timeout: 10_000, maximumAge: 600_000 },
    );
  };
  if (!data) return problem ? <Incomplete retry={reload} /> : <div class="loading" />;
  const listed = data.cinemas.filter(({ name, address }) => contains(`${name} ${address}`, text));
  return (
    <div id="cinemas">
      {data.cinemas.length > 3 && (
        <p class="actions">
          <input
            type="search"
            placeholder={browse.findCinema}
            aria-label={browse.findCinema}
            onInput={event => setText(event.currentTarget.value)}
          />
          {!near && (
            <Button busy={isLooking} onClick={locate}>
              {browse.nearMe}
            </Button>
          )}
        </p>
      )}
      {isUnknown && (
        <p class="notice" role="alert">
          {browse.noPlace}
        </p>
      )}
      {(problem || data.lacksRegion) && <Incomplete retry={reload} />}
      <ul>
        {listed.map(({ id, name, address, distance_m }) => (
          <li key={id}>
            <a href={addressOf?.(id) ?? readable('cinemas', id, name)} onClick={() => rememberCinema(id)}>
              <strong>{name}</strong>
              <p class="hint">
                {data.near && `${distance(distance_m!)} · `}
                {address}
              </p>
            </a>
          </li>
        ))}
      </ul>
      {!listed.length && <p class="empty">{text ? browse.noCinema : browse.noShows}</p>}
    </div>
  );
}
