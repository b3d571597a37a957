import { useState } from 'preact/hooks';

import { read } from '../../api/client.ts';
import { browse } from '../../text/browse.ts';
import { language } from '../../text/language.ts';
import { useLoad, useNow } from '../../ui/hooks.ts';
import { localFilm } from '../../ui/local-film.ts';
import { mount, setTitle } from '../../ui/mount.tsx';
import { ProblemPage } from '../../ui/problem.tsx';
import { DayPicker } from '../browse/day-picker.tsx';
import { byDay } from '../browse/schedule.ts';
import { Cinemas } from './cinemas.tsx';
import { FilmGrid } from './film-grid.tsx';
import { Sign } from './sign.tsx';

/** Today and tomorrow. The pages of films and cinemas list later days. */
const DAYS = 2;

async function load() {
  const [shows, cinemas] = await Promise.all([
    read('/v1/shows', { query: { limit: 200 } }),
    read('/v1/cinemas', { query: { limit: 100 } }),
  ]);
  const region = cinemas.items[0]?.region;
  const films = region ? await read('/v1/movies', { query: { showing_in: region, limit: 200 } }) : { items: [] };
  // The cinemas of a region can be in several countries; then the visitor's language decides.
  const countries = new Set(cinemas.items.map(({ country }) => country ?? undefined));
  const country = countries.size === 1 ? [...countries][0] : undefined;
  const local = films.items.map(film => localFilm(film, country, country ? undefined : language));
  return { shows: shows.items, cinemas: cinemas.items, films: local, region };
}

function Home() {
  const { data, problem, reload } = useLoad(load);
  const [chosen, choose] = useState<string>();
  const now = useNow();
  if (problem && !data) return <ProblemPage problem={problem} retry={reload} />;
  if (!data) return <div class="loading" />;

  const days = byDay(data.shows, now).slice(0, DAYS);
  const day = days.find(({ day }) => day === chosen) ?? days[0];
  return (
    <>
      <Sign shows={days[0]?.shows ?? []} />
      <section>
        <header class="section-head">
          <h2>{browse.nowShowing}</h2>
          {day && <DayPicker days={days} chosen={day.day} onChoose={choose} />}
        </header>
        <FilmGrid films={data.films} shows={day?.shows ?? []} region={data.region} />
      </section>
      <Cinemas cinemas={data.cinemas} />
    </>
  );
}

setTitle(browse.homeTitle);
mount(Home);
