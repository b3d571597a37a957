import type { invitation as en } from '../en/invitation.ts';

export const invitation: typeof en = {
  title: 'Einladung',
  join: company => `${company} beitreten`,
  invitedBy: (name, email) => `${name} lädt ${email} in das Team ein, mit diesen Rollen:`,
  invited: email => `${email} ist in das Team eingeladen, mit diesen Rollen:`,
  shares:
    'Die Inhaber sehen Ihren Namen, Ihre Adresse und was Sie bei der Arbeit ändern. Sie können das Team jederzeit verlassen.',
  secondFactor: 'Dieses Unternehmen verlangt einen zweiten Faktor. Sie richten ihn nach dem Beitritt ein.',
  name: 'Ihr Name',
  username: 'Benutzername',
  usernameHint: 'Sie können sich damit oder mit Ihrer E-Mail-Adresse anmelden.',
  usernameTaken: 'Dieser Benutzername ist vergeben.',
  create: 'Konto anlegen und beitreten',
  haveAccount: 'Ich habe ein Konto',
  noAccount: 'Ich habe noch kein Konto',
  signedInAs: username => `Sie sind als ${username} angemeldet.`,
  accept: 'Dem Team beitreten',
  otherAccount: 'Anderes Konto verwenden',
  ended: 'Diese Einladung gilt nicht mehr',
  endedHint:
    'Sie wurde verwendet, zurückgezogen oder durch eine spätere Mail ersetzt, oder sie ist abgelaufen. Wenn Sie schon beigetreten sind, öffnen Sie die Seiten für das Personal. Sonst bitten Sie um eine neue Einladung.',
  toStaff: 'Seiten für das Personal',
  byCode: {
    'invitation-for-another-address':
      'Diese Einladung gilt für eine andere E-Mail-Adresse. Verwenden Sie deren Konto, oder bitten Sie um eine Einladung an Ihre Adresse.',
    'team-full': 'Das Team hat keinen Platz für weitere Mitglieder.',
  },
};
