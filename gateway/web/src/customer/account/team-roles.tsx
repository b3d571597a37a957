import { read } from '../../api/client.ts';
import type { components } from '../../api/schema.d.ts';
import { roleName, roles as text } from '../../text/roles.ts';
import { useLoad } from '../../ui/hooks.ts';

type Role = components['schemas']['TeamRole'];

function Item({ role, cinema_id: id }: Role) {
  const cinema = useLoad(async () => (id ? read('/v1/cinemas/{id}', { path: { id } }) : undefined), [id]).data;
  return <li>{text.at(roleName(role), id ? (cinema?.name ?? text.oneCinema) : text.allCinemas)}</li>;
}

/** Somebody's roles in one team, with the names of their cinemas. */
export const TeamRoles = ({ roles }: { roles: Role[] }) => (
  <ul>
    {roles.map(role => (
      <Item key={JSON.stringify(role)} {...role} />
    ))}
  </ul>
);
