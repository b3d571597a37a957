export const foyer = {
  open: 'Open the screen for the foyer',
  free: (seats: number) => `${seats} free`,
  soldOut: 'Sold out',
  canceled: 'Canceled',
  begun: 'Has begun',
  instead: (time: string) => `instead of ${time}`,
  none: 'No more shows are planned.',
  offline: 'No connection. Please ask at the counter for seats.',
  unknown: 'There is no such cinema.',
};
