import { read } from '../../api/client.ts';
import type { CinemaDetails } from '../../api/types.ts';
import { browse } from '../../text/browse.ts';
import { hallAttributes } from '../../ui/hall-attributes.ts';
import { useLoad } from '../../ui/hooks.ts';

export function About({ cinema }: { cinema: CinemaDetails }) {
  const { latitude, longitude } = cinema;
  const { data: offer } = useLoad(() => read('/v1/cinemas/{id}/gift-card-offer', { path: { id: cinema.id } }));
  const halls = cinema.halls.filter(hall => !hall.retired);
  const seats = halls.reduce((sum, hall) => sum + hall.capacity, 0);
  const map = `https://www.openstreetmap.org/?mlat=${latitude}&mlon=${longitude}#map=17/${latitude}/${longitude}`;
  return (
    <section class="about">
      <h2>{cinema.name}</h2>
      <p>
        <a href={map} rel="noreferrer">
          {cinema.address}
        </a>
      </p>
      <ul class="hint">
        <li>{browse.halls(halls.length, seats)}</li>
        {halls
          .filter(hall => hall.attributes.length)
          .map(({ id, name, attributes }) => (
            <li key={id}>
              {name}: {hallAttributes(attributes)}
            </li>
          ))}
      </ul>
      {offer?.available && (
        <p class="actions">
          <a class="button" href={`/gift-cards/${cinema.id}`}>
            {browse.giftCards}
          </a>
        </p>
      )}
    </section>
  );
}
