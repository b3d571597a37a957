export const payAtCounter = {
  choose: 'Reserve and pay at the counter',
  means: (minutes: number) => `We keep your seats until ${minutes ? `${minutes} min before ` : ''}the start.`,
  confirm:
    'Please confirm your email address first: open the link that we have sent you, and keep this page open. It then reserves your seats.',
  reference: (code: string) => `Reservation ${code}`,
  payBy: (time: string) => `Pay at the counter by ${time}.`,
  how: 'Give this code or your name. After that time the seats return to sale.',
  orHere: 'You can also pay here, and skip the queue.',
  only: 'This cinema takes payments at its counter.',
  buyThere: (code: string) =>
    `These seats cannot be kept for longer. Pay at the counter with the code ${code} while they are held, or buy your tickets there.`,
  problems: {
    'counter-quota-reached': 'No more seats of this show can be reserved without paying. You can still buy them now.',
    'counter-not-offered': 'These seats can no longer be reserved without paying. You can still buy them now.',
    'too-many-unpaid':
      'You, or others on your network, have too many open reservations or waiting lists at this cinema. You can still buy now.',
    'seat-limit': 'You can reserve ten seats without paying. For more, pay now or call the cinema.',
  } as Record<string, string>,
};
