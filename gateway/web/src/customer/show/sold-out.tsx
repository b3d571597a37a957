import { soldOut as text } from '../../text/sold-out.ts';

interface Props {
  showId: string;
  free: number;
  wanted: number;
}

/** For a party that is larger than the number of free seats. */
export const SoldOut = ({ showId, free, wanted }: Props) => (
  <p class="notice" role="status">
    {free ? text.tooFew(free) : text.none} <a href={`/waiting/${showId}?seats=${wanted}`}>{text.wait}</a>
  </p>
);
