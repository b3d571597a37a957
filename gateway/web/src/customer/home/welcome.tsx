// The home page of a visitor who has not chosen among several cinemas.

import { read } from '../../api/client.ts';
import { browse } from '../../text/browse.ts';
import { language } from '../../text/language.ts';
import { useLoad } from '../../ui/hooks.ts';
import { localFilm } from '../../ui/local-film.ts';
import { readable } from '../../ui/readable.ts';
import { shop } from '../../ui/shop.ts';
import { CinemaList } from '../browse/cinema-list.tsx';
import { filmsIn } from '../cinema/front.tsx';
import { Shelf } from '../cinema/shelf.tsx';
import { Sign } from '../cinema/sign.tsx';

/** Enough to fill the sign. */
const NEXT_SHOWS = 12;

export function Welcome() {
  const query = { limit: NEXT_SHOWS, ...(shop.only && { company_id: shop.only, all_regions: true }) };
  const { data: next, problem } = useLoad(() => read('/v1/shows', { query }));
  // A region's films include those of other companies.
  const region = !shop.only && next?.items[0]?.region;
  const { data: films = [] } = useLoad(async () => (region ? filmsIn(region) : []), [region]);
  if (!next && !problem) return <div class="loading" />;
  const items = films
    .map(film => localFilm(film, undefined, language))
    .map(film => ({ film, address: readable('films', film.id, film.title), line: film.genre ?? '' }));
  return (
    <>
      <Sign shows={next?.items ?? []} where="cinema_name" />
      <h1>{browse.chooseCinema}</h1>
      <CinemaList />
      <Shelf title={browse.nowShowing} items={items} />
    </>
  );
}
