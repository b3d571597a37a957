export const demand = {
  lists: 'Waiting lists',
  list: 'Waiting list',
  start: 'Start',
  film: 'Film',
  hall: 'Hall',
  parties: 'Parties',
  seats: 'Seats wanted',
  truncated: 'Later shows are not listed.',
  waiting: (parties: number, seats: number) =>
    parties
      ? `${parties} ${parties === 1 ? 'party waits' : 'parties wait'} for ${seats} ${seats === 1 ? 'seat' : 'seats'}.`
      : 'Nobody is waiting.',
  offers: (open: number, bought: number, missed: number) =>
    `Offers: ${open} open, ${bought} bought, ${missed} not taken.`,
  paused: 'Paused: seats that come back are on sale to everybody.',
  pause: 'Pause',
  resume: 'Resume',
};
