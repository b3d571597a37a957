// Error messages. `byCode` covers the API's error codes that customers can receive.

export const problems = {
  title: 'That did not work',
  notFoundTitle: 'Not found',
  noSuchPage: 'There is no page at this address.',
  signedOut: 'You are no longer signed in. Please sign in again.',
  busy: 'This is not available right now. Please try again in a moment.',
  ours: 'The mistake is ours. Please try again in a moment.',
  fields: 'Please check the marked fields.',
  /** Of 503. Pages that can meet `wrong-state` add its reasons. */
  byReason: {
    crowded: 'Too many people are here right now. Please try again in a moment.',
    'show-paused': 'Booking for this show is paused. Please try again in a moment.',
    unconfirmed: 'We cannot confirm this yet. Please try again; nothing is booked twice.',
    payments: 'Card payments are not available right now. Please try again later.',
  },
  byCode: {
    network: 'We cannot be reached. Please check your connection.',
    'needs-https': 'Signing in and booking need HTTPS. Please open this page with https://.',
    forbidden: 'Your account is not allowed to do this.',
    'not-found': 'This does not exist, or it belongs to somebody else.',
    'seats-unavailable': 'Some of these seats have just been taken. Please choose others.',
    'single-seat-gap': 'This would leave a single empty seat. Please move one seat to the side.',
    'companion-alone': 'A companion seat can only be booked together with the wheelchair space beside it.',
    'seat-limit': 'You cannot book more seats for this show.',
    'category-not-offered': 'This kind of ticket is not sold here. Please choose another.',
    'category-limit': 'Too many tickets of one category. Please choose another.',
    'address-limit': 'Too many seats for this show were booked from your internet connection.',
    'hold-limit':
      'Too many seats are held from your internet connection without a payment. Please choose others, or try later.',
    'not-on-sale': 'Tickets for this show are not on sale now.',
    'reservation-expired': 'The time to pay is over and the seats are free again.',
    'payment-under-way': 'A payment for these seats is being processed. Please do not pay again.',
    'show-archived': 'This show was a while ago. Its details are no longer kept here.',
    'wrong-state': 'This is no longer possible. Please reload the page.',
    'too-many-attempts': 'Too many attempts. Please wait a few minutes.',
    'too-many-messages': 'We have sent too many messages to this address or number. Please try again later.',
  },
};
