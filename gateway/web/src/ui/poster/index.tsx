// A film's poster: the title, the year and a motif that suits the genre. An uploaded image covers them once it has loaded.

import type { Film } from '../../api/types.ts';
import { motifOf } from './motifs.tsx';
import { chance, hash, paletteOf } from './palette.ts';
import { titleLines } from './title.ts';

type Known = Pick<Film, 'id' | 'title'> & Partial<Film>;

export function Poster({ film }: { film: Known }) {
  const colours = paletteOf(film.id);
  const number = hash(film.id);
  const { lines, size } = titleLines(film.title, 264);
  const bottom = 424 - (lines.length - 1) * size;
  // Hidden from screen readers, because the title is always next to it.
  return (
    <svg class="poster" viewBox="0 0 300 450" aria-hidden="true">
      <rect width="300" height="450" fill={colours.ground} />
      {motifOf(film.genre, Math.floor(number / 64))(colours, chance(number))}
      <path d={`M0 ${bottom - size - 24}H300V450H0z`} fill={colours.ground} />
      {film.release_date && (
        <text x="18" y={bottom - size - 2} font-size="13" font-weight="600" letter-spacing="2" fill={colours.paper}>
          {film.release_date.slice(0, 4)}
        </text>
      )}
      {lines.map((line, i) => (
        <text
          x="17"
          y={bottom + i * size}
          font-size={size}
          font-weight="800"
          letter-spacing="-.02em"
          fill={colours.paper}
        >
          {line}
        </text>
      ))}
      {film.poster_url && (
        <image
          href={film.poster_url}
          width="300"
          height="450"
          preserveAspectRatio="xMidYMid slice"
          onError={event => (event.currentTarget.style.display = 'none')}
          key={film.poster_url}
        />
      )}
    </svg>
  );
}
