import type { Show } from '../../api/types.ts';
import { browse } from '../../text/browse.ts';
import { showFacts } from '../../text/show-facts.ts';
import { ui } from '../../text/ui.ts';
import { hallAttributes } from '../../ui/hall-attributes.ts';
import { attributeName, languageName } from '../../ui/show-facts.tsx';
import { choose, useChoice } from './address.ts';
import { type Filter, FILTERS, HALL_ACCESS, type Known, optionsOf } from './filters.ts';

function nameOf(filter: Filter, value: string): string {
  if (filter === 'genre') return value;
  if (filter === 'time') return browse.times[value as keyof typeof browse.times];
  const [, kind, tag] = /^(audio|subtitles)\.(.+)/.exec(value) ?? [];
  if (tag) return kind === 'audio' ? languageName(tag) : showFacts.subtitles(languageName(tag));
  if (HALL_ACCESS.includes(value)) return hallAttributes([value]);
  return value === '2d' ? '2D' : value === 'accessible' ? ui.seatTypes.accessible : attributeName(value);
}

/** Offers only values that some show has. The search and the genres need `known.films`. */
export function FilterBar({ shows, known }: { shows: Show[]; known: Known }) {
  const choice = useChoice();
  return (
    <div class="filters strip">
      {known.films && (
        <label class="find">
          <svg viewBox="0 0 16 16" aria-hidden="true">
            <path d="M11 11a5.5 5.5 0 1 0-.1.1L15 15" />
          </svg>
          <input
            type="search"
            maxLength={200}
            value={choice.q ?? ''}
            placeholder={browse.search}
            aria-label={browse.search}
            onInput={event =>
              choose({ q: event.currentTarget.value, day: '' }, choice.q ? 'replaceState' : 'pushState')
            }
          />
        </label>
      )}
      {FILTERS.map(filter => {
        const options = optionsOf(filter, shows, known);
        const chosen = options.find(value => value === choice[filter]);
        return (
          options.length > 0 && (
            // A select is as wide as its longest option, so it lies unseen over its label.
            <span key={filter} class={chosen ? 'opens chosen' : 'opens'}>
              <span aria-hidden="true">{chosen ? nameOf(filter, chosen) : browse.filters[filter]}</span>
              <select
                aria-label={browse.filters[filter]}
                value={chosen ?? ''}
                onChange={event => choose({ [filter]: event.currentTarget.value })}
              >
                <option value="">{browse.all}</option>
                {options.map(value => (
                  <option key={value} value={value}>
                    {nameOf(filter, value)}
                  </option>
                ))}
              </select>
            </span>
          )
        );
      })}
    </div>
  );
}
