import { read } from '../../api/client.ts';
import { browse } from '../../text/browse.ts';
import { hallAttributes } from '../../ui/hall-attributes.ts';
import { useLoad } from '../../ui/hooks.ts';
import { idInAddress, mount, setTitle } from '../../ui/mount.tsx';
import { Poster } from '../../ui/poster/index.tsx';
import { ProblemPage } from '../../ui/problem.tsx';
import { setPageCurrency } from '../../ui/time.ts';
import { filmFacts } from '../browse/film-facts.tsx';
import { Programme } from '../browse/programme.tsx';
import { useShop } from '../shop/use-shop.ts';

async function load() {
  const id = idInAddress();
  const [cinema, shows, films] = await Promise.all([
    read('/v1/cinemas/{id}', { path: { id } }),
    read('/v1/shows', { query: { cinema_id: id, limit: 200 } }),
    read('/v1/movies', { query: { showing_in: id, limit: 200 } }),
  ]);
  setTitle(cinema.name);
  return { cinema, shows: shows.items, films: new Map(films.items.map(film => [film.id, film])) };
}

function CinemaPage() {
  const { data, problem, reload } = useLoad(load);
  useShop(data?.cinema.id, data?.cinema.company_id);
  if (problem && !data) return <ProblemPage problem={problem} retry={reload} />;
  if (!data) return <div class="loading" />;
  const { cinema, shows, films } = data;
  setPageCurrency(cinema.currency, cinema.country);
  const halls = cinema.halls.filter(hall => !hall.retired);
  const place = `https://www.openstreetmap.org/?mlat=${cinema.latitude}&mlon=${cinema.longitude}#map=17/${cinema.latitude}/${cinema.longitude}`;
  return (
    <article class="cinema">
      <header>
        <h1>{cinema.name}</h1>
        <p class="lead">
          <a href={place} rel="noreferrer">
            {cinema.address}
          </a>
        </p>
        <p class="soft">
          {browse.halls(
            halls.length,
            halls.reduce((sum, hall) => sum + hall.capacity, 0),
          )}
        </p>
        <ul class="soft">
          {halls
            .filter(hall => hall.attributes.length)
            .map(({ id, name, attributes }) => (
              <li key={id}>
                {name}: {hallAttributes(attributes)}
              </li>
            ))}
        </ul>
      </header>
      <Programme
        shows={shows}
        by="movie_id"
        heading={show => (
          <a class="film-head" href={`/films/${show.movie_id}`}>
            <Poster film={films.get(show.movie_id) ?? { id: show.movie_id, title: show.title }} />
            <h2>{show.title}</h2>
            <p class="soft">
              {filmFacts({
                runtime_min: show.runtime_min,
                ...films.get(show.movie_id),
                ...(show.age_rating && { rating: show.age_rating.label }),
              })}
            </p>
          </a>
        )}
      />
    </article>
  );
}

mount(CinemaPage);
