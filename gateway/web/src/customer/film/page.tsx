import { read } from '../../api/client.ts';
import type { CinemaDetails, Show } from '../../api/types.ts';
import { browse } from '../../text/browse.ts';
import { language } from '../../text/language.ts';
import { useLoad } from '../../ui/hooks.ts';
import { localFilm } from '../../ui/local-film.ts';
import { idInAddress, mount, setTitle } from '../../ui/mount.tsx';
import { Poster } from '../../ui/poster/index.tsx';
import { paletteOf } from '../../ui/poster/palette.ts';
import { ProblemPage } from '../../ui/problem.tsx';
import { readable } from '../../ui/readable.ts';
import { shop } from '../../ui/shop.ts';
import { dotted } from '../../ui/show-facts.tsx';
import { addressWith, useChoice } from '../browse/address.ts';
import { loneCinema, rememberedCinema } from '../browse/cinemas.ts';
import { FilmFacts } from '../browse/film-facts.tsx';
import { usePlace } from '../browse/place.tsx';
import { Programme } from '../browse/programme.tsx';
import { useShows } from '../browse/use-shows.ts';

const id = idInAddress();

/** The cinema of the address, else the remembered one. Null stands for all cinemas. */
async function chosenCinema(): Promise<CinemaDetails | null> {
  const query = new URLSearchParams(location.search);
  const id = !query.has('all') && (query.get('cinema') ?? rememberedCinema());
  const cinema = id ? await read('/v1/cinemas/{id}', { path: { id } }).catch(() => null) : null;
  return shop.only && shop.only !== cinema?.company_id ? null : cinema;
}

function FilmPage() {
  const { data: cinema } = useLoad(chosenCinema);
  return cinema === undefined ? <div class="loading" /> : <FilmAt cinema={cinema} />;
}

function FilmAt({ cinema }: { cinema: CinemaDetails | null }) {
  const where = cinema ? { cinema_id: cinema.id } : { company_id: shop.only, all_regions: true };
  const listing = useShows({ movie_id: id, ...where });
  const common = <T,>(valueOf: (show: Show) => T) => {
    const [value, ...others] = new Set(listing.shows?.map(valueOf));
    return others.length ? undefined : value;
  };
  // Each region has its own posters.
  const region = cinema?.region ?? common(show => show.region);
  const {
    data: stored,
    problem,
    reload,
  } = useLoad(
    () => read('/v1/movies/{id}', { path: { id }, ...(region && { headers: { 'x-region': region } }) }),
    [region],
  );
  usePlace(cinema?.name ?? browse.allCinemas, other => addressWith({ cinema: other, all: '' }));
  if (problem && !stored) return <ProblemPage problem={problem} retry={reload} />;
  if (!stored || (listing.isLoading && !listing.shows)) return <div class="loading" />;

  const local = localFilm(stored, common(show => show.country) ?? undefined, language);
  // Tickets have the title and the rating of their show, so the page has them too where all shows agree.
  const film = {
    ...local,
    title: (stored.localized && common(show => show.title)) ?? local.title,
    rating: common(show => show.age_rating?.label) ?? local.rating,
  };
  setTitle(film.title);
  return (
    <article class="film" style={{ '--film': paletteOf(film.id).deep }}>
      <Poster film={film} />
      <header>
        <h1>{film.title}</h1>
        <FilmFacts film={film} />
        {film.trailer_url && (
          <a class="button" href={film.trailer_url} target="_blank" rel="noopener noreferrer nofollow">
            {browse.trailer}
          </a>
        )}
      </header>
      <section aria-label={browse.shows}>
        <Programme
          listing={listing}
          known={{ halls: new Map(cinema?.halls.map(hall => [hall.id, hall.attributes])) }}
          by="cinema_id"
          heading={({ cinema_id, cinema_name, title, age_rating }) => (
            <a href={readable('cinemas', cinema_id, cinema_name)}>
              <h2>{cinema_name}</h2>
              <p class="soft">
                {dotted([title !== film.title && title, age_rating?.label !== film.rating && age_rating?.label])}
              </p>
            </a>
          )}
        />
        {cinema && <Elsewhere />}
      </section>
      <div class="story">
        {film.synopsis && <p>{film.synopsis}</p>}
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
      </div>
    </article>
  );
}

function Elsewhere() {
  // The link keeps the day and the filters.
  useChoice();
  const { data: hasOthers } = useLoad(async () => !(await loneCinema()));
  return hasOthers ? (
    <p class="actions">
      <a class="button" href={addressWith({ cinema: '', all: '1' })}>
        {browse.elsewhere}
      </a>
    </p>
  ) : null;
}

mount(FilmPage);
