// Names the other cinemas that a change of a company's film affects.

import { call } from '../../api/client.ts';
import { allPages } from '../../api/pages.ts';
import type { Cinema } from '../../api/types.ts';
import { films as text } from '../../text/films.ts';
import { useLoad } from '../../ui/hooks.ts';

interface Props {
  film: string;
  company: string;
  here: Cinema | undefined;
}

async function load({ film: movie_id, company: company_id, here }: Props) {
  // Only a search by distance covers all regions.
  const near = `${here?.latitude ?? 0},${here?.longitude ?? 0}`;
  const cinemas = await allPages(cursor =>
    call('get', '/v1/cinemas', { query: { company_id, near, limit: 200, cursor } }),
  );
  const others = cinemas.filter(({ id }) => id !== here?.id);
  const showsIn = (region: string) =>
    allPages(cursor =>
      call('get', '/v1/shows', { query: { movie_id, limit: 200, cursor }, headers: { 'x-region': region } }),
    );
  const shows = await Promise.all([...new Set(others.map(({ region }) => region))].map(showsIn));
  const showing = new Set(shows.flat().map(show => show.cinema_id));
  const names = (isShown: boolean) => others.filter(({ id }) => showing.has(id) === isShown).map(({ name }) => name);
  return { shown: names(true), rest: names(false) };
}

/** Of the cinemas that have no published show of the film. */
const MAX_NAMES = 10;

export function OtherCinemas(props: Props) {
  const { data, problem } = useLoad(() => load(props), [props.film]);
  const { shown = [], rest = [] } = data ?? {};
  if (!problem && !shown.length && !rest.length) return null;
  const nearest =
    rest.slice(0, MAX_NAMES).join(', ') + (rest.length > MAX_NAMES ? ` (+${rest.length - MAX_NAMES})` : '');
  return (
    <p class="notice" role="note">
      <span>
        {text.ofCompany} {shown.length > 0 && <b>{text.alsoShownAt(shown.join(', '))}</b>}{' '}
        {nearest && text.alsoAvailableAt(nearest)}
      </span>
    </p>
  );
}
