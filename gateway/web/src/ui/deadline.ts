// Counts down to a deadline that the server sent as seconds from now. The device's clock is not used, because it may
// be wrong.

export interface Deadline {
  secondsLeft(): number;
}

/** `requestedAt` is `performance.now()` at the time of the request, so the response's travel time is deducted. */
export function deadline(seconds: number, requestedAt: number): Deadline {
  return { secondsLeft: () => Math.max(0, Math.ceil(seconds - (performance.now() - requestedAt) / 1000)) };
}

/** From an hour on, with the hours before them. */
export function minutesAndSeconds(seconds: number): string {
  const minutes = Math.floor(seconds / 60);
  const rest = (count: number) => String(count % 60).padStart(2, '0');
  return `${minutes < 60 ? minutes : `${Math.floor(minutes / 60)}:${rest(minutes)}`}:${rest(seconds)}`;
}

/** Returns 5, 2 or 1 when the remaining time passes that many minutes, else 0. */
export const announcedMinutes = (before: number, now: number): number =>
  [1, 2, 5].find(minutes => before > minutes * 60 && now <= minutes * 60) ?? 0;
