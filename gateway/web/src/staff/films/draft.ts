// A film as its form holds it, and the request that saves it.

import type { Film } from '../../api/types.ts';

export interface LocalDraft {
  /** Stays with the entry when an earlier one is removed. */
  key: number;
  country: string;
  language: string;
  title: string;
  synopsis: string;
  label: string;
  min_age: number | undefined;
  accompanied_from: number | undefined;
}

export const DATABASES = { imdb: 'IMDb', tmdb: 'TMDB', eidr: 'EIDR', comscore: 'Comscore' } as const;

export function draftOf(film: Partial<Film>) {
  const local = (film.localized ?? []).map((entry, key): LocalDraft => ({
    key,
    country: entry.country ?? '',
    language: entry.language ?? '',
    title: entry.title ?? '',
    synopsis: entry.synopsis ?? '',
    label: entry.age_rating?.label ?? '',
    min_age: entry.age_rating?.min_age ?? undefined,
    accompanied_from: entry.age_rating?.accompanied_from ?? undefined,
  }));
  return {
    company_id: film.company_id ?? '',
    title: film.title ?? '',
    runtime_min: film.runtime_min ?? undefined,
    release_date: film.release_date ?? '',
    rating: film.rating ?? '',
    genre: film.genre ?? '',
    director: film.director ?? '',
    distributor: film.distributor ?? '',
    cast: (film.cast ?? []).join('\n'),
    synopsis: film.synopsis ?? '',
    trailer_url: film.trailer_url ?? '',
    imdb: film.external_ids?.imdb ?? '',
    tmdb: film.external_ids?.tmdb ?? '',
    eidr: film.external_ids?.eidr ?? '',
    comscore: film.external_ids?.comscore ?? '',
    localized: local,
  };
}

export type Draft = ReturnType<typeof draftOf>;

export const newLocal = (others: LocalDraft[], country: string): LocalDraft => ({
  key: Math.max(-1, ...others.map(({ key }) => key)) + 1,
  country: others.some(other => other.country === country) ? '' : country,
  language: '',
  title: '',
  synopsis: '',
  label: '',
  min_age: undefined,
  accompanied_from: undefined,
});

const known = (text: string) => text.trim() || null;

function ageRating({ label, min_age, accompanied_from }: LocalDraft) {
  if (!label.trim() && min_age === undefined && accompanied_from === undefined) return null;
  return {
    label: label.trim() || `${min_age ?? 0}+`,
    min_age: min_age ?? null,
    accompanied_from: accompanied_from ?? null,
  };
}

/** Has every field but the owner, so it also removes what the form has cleared. */
export const bodyOf = (draft: Draft) => ({
  title: draft.title,
  runtime_min: draft.runtime_min ?? null,
  release_date: known(draft.release_date),
  rating: known(draft.rating),
  genre: known(draft.genre),
  director: known(draft.director),
  distributor: known(draft.distributor),
  cast: draft.cast.split('\n').flatMap(name => known(name) ?? []),
  synopsis: known(draft.synopsis),
  trailer_url: known(draft.trailer_url),
  external_ids: {
    imdb: known(draft.imdb),
    tmdb: known(draft.tmdb),
    eidr: known(draft.eidr),
    comscore: known(draft.comscore),
  },
  localized: draft.localized.map(entry => ({
    country: known(entry.country),
    language: known(entry.language),
    title: known(entry.title),
    synopsis: known(entry.synopsis),
    age_rating: ageRating(entry),
  })),
});
