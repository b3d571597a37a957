// The calls of a move.

import { call } from '../../api/client.ts';
import type { Show } from '../../api/types.ts';

export type Proposal = Awaited<ReturnType<typeof propose>>;

export interface Destination {
  hall_id: string;
  free_seating?: boolean;
}

export const propose = ({ id }: Show, body: Destination) =>
  call('post', '/v1/shows/{id}/change-hall', { path: { id }, query: { dry_run: true }, body });

/** `cancel`: the bookings that may be canceled if they do not fit. A repeated move changes nothing. */
export const move = ({ id, revision }: Show, to: Destination, cancel: string[] = []) =>
  call('post', '/v1/shows/{id}/change-hall', { path: { id }, body: { ...to, cancel, if_revision: revision } });
