import type { Film } from '../../api/types.ts';
import { Poster } from '../../ui/poster/index.tsx';

interface Props {
  title: string;
  items: { film: Pick<Film, 'id' | 'title'>; address: string; line: string }[];
}

/** Posters that lead to their films. */
export const Shelf = ({ title, items }: Props) =>
  items.length ? (
    <section class="shelf" aria-label={title}>
      <h2>{title}</h2>
      <ul>
        {items.map(({ film, address, line }) => (
          <li key={film.id}>
            <a href={address}>
              <Poster film={film} />
              <h3>{film.title}</h3>
              <p class="soft">{line}</p>
            </a>
          </li>
        ))}
      </ul>
    </section>
  ) : null;
