import { read } from '../../api/client.ts';
import { browse } from '../../text/browse.ts';
import { language } from '../../text/language.ts';
import { useLoad } from '../../ui/hooks.ts';
import { localFilm } from '../../ui/local-film.ts';
import { idInAddress, mount, setTitle } from '../../ui/mount.tsx';
import { Poster } from '../../ui/poster/index.tsx';
import { paletteOf } from '../../ui/poster/palette.ts';
import { ProblemPage } from '../../ui/problem.tsx';
import { dotted } from '../../ui/show-facts.tsx';
import { filmFacts } from '../browse/film-facts.tsx';
import { Programme } from '../browse/programme.tsx';

async function load() {
  const id = idInAddress();
  const [stored, shows] = await Promise.all([
    read('/v1/movies/{id}', { path: { id } }),
    read('/v1/shows', { query: { movie_id: id, limit: 200 } }),
  ]);
  const common = <T,>(values: T[]) => (new Set(values).size === 1 ? values[0] : undefined);
  const local = localFilm(stored, common(shows.items.map(show => show.country)) ?? undefined, language);
  // Tickets have the title and the rating of their show, so the page has them too where all shows agree.
  const film = {
    ...local,
    title: (stored.localized && common(shows.items.map(show => show.title))) ?? local.title,
    rating: common(shows.items.map(show => show.age_rating?.label)) ?? local.rating,
  };
  setTitle(film.title);
  return { film, shows: shows.items };
}

function FilmPage() {
  const { data, problem, reload } = useLoad(load);
  if (problem && !data) return <ProblemPage problem={problem} retry={reload} />;
  if (!data) return <div class="loading" />;
  const { film, shows } = data;
  return (
    <article class="film" style={{ '--film': paletteOf(film.id).deep }}>
      <Poster film={film} />
      <header>
        <h1>{film.title}</h1>
        <p class="lead">{filmFacts(film)}</p>
        {film.synopsis && <p class="synopsis">{film.synopsis}</p>}
        {film.trailer_url && (
          <p>
            <a class="button" href={film.trailer_url} target="_blank" rel="noopener noreferrer nofollow">
              {browse.trailer}
            </a>
          </p>
        )}
        <dl>
          {film.director && (
            <>
              <dt>{browse.director}</dt>
              <dd>{film.director}</dd>
            </>
          )}
          {film.cast.length > 0 && (
            <>
              <dt>{browse.cast}</dt>
              <dd>{film.cast.join(', ')}</dd>
            </>
          )}
        </dl>
      </header>
      <section aria-label={browse.shows}>
        <Programme
          shows={shows}
          by="cinema_id"
          heading={show => (
            <>
              <h2>
                <a href={`/cinemas/${show.cinema_id}`}>{show.cinema_name}</a>
              </h2>
              <p class="soft">{dotted([show.title !== film.title && show.title, show.age_rating?.label])}</p>
            </>
          )}
        />
      </section>
    </article>
  );
}

mount(FilmPage);
