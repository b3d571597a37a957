// Turns a plan into the request that publishes it, and reads the response. Pure functions.

import type { Show } from '../../api/types.ts';
import { changesOf, type Facts, type Schemas } from './facts.ts';
import type { Edit, Plan } from './plan.ts';

export type Outcome = Schemas['PublicationOutcome'];
export type Conflict = Schemas['PublicationConflict'];
export type List = Conflict['list'];

export const LISTS: List[] = ['create', 'change', 'cancel'];
/** The API's limit for each list. */
export const MOST_ENTRIES = 500;

export interface Publication {
  body: Schemas['Publication'];
  /** The plan's id of each entry. */
  ids: Record<List, string[]>;
}

const newShow = ({ film, ...facts }: Facts): Schemas['NewShow'] => ({
  ...facts,
  movie_id: film.id,
  // Null would ask for the cinema's default.
  audio_language: facts.audio_language ?? '',
  subtitle_language: facts.subtitle_language ?? '',
});

/** Only what differs, so that corrections that arrived meanwhile stay. */
function showChange(id: string, { facts, was }: Edit): Schemas['ShowChange'] {
  const { film, hall_id, free_seating, prices, ...rest } = changesOf(was!.facts, facts);
  const moves = hall_id !== undefined || free_seating !== undefined;
  return {
    id,
    ...(moves && { hall_id: facts.hall_id, free_seating: facts.free_seating }),
    set: {
      ...rest,
      // Another hall would bring its own cleaning time, and another film its own length.
      ...(moves && { cleaning_min: facts.cleaning_min }),
      ...(film && { movie_id: film.id, runtime_min: facts.runtime_min }),
      ...(prices !== undefined && (prices ? { prices } : { prices_from_card: true })),
      if_revision: was!.revision,
    },
  };
}

const listOf = ({ was, cancel }: Edit): List => (cancel !== undefined ? 'cancel' : was ? 'change' : 'create');

export function publicationOf(plan: Plan): Publication {
  const ids: Publication['ids'] = { create: [], change: [], cancel: [] };
  const start = (id: string) => Date.parse(plan[id]!.facts.starts_at);
  for (const id of Object.keys(plan).sort((a, b) => start(a) - start(b))) ids[listOf(plan[id]!)].push(id);
  const body = {
    create: ids.create.map(id => newShow(plan[id]!.facts)),
    change: ids.change.map(id => showChange(id, plan[id]!)),
    cancel: ids.cancel.map(id => ({ id, if_revision: plan[id]!.was!.revision, reason: plan[id]!.cancel! })),
  };
  return { body, ids };
}

/** The plan's ids of the entries that are published. */
export const doneOf = ({ ids }: Publication, { created, changed, canceled }: Outcome): string[] => [
  ...ids.create.filter((_, index) => created[index]),
  ...changed,
  ...canceled,
];

/** Whether a list of the shows from `from` to `to` has what was published. Lists follow changes with a delay. */
export function isListed(plan: Plan, outcome: Outcome, shows: Show[], { from, to }: { from: string; to: string }) {
  const publication = publicationOf(plan);
  const listed = new Map(shows.map(show => [show.id, show]));
  return doneOf(publication, outcome).every(id => {
    const { facts, was } = plan[id]!;
    const show = listed.get(was ? id : outcome.created[publication.ids.create.indexOf(id)]!);
    return show ? !was || show.revision > was.revision : facts.starts_at < from || facts.starts_at >= to;
  });
}

/** How many sold tickets get another time or hall, and how many are refunded. */
export function ticketsOf(plan: Plan, shows: Show[]): { notified: number; refunded: number } {
  const sum = (counts: (edit: Edit) => boolean) =>
    Object.entries(plan)
      .filter(([, edit]) => edit.was && counts(edit))
      .reduce((sum, [id, { was }]) => sum + (shows.find(show => show.id === id)?.availability.sold ?? was!.sold), 0);
  return {
    notified: sum(({ facts, was }) => facts.starts_at !== was!.facts.starts_at || facts.hall_id !== was!.facts.hall_id),
    refunded: sum(({ cancel }) => cancel !== undefined),
  };
}
