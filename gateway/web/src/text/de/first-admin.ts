import type { firstAdmin as english } from '../en/first-admin.ts';

export const firstAdmin: typeof english = {
  title: 'Erstes Admin-Konto anlegen',
  intro: 'Dieses Konto darf hier alles. Danach hilft Ihnen eine Checkliste, das Kino einzurichten.',
  name: 'Name',
  username: 'Benutzername',
  create: 'Konto anlegen',
  ended: 'Dieser Link funktioniert nicht',
  endedHint:
    'Wenn Sie ihn schon benutzt haben, melden Sie sich an. Öffnen Sie sonst den ganzen Link, den „marquee init“ ausgegeben hat.',
  signIn: 'Anmelden',
  byCode: { 'username-taken': 'Dieser Benutzername ist schon vergeben.' },
};
