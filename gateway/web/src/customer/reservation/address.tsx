import type { Reservation } from '../../api/types.ts';
import { useLoad } from '../../ui/hooks.ts';

/** Keeps room for the customer's address, so that its late arrival does not move the button that pays. */
export function Address({ reservation }: { reservation: Reservation }) {
  const { data: loaded } = useLoad(() => import('../address/address.tsx').catch(() => undefined));
  return <div class="recipient">{loaded && <loaded.Address reservation={reservation} />}</div>;
}
