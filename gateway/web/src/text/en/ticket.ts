// The ticket of a paid reservation.

export const ticket = {
  hall: 'Hall',
  row: 'Row',
  seats: 'Seats',
  cinema: 'Cinema',
  food: 'Food and drink',
  groupCode: 'QR code for everybody',
  showCode: 'Show this code at the door',
  separately: 'Arriving separately? A code for each ticket',
  pdf: 'PDF with receipt',
  apple: 'Add to Apple Wallet',
  google: 'Add to Google Wallet',
};
