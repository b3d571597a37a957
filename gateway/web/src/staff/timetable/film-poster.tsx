import { useRef } from 'preact/hooks';

import { call, read } from '../../api/client.ts';
import { Problem } from '../../api/problem.ts';
import { timetable as text } from '../../text/timetable.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad, useSubmit } from '../../ui/hooks.ts';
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

/** Uploads or removes a film's poster for all cinemas of a region. */
export function FilmPoster({ id, region }: { id: string; region: string }) {
  const request = { path: { id }, headers: { 'x-region': region } };
  const { data: film, problem, update } = useLoad(() => read('/v1/movies/{id}', request));
  const input = useRef<HTMLInputElement>(null);
  const upload = useSubmit(async () => {
    const file = input.current!.files![0];
    if (!file) return;
    // Otherwise the same file could not be chosen again after an error.
    input.current!.value = '';
    const poster = await call('put', '/v1/movies/{id}/poster', { ...request, body: { image: await scaled(file) } });
    update(film => ({ ...film, ...poster }));
  });
  const remove = useSubmit(async () => {
    await call('delete', '/v1/movies/{id}/poster', request);
    update(film => ({ ...film, poster_url: null }));
  });
  return (
    <details class="part">
      <summary>{text.poster}</summary>
      {film && (
        <div class="film-poster">
          <Poster film={film} />
          <div>
            <p>{text.posterHint}</p>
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
          </div>
        </div>
      )}
      <Note problem={problem ?? upload.problem ?? remove.problem} />
    </details>
  );
}
