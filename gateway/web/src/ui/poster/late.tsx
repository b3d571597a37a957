// Draws a poster into an element of a page that works without it.

import { render } from 'preact';

import { read } from '../../api/client.ts';
import type { Show } from '../../api/types.ts';
import { Poster } from './index.tsx';

export async function fill(host: HTMLElement, showId: string, show?: Show): Promise<void> {
  const { movie_id: id, title, region } = show ?? (await read('/v1/shows/{id}', { path: { id: showId } }));
  // Each region has its own posters. A show keeps the title of a film that was deleted from the catalogue.
  const film = await read('/v1/movies/{id}', { path: { id }, headers: { 'x-region': region } }).catch(() => ({
    id,
    title,
  }));
  render(<Poster film={film} />, host);
}
