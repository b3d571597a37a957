import type { invitation as en } from '../en/invitation.ts';

export const invitation: typeof en = {
  title: 'Zaproszenie',
  join: company => `Dołącz do firmy ${company}`,
  invitedBy: (name, email) => `${name} zaprasza ${email} do zespołu w roli:`,
  invited: email => `Zaproszenie dla ${email} do zespołu w roli:`,
  shares:
    'Właściciele firmy zobaczą Twoje nazwisko, adres e-mail i zmiany wprowadzane w pracy. Możesz odejść w każdej chwili.',
  secondFactor: 'Ta firma wymaga drugiego składnika logowania. Ustawisz go po dołączeniu.',
  name: 'Imię i nazwisko',
  username: 'Login',
  usernameHint: 'Zalogujesz się nim lub adresem e-mail.',
  usernameTaken: 'Ten login jest zajęty.',
  create: 'Załóż konto i dołącz',
  haveAccount: 'Mam konto',
  noAccount: 'Nie mam konta',
  signedInAs: username => `Zalogowano jako ${username}.`,
  accept: 'Dołącz do zespołu',
  otherAccount: 'Użyj innego konta',
  ended: 'To zaproszenie jest już nieważne',
  endedHint:
    'Zostało użyte, wycofane, zastąpione lub wygasło. Jeśli jesteś już w zespole, przejdź do stron personelu. Jeśli nie, poproś o nowe.',
  toStaff: 'Strony personelu',
  byCode: {
    'invitation-for-another-address':
      'To zaproszenie na inny adres. Użyj konta z tym adresem lub poproś o zaproszenie na swój.',
    'team-full': 'W zespole nie ma już miejsc.',
  },
};
