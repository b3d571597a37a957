import { useEffect, useRef } from 'preact/hooks';

interface Props {
  showId: string;
  /** Loaded if it is not known. */
  movieId?: string;
}

/** The poster of a show's film. It is loaded after the page's content, and may be missing. */
export function FilmPicture({ showId, movieId }: Props) {
  const host = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const load = () =>
      import('./poster/late.tsx').then(({ fill }) => fill(host.current!, showId, movieId)).catch(() => undefined);
    const timer = setTimeout(load, 500);
    return () => clearTimeout(timer);
  }, [showId]);
  return <div ref={host} class="film-picture" />;
}
