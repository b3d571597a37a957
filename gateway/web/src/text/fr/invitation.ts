import type { invitation as en } from '../en/invitation.ts';

export const invitation: typeof en = {
  title: 'Invitation',
  join: company => `Rejoindre ${company}`,
  invitedBy: (name, email) => `${name} invite ${email} dans l’équipe, en tant que\u00a0:`,
  invited: email => `Invitation pour ${email}, en tant que\u00a0:`,
  shares:
    'Les propriétaires de l’entreprise verront votre nom, votre adresse et vos modifications au travail. Vous pouvez partir à tout moment.',
  secondFactor: 'Cette entreprise exige un second facteur. Vous le configurerez ensuite.',
  name: 'Votre nom',
  username: 'Identifiant',
  usernameHint: 'Il permet de vous connecter, comme votre adresse e-mail.',
  usernameTaken: 'Cet identifiant est déjà pris.',
  create: 'Créer un compte et rejoindre l’équipe',
  haveAccount: 'J’ai un compte',
  noAccount: 'Je n’ai pas de compte',
  signedInAs: username => `Compte connecté\u00a0: ${username}.`,
  accept: 'Rejoindre l’équipe',
  otherAccount: 'Changer de compte',
  ended: 'Cette invitation n’est plus valable',
  endedHint:
    'Elle a été utilisée, retirée ou remplacée, ou a expiré. Déjà membre\u00a0? Ouvrez l’espace équipe. Sinon, demandez une nouvelle invitation.',
  toStaff: 'Espace équipe',
  byCode: {
    'invitation-for-another-address':
      'Cette invitation est destinée à une autre adresse. Utilisez le compte associé, ou demandez une invitation pour la vôtre.',
    'team-full': 'L’équipe est au complet.',
  },
};
