// Puts a line of the audit log into words. Pure. Lines of any release and of unknown actions get a sentence.

import type { components } from '../../api/schema.d.ts';
import { isAnonymous, seatList } from '../../order/places.ts';
import { audit as text } from '../../text/audit.ts';
import { roleName } from '../../text/roles.ts';
import { money } from '../../ui/money.ts';
import { format } from '../../ui/time.ts';

export type Line = components['schemas']['Page_AuditLine']['items'][number];
export type NameGrant = (grant: components['schemas']['RoleGrant']) => string;
type Values = Record<string, unknown>;

/** Longer lists of seats and of changes are cut. */
const MAX_SEATS = 6;
const MAX_CHANGES = 40;
/** Numbers with these names are in the cinema's minor unit. */
const AMOUNTS = ['amount', 'opening_float', 'counted', 'expected'];

const isObject = (value: unknown): value is Values => typeof value === 'object' && value !== null;
const valuesOf = (value: unknown): Values => (isObject(value) ? value : {});
const word = (...values: unknown[]) => values.find((value): value is string => typeof value === 'string' && !!value);
const lookUp = (table: Record<string, string>, key: string) => (Object.hasOwn(table, key) ? table[key] : undefined);

export const cinemaOf = (line: Line) => word(valuesOf(line.about).cinema);
export const reasonOf = (line: Line) => word(valuesOf(line.after).reason);

/** By the clocks of the line's cinema, or of the device if it has none. */
export function timeIn(line: Line, at: string): string {
  const { time_zone, currency } = valuesOf(line.about);
  return format(new Date(at), { dateStyle: 'medium', timeStyle: 'short', timeZone: word(time_zone) }, word(currency));
}

function moneyIn(line: Line, value: unknown): string | undefined {
  const { amount, currency } = isObject(value) ? value : { amount: value, currency: valuesOf(line.about).currency };
  return typeof amount === 'number' && typeof currency === 'string' ? money({ amount, currency }) : undefined;
}

function listed(items: unknown[]): string {
  if (items.map(String).every(isAnonymous)) return seatList(items.map(String));
  const shown = items.slice(0, MAX_SEATS).map(String).join(', ');
  return items.length > MAX_SEATS ? text.andMore(shown, items.length - MAX_SEATS) : shown;
}

export const actorOf = (line: Line): string => line.actor_name ?? (line.actor ? text.somebody : text.system);

/** What follows the name of who acted. */
export function predicateOf(line: Line, nameGrant: NameGrant): string {
  const [before, after, about] = [valuesOf(line.before), valuesOf(line.after), valuesOf(line.about)];
  const either = { ...before, ...after };
  const time = (at: string | undefined) => at && timeIn(line, at);
  const roles = ({ roles: list }: Values) =>
    Array.isArray(list) && list.length ? (list as Parameters<NameGrant>[0][]).map(nameGrant).join(', ') : text.noRoles;
  const [title, reference] = [word(about.film), word(about.reference)];
  const film = title ? text.film(title) : text.aShow;
  const start = time(word(after.starts_at, about.starts_at));
  const words: Record<string, string | undefined> = {
    action: line.action,
    target: line.target,
    cinema: word(about.cinema, after.name) ?? text.aCinema,
    film,
    start,
    oldStart: time(word(before.starts_at)),
    show: start ? `${film} (${[start, word(about.hall)].filter(Boolean).join(', ')})` : film,
    booking: reference ? text.booking(reference) : text.aBooking,
    seats: Array.isArray(after.seats) && after.seats.length ? listed(after.seats) : text.someSeats,
    amount: moneyIn(line, after.amount ?? after.balance),
    name: word(line.target_name, either.name, either.title, either.distributor, about.hall),
    host: word(either.host),
    oldName: word(before.title),
    person: line.target_name ?? text.person,
    roles: roles(after),
    oldRoles: roles(before),
    role: roleName(word(either.role) ?? ''),
    right: [word(either.resource), word(either.action)].join(':'),
  };
  const own = line.actor === line.target ? lookUp(text.actions, `${line.action}.self`) : undefined;
  const pattern = own ?? lookUp(text.actions, line.action) ?? text.other;
  return `${pattern.replace(/\{(\w+)\}/g, (_, name: string) => words[name] ?? text.unnamed)}.`;
}

/** The plain values in a JSON value, by the path of their names. */
function flatten(line: Line, value: unknown, path: string[], found: Map<string, string>): Map<string, string> {
  const key = path.at(-1) ?? '';
  const isMoney = isObject(value) ? Object.keys(value).length === 2 : AMOUNTS.includes(key);
  let shown = isMoney ? moneyIn(line, value) : undefined;
  if (Array.isArray(value) && !value.some(isObject)) shown = value.join(', ');
  else if (typeof value === 'boolean') shown = value ? text.yes : text.no;
  else if (typeof value === 'number') shown ??= String(value);
  else if (typeof value === 'string') shown = key.endsWith('_at') && Date.parse(value) ? timeIn(line, value) : value;
  if (shown) {
    found.set(path.map(name => lookUp(text.fields, name) ?? name.replaceAll('_', ' ')).join(' › '), shown);
  } else if (isObject(value)) {
    for (const [name, part] of Object.entries(value)) {
      // Ids and counters mean nothing to a reader, and sentences have the roles and the reason.
      if (/(^|_)(id|version|revision)$|^(roles|reason)$/.test(name)) continue;
      flatten(line, part, [...path, Array.isArray(value) ? String(Number(name) + 1) : name], found);
    }
  }
  return found;
}

export interface Change {
  field: string;
  before: string | undefined;
  after: string | undefined;
}

/** The values that differ before and after. */
export function changesOf(line: Line): Change[] {
  const [before, after] = [flatten(line, line.before, [], new Map()), flatten(line, line.after, [], new Map())];
  return [...new Set([...before.keys(), ...after.keys()])]
    .map(field => ({ field, before: before.get(field), after: after.get(field) }))
    .filter(change => change.before !== change.after)
    .slice(0, MAX_CHANGES);
}
