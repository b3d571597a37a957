import { useEffect, useRef } from 'preact/hooks';

import type { Show } from '../api/types.ts';

interface Props {
  showId: string;
  /** Loaded if it is not known. */
  show?: Show;
}

/** The poster of a show's film. It is loaded after the page's content, and may be missing. */
export function FilmPicture({ showId, show }: Props) {
  const host = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const load = () =>
      import('./poster/late.tsx').then(({ fill }) => fill(host.current!, showId, show)).catch(() => undefined);
    const timer = setTimeout(load, 500);
    return () => clearTimeout(timer);
  }, [showId]);
  return <div ref={host} class="film-picture" />;
}
