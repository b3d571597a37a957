// Makes a calendar entry (RFC 5545).

import type { Reservation } from '../../api/types.ts';
import { seatList } from '../../order/places.ts';

const stamp = (instant: string) => new Date(instant).toISOString().replace(/[-:]|\.\d+/g, '');
const escaped = (text: string) => text.replace(/[\\;,]/g, '\\$&').replaceAll('\n', '\\n');

/** Lines have at most 75 bytes; the rest continues on the next, after a space. */
function folded(line: string): string {
  const parts: string[] = [];
  let part = '';
  let bytes = 0;
  for (const char of line) {
    const size = new TextEncoder().encode(char).length;
    if (bytes + size > 74) {
      parts.push(part);
      [part, bytes] = ['', 0];
    }
    part += char;
    bytes += size;
  }
  return [...parts, part].join('\r\n ');
}

export function calendarText({ id, reference, show, seats, created_at }: Reservation, address: string): string {
  return [
    'BEGIN:VCALENDAR',
    'VERSION:2.0',
    'PRODID:-//Marquee//Tickets//EN',
    'BEGIN:VEVENT',
    `UID:${id}@marquee`,
    `DTSTAMP:${stamp(created_at)}`,
    `DTSTART:${stamp(show.starts_at)}`,
    `SUMMARY:${escaped(show.title)}`,
    `LOCATION:${escaped(`${show.cinema_name}, ${show.hall_name}`)}`,
    `DESCRIPTION:${escaped(`${seatList(seats)}\n${reference}\n${address}`)}`,
    'END:VEVENT',
    'END:VCALENDAR',
    '',
  ]
    .map(folded)
    .join('\r\n');
}

export const calendarFile = (reservation: Reservation) =>
  new Blob([calendarText(reservation, location.href)], { type: 'text/calendar' });
