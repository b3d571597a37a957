// Adds or changes a film.

import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { Problem } from '../../api/problem.ts';
import type { Cinema, Film } from '../../api/types.ts';
import { films as text } from '../../text/films.ts';
import { NumberField, SelectField, TextArea, TextField } from '../frame/fields.tsx';
import { Form, ifMatch, invalid, useForm } from '../frame/form.tsx';
import { isAdmin } from '../frame/workplace.ts';
import { bodyOf, DATABASES, draftOf } from './draft.ts';
import { LocalFields } from './local-fields.tsx';

interface Props {
  /** Without an id, the values with which a new film begins. */
  film: Partial<Film>;
  cinema: Cinema | undefined;
  onSaved: (film: Film) => void;
  actions?: ComponentChildren;
}

export function FilmForm({ film, cinema, onSaved, actions }: Props) {
  const { id } = film;
  const [version, setVersion] = useState(film.version ?? 0);
  const form = useForm(draftOf(film), async draft => {
    const body = bodyOf(draft);
    const request = id
      ? call('patch', '/v1/movies/{id}', { path: { id }, body, headers: ifMatch(version) })
      : call('post', '/v1/movies', { body: { ...body, company_id: draft.company_id || null } });
    const saved = await request.catch((error: unknown) => {
      throw error instanceof Problem && error.code === 'movie-exists' ? invalid('title', text.exists) : error;
    });
    onSaved({ ...saved, poster_url: (id && film.poster_url) || null });
  });
  const reload = async () => {
    // An empty change returns the film as it is; the region's copy may still be the old one.
    const current = await call('patch', '/v1/movies/{id}', { path: { id: id! }, body: {} });
    setVersion(current.version);
    form.setAll(draftOf(current));
  };
  return (
    <Form form={form} submit={text.save} onReload={reload} actions={actions} class="film-form">
      <TextField label={text.title} required autofocus maxLength={300} {...form.field('title')} />
      <div class="film-fields">
        <NumberField label={text.length} min={1} max={1440} {...form.field('runtime_min')} />
        <TextField label={text.release} type="date" min="1890-01-01" max="2150-12-31" {...form.field('release_date')} />
        <TextField label={text.rating} maxLength={200} {...form.field('rating')} />
        <TextField label={text.genre} maxLength={200} {...form.field('genre')} />
        <TextField label={text.director} maxLength={200} {...form.field('director')} />
        <TextField label={text.distributor} maxLength={200} {...form.field('distributor')} />
      </div>
      <div class="film-fields texts">
        <TextArea label={text.synopsis} rows={3} maxLength={10_000} {...form.field('synopsis')} />
        <TextArea label={text.cast} hint={text.castHint} rows={3} {...form.field('cast')} />
      </div>
      {!id && isAdmin() && cinema && (
        <SelectField
          label={text.owner}
          options={[
            ['', text.sharedOwner],
            [cinema.company_id, text.companyOf(cinema.name)],
          ]}
          {...form.field('company_id')}
        />
      )}
      <LocalFields {...form.field('localized')} country={cinema?.country ?? ''} />
      <details open={!!film.trailer_url || !!film.external_ids}>
        <summary>{text.links}</summary>
        <TextField label={text.trailer} type="url" maxLength={500} {...form.field('trailer_url')} />
        <div class="film-fields ids">
          {(Object.keys(DATABASES) as (keyof typeof DATABASES)[]).map(name => (
            <TextField
              key={name}
              label={text.idAt(DATABASES[name])}
              maxLength={200}
              {...form.field(name)}
              name={`external_ids.${name}`}
            />
          ))}
        </div>
      </details>
    </Form>
  );
}
