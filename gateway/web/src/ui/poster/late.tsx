// Draws a poster into an element of a page that works without it.

import { render } from 'preact';

import { read } from '../../api/client.ts';
import { Poster } from './index.tsx';

export async function fill(host: HTMLElement, showId: string, movieId?: string): Promise<void> {
  const readShow = () => read('/v1/shows/{id}', { path: { id: showId } });
  const id = movieId ?? (await readShow()).movie_id;
  // A show keeps the title of a film that was deleted from the catalogue.
  const film = await read('/v1/movies/{id}', { path: { id } }).catch(async () => ({
    id,
    title: (await readShow()).title,
  }));
  render(<Poster film={film} />, host);
}
