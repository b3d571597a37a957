export const ownData = {
  news: 'News by email',
  given: (time: string) => `Agreed on ${time}`,
  withdrawn: (time: string) => `Stopped on ${time}`,
  withdraw: 'Stop news',
  title: 'Your data',
  hint: 'One file (JSON) with your account, devices, consents, bookings, payments, gift cards and waiting lists. It has the codes of your gift cards, so keep it safe.',
  download: 'Download my data',
  incomplete: 'A part of your data cannot be reached, so nothing was downloaded. Please try again in a few minutes.',
};
