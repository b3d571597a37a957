export const delay = {
  open: 'Delay',
  title: (film: string) => `Delay ${film}`,
  minutes: (start: string) => `Minutes after ${start}`,
  hint: '0 means on time. Sales go on for longer, and the foyer screen shows the new time. Nobody gets a mail.',
  result: (begins: string, ends: string) => `Begins at ${begins}, ends at ${ends}.`,
  overlap: (film: string, start: string, minutes: number) =>
    `The hall will be ready ${minutes} min too late for ${film} at ${start}. That show does not move by itself.`,
  late: (minutes: number) => `${minutes} min late`,
};
