// All that a cinema shows: its own page, and the home page of those who have chosen it.

import type { ComponentType } from 'preact';

import { read } from '../../api/client.ts';
import { allPages } from '../../api/pages.ts';
import { Problem } from '../../api/problem.ts';
import type { Show } from '../../api/types.ts';
import { browse } from '../../text/browse.ts';
import { useLoad } from '../../ui/hooks.ts';
import { setTitle } from '../../ui/mount.tsx';
import { Poster } from '../../ui/poster/index.tsx';
import { ProblemPage } from '../../ui/problem.tsx';
import { readable } from '../../ui/readable.ts';
import { shop } from '../../ui/shop.ts';
import { format, setPageCurrency } from '../../ui/time.ts';
import { useChoice } from '../browse/address.ts';
import { rememberCinema } from '../browse/cinemas.ts';
import { FilmFacts } from '../browse/film-facts.tsx';
import { usePlace } from '../browse/place.tsx';
import { Programme } from '../browse/programme.tsx';
import { type Day, groupShows, isComingSoon } from '../browse/schedule.ts';
import { useShows } from '../browse/use-shows.ts';
import { About } from './about.tsx';
import { Shelf } from './shelf.tsx';
import { Sign } from './sign.tsx';
import { useSearch } from './use-search.ts';

export const filmsIn = (showing_in: string) =>
  allPages(cursor => read('/v1/movies', { query: { showing_in, limit: 200, cursor } }));

async function load(id: string) {
  // Shows have all that a sale needs, so the page works without their films.
  const [cinema, films] = await Promise.all([read('/v1/cinemas/{id}', { path: { id } }), filmsIn(id).catch(() => [])]);
  if (shop.only && shop.only !== cinema.company_id) throw new Problem(404, { code: 'not-found' });
  rememberCinema(id);
  setTitle(cinema.name);
  setPageCurrency(cinema.currency, cinema.country);
  return {
    cinema,
    films: new Map(films.map(film => [film.id, film])),
    halls: new Map(cinema.halls.map(hall => [hall.id, hall.attributes])),
  };
}

/** `Instead` takes the place of a cinema that cannot be loaded. */
export function Front({ id, Instead }: { id: string; Instead?: ComponentType }) {
  const { data, problem, reload } = useLoad(() => load(id));
  const listing = useShows({ cinema_id: id });
  const { shows = [] } = listing;
  const found = useSearch(useChoice().q, shows, id);
  usePlace(data?.cinema.name);
  if (problem) return Instead ? <Instead /> : <ProblemPage problem={problem} retry={reload} />;
  if (!data || (listing.isLoading && !listing.shows)) return <div class="loading" />;

  const filmOf = ({ movie_id, title, runtime_min, age_rating }: Show) => ({
    ...data.films.get(movie_id),
    ...(age_rating && { rating: age_rating.label }),
    id: movie_id,
    title,
    runtime_min,
  });
  const addressOf = (show: Show) =>
    `${readable('films', show.movie_id, show.title)}?cinema=${id}&day=${show.business_date}`;
  const heading = (show: Show) => (
    <a href={addressOf(show)}>
      <Poster film={filmOf(show)} />
      <h2>{show.title}</h2>
      <FilmFacts film={{ ...filmOf(show), release_date: null }} />
    </a>
  );
  const shelves = (days: Day[], chosen: Day) => {
    const others = groupShows(
      days.flatMap(day => day.shows),
      'movie_id',
    )
      .map(([next]) => next!)
      .filter(next => !chosen.shows.some(show => show.movie_id === next.movie_id))
      .map(next => ({
        film: filmOf(next),
        address: addressOf(next),
        line: format(new Date(next.business_date), { weekday: 'short', day: 'numeric', month: 'short' }),
        isSoon: isComingSoon(next, chosen.today, filmOf(next).release_date),
      }));
    return (
      <>
        <Shelf title={browse.otherDays} items={others.filter(({ isSoon }) => !isSoon)} />
        <Shelf title={browse.comingSoon} items={others.filter(({ isSoon }) => isSoon)} />
      </>
    );
  };
  return (
    <article class="cinema">
      <h1 class="hidden">{data.cinema.name}</h1>
      <Sign shows={shows} where="hall_name" />
      <Programme listing={listing} known={data} found={found} by="movie_id" heading={heading} more={shelves} />
      <About cinema={data.cinema} />
    </article>
  );
}
