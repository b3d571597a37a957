// The films that a company can show: the shared catalogue and its own.

import { useEffect, useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import type { Cinema, Film } from '../../api/types.ts';
import { films as text } from '../../text/films.ts';
import { staff } from '../../text/staff.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad, useSubmit } from '../../ui/hooks.ts';
import { Poster } from '../../ui/poster/index.tsx';
import { runtime } from '../../ui/runtime.ts';
import { toast } from '../../ui/toast.tsx';
import { SelectField, TextField } from '../frame/fields.tsx';
import { Note } from '../frame/note.tsx';
import { mountOffice } from '../frame/staff-page.tsx';
import { Loaded, PageHead, Table } from '../frame/table.tsx';
import { isAdmin, isManager, isPlanner, ownCompanyIds } from '../frame/workplace.ts';
import { FilmDialog } from './film-dialog.tsx';

const PAGE_SIZE = 25;
const TYPING_PAUSE_MS = 200;
const HEADS = [
  text.film,
  { text: text.year, number: true },
  { text: text.lengthHead, number: true },
  text.rating,
  text.distributor,
];

type Scope = 'all' | 'own' | 'showing';

/** What links ask for. It applies once, and not again when another cinema is chosen. */
let asked = new URLSearchParams(location.search);

function Films({ cinema }: { cinema: Cinema | undefined }) {
  const company = cinema?.company_id ?? ownCompanyIds()[0];
  const mayAdd = isAdmin() || (!!company && (cinema ? isPlanner() : isManager()));
  const headers: Record<string, string> = cinema ? { 'x-region': cinema.region } : {};
  const [link] = useState(asked);
  asked = new URLSearchParams();

  const [typed, setTyped] = useState(link.get('q') ?? '');
  const [q, setQ] = useState(typed.trim());
  useEffect(() => {
    const timer = setTimeout(() => setQ(typed.trim()), TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  }, [typed]);
  const [scope, setScope] = useState<Scope>('all');
  const page = (cursor?: string) =>
    call('get', '/v1/movies', {
      headers,
      query: {
        ...(q ? { q } : { sort: '-release_date' }),
        ...(company && { company_id: company, only_own: scope === 'own' }),
        ...(cinema && scope === 'showing' && { showing_in: cinema.id }),
        ...(cursor && { cursor }),
        limit: PAGE_SIZE,
      },
    });
  const list = useLoad(() => page(), [q, scope]);
  const more = useSubmit(async () => {
    const cursor = list.data?.next_cursor ?? undefined;
    const next = await page(cursor);
    // The search may have changed meanwhile.
    list.update(shown => (shown.next_cursor === cursor ? { ...next, items: [...shown.items, ...next.items] } : shown));
  });

  // Lists follow a change with a delay, so the page keeps what it has saved; `null` for a deleted film.
  const [changed, setChanged] = useState<Record<string, Film | null>>({});
  const remember = (id: string, film: Film | null) => setChanged(before => ({ ...before, [id]: film }));
  const withChanges = (listed: Film[]): Film[] => {
    const isListed = (id: string) => listed.some(film => film.id === id);
    const added =
      q || scope === 'showing' ? [] : Object.values(changed).flatMap(film => (film && !isListed(film.id) ? film : []));
    const newest = (film: Film) => {
      const own = changed[film.id];
      return own === null ? [] : own && own.version >= film.version ? own : film;
    };
    return [...added.reverse().filter(film => scope === 'all' || film.company_id), ...listed.flatMap(newest)];
  };

  const [open, setOpen] = useState<Film | 'new' | undefined>(mayAdd && link.has('new') ? 'new' : undefined);
  const linked = useLoad(async () => {
    const id = link.get('film');
    if (id) setOpen(await call('get', '/v1/movies/{id}', { path: { id }, headers }));
  });
  const finish = (id: string, film: Film | null) => {
    remember(id, film);
    setOpen(undefined);
    toast(film ? text.saved(film.title) : text.deleted);
  };

  const scopes: [Scope, string][] = [['all', text.all]];
  if (company) scopes.push(['own', text.own]);
  if (cinema) scopes.push(['showing', text.showing]);
  return (
    <>
      <PageHead title={staff.pages.films}>
        {mayAdd && (
          <>
            <a class="button" href="/staff/import?kind=films">
              {text.import}
            </a>
            <Button primary onClick={() => setOpen('new')}>
              {text.add}
            </Button>
          </>
        )}
      </PageHead>
      <div class="film-filter">
        <TextField label={text.search} name="q" type="search" maxLength={200} value={typed} onChange={setTyped} />
        {scopes.length > 1 && (
          <SelectField label={text.scope} name="scope" options={scopes} value={scope} onChange={setScope} />
        )}
      </div>
      <Note problem={linked.problem ?? (list.data && list.problem)} />
      <Loaded of={list}>
        {({ items, next_cursor }) => {
          const films = withChanges(items);
          if (!films.length) return <p class="blank">{q ? text.noMatch : text.none}</p>;
          return (
            <>
              <Table label={staff.pages.films} heads={HEADS}>
                {films.map(film => (
                  <FilmRow key={film.id} film={film} country={cinema?.country} onOpen={() => setOpen(film)} />
                ))}
              </Table>
              <Note problem={more.problem} />
              {next_cursor && (
                <p class="actions">
                  <Button busy={more.busy} onClick={more.run}>
                    {staff.form.more}
                  </Button>
                </p>
              )}
            </>
          );
        }}
      </Loaded>
      {open && (
        <FilmDialog
          film={open === 'new' ? undefined : open}
          cinema={cinema}
          company={company}
          onSaved={film => finish(film.id, film)}
          onDeleted={film => finish(film.id, null)}
          onPoster={film => {
            remember(film.id, film);
            setOpen(shown => (shown !== 'new' && shown?.id === film.id ? film : shown));
          }}
          onClose={() => setOpen(undefined)}
        />
      )}
    </>
  );
}

function FilmRow({ film, country, onOpen }: { film: Film; country: string | null | undefined; onOpen: () => void }) {
  const here = film.localized?.filter(entry => country && entry.country === country) ?? [];
  const localTitle = here.find(entry => entry.title)?.title;
  return (
    <tr>
      <th scope="row">
        <div class="film-name">
          <Poster film={film} />
          <div>
            <button type="button" class="link" onClick={onOpen}>
              {film.title}
            </button>{' '}
            {film.company_id && <span class="badge">{text.ownBadge}</span>}
            <p class="soft">{[localTitle, film.director].filter(Boolean).join(' · ')}</p>
          </div>
        </div>
      </th>
      <td class="number">{film.release_date?.slice(0, 4)}</td>
      <td class="number">
        {film.runtime_min ? runtime(film.runtime_min) : <span class="badge warn">{text.noLength}</span>}
      </td>
      <td>{here.find(entry => entry.age_rating)?.age_rating?.label ?? film.rating}</td>
      <td>{film.distributor}</td>
    </tr>
  );
}

mountOffice(staff.pages.films, Films);
