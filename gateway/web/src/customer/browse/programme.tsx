import type { ComponentChildren } from 'preact';

import type { Show } from '../../api/types.ts';
import { browse } from '../../text/browse.ts';
import { placeOf } from '../../ui/country.ts';
import { useNow } from '../../ui/hooks.ts';
import { longDate } from '../../ui/time.ts';
import { linkTo, useChoice } from './address.ts';
import { DayStrip } from './day-strip.tsx';
import { FilterBar } from './filter-bar.tsx';
import { FILTERS, type Known, matches } from './filters.ts';
import { Incomplete } from './incomplete.tsx';
import { byDay, type Day, groupShows, stripOf } from './schedule.ts';
import { ShowTimes } from './show-times.tsx';
import type { Listing } from './use-shows.ts';

const NARROWING = [...FILTERS, 'q'] as const;

interface Props {
  listing: Listing;
  known: Known;
  /** The films that a search has found. */
  found?: Set<string>;
  by: 'movie_id' | 'cinema_id';
  /** Rendered beside a group's times, from the group's first show. */
  heading: (show: Show) => ComponentChildren;
  /** Rendered below the chosen day, from the shows that pass the filters. */
  more?: (days: Day[], chosen: Day) => ComponentChildren;
}

/** Days, filters, and the shows of the chosen day, grouped by film or by cinema. */
export function Programme({ listing, known, found, by, heading, more }: Props) {
  const choice = useChoice();
  const all = byDay(listing.shows ?? [], useNow());
  const warning = (listing.problem || listing.lacksRegion) && <Incomplete retry={listing.reload} />;
  const pending = listing.isLoading && <div class="loading" />;
  if (!all[0]) return warning || pending || <p class="empty">{browse.noShows}</p>;

  const { today } = all[0];
  const place = placeOf(all[0].shows[0]!);
  const isWanted = (show: Show) => matches(show, choice, known) && (!found || found.has(show.movie_id));
  const days = all.map(day => ({ ...day, shows: day.shows.filter(isWanted) })).filter(day => day.shows.length);
  const strip = stripOf(all, today);
  // The day of an old link has passed. A far one may be on a page that has not arrived.
  const day = strip.find(day => day === choice.day) ?? (pending && choice.day ? '' : (days[0]?.day ?? today));
  const shows = days.find(other => other.day === day)?.shows ?? [];
  const next = days.find(other => other.day > day) ?? days[0];
  const isNarrowed = NARROWING.some(name => choice[name]);
  return (
    <div class="programme" aria-busy={listing.isLoading}>
      <DayStrip days={strip} withShows={days.map(({ day }) => day)} today={today} chosen={day} place={place} />
      <FilterBar shows={all.flatMap(({ shows }) => shows)} known={known} />
      {warning}
      <p class="hidden" role="status">
        {browse.count(shows.length)}
      </p>
      {groupShows(shows, by).map(group => (
        <section key={group[0]![by]} class="showing">
          {heading(group[0]!)}
          <ShowTimes shows={group} />
        </section>
      ))}
      {!shows.length
        && (pending || warning ? (
          pending
        ) : (
          <div class="empty">
            <p>{isNarrowed ? browse.nothingFound : browse.nothingOnDay}</p>
            <p class="actions">
              {next && (
                <a class="button primary" {...linkTo({ day: next.day })}>
                  {longDate(`${next.day}T12:00:00`, place)}
                </a>
              )}
              {isNarrowed && (
                <a class="button" {...linkTo(Object.fromEntries(NARROWING.map(name => [name, ''])))}>
                  {browse.clear}
                </a>
              )}
            </p>
          </div>
        ))}
      {more?.(days, { day, today, shows })}
    </div>
  );
}
