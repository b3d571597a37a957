import { useRef } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { Problem } from '../../api/problem.ts';
import type { Film } from '../../api/types.ts';
import { films as text } from '../../text/films.ts';
import { Button } from '../../ui/button.tsx';
import { useSubmit } from '../../ui/hooks.ts';
import { Poster } from '../../ui/poster/index.tsx';
import { Note } from '../frame/note.tsx';

/** Twice the size at which the pages display a poster. */
const SIZE = { width: 640, height: 960 };
const JPEG_QUALITY = 0.8;

/** Crops and scales an image, and returns it as JPEG in base64. This also removes metadata such as a photo's location. */
async function scaled(file: File): Promise<string> {
  const image = await createImageBitmap(file).catch(() => {
    throw new Problem(422, { code: 'invalid-request', errors: [{ field: 'image', message: text.notAnImage }] });
  });
  const canvas = Object.assign(document.createElement('canvas'), SIZE);
  const scale = Math.max(SIZE.width / image.width, SIZE.height / image.height);
  const [width, height] = [image.width * scale, image.height * scale];
  const context = canvas.getContext('2d')!;
  context.imageSmoothingQuality = 'high';
  context.drawImage(image, (SIZE.width - width) / 2, (SIZE.height - height) / 2, width, height);
  return canvas.toDataURL('image/jpeg', JPEG_QUALITY).split(',')[1]!;
}

interface Props {
  film: Film;
  /** Without a cinema, the gateway's own. */
  region: string | undefined;
  onChange: (film: Film) => void;
}

/** Uploads or removes a film's poster for all cinemas of a region. */
export function FilmPoster({ film, region, onChange }: Props) {
  const headers: Record<string, string> = region ? { 'x-region': region } : {};
  const request = { path: { id: film.id }, headers };
  const input = useRef<HTMLInputElement>(null);
  const upload = useSubmit(async () => {
    const file = input.current!.files![0];
    if (!file) return;
    // Otherwise the same file could not be chosen again after an error.
    input.current!.value = '';
    const poster = await call('put', '/v1/movies/{id}/poster', { ...request, body: { image: await scaled(file) } });
    onChange({ ...film, ...poster });
  });
  const remove = useSubmit(async () => {
    await call('delete', '/v1/movies/{id}/poster', request);
    onChange({ ...film, poster_url: null });
  });
  return (
    <div class="film-poster">
      <Poster film={film} />
      <div>
        <h3>{text.poster}</h3>
        <p class="soft">{text.posterHint}</p>
        <input ref={input} type="file" accept="image/jpeg,image/png,image/webp" hidden onChange={upload.run} />
        <p class="actions">
          <Button busy={upload.busy} onClick={() => upload.busy || input.current!.click()}>
            {text.uploadPoster}
          </Button>
          {film.poster_url && (
            <Button busy={remove.busy} onClick={remove.run}>
              {text.removePoster}
            </Button>
          )}
        </p>
        <Note problem={upload.problem ?? remove.problem} />
      </div>
    </div>
  );
}
