import type { guest as en } from '../en/guest.ts';

export const guest: typeof en = {
  offer: 'Créez un mot de passe et gardez vos billets dans un compte',
  hint: 'Vous pourrez vous connecter sur tout appareil avec votre adresse. Les liens déjà reçus demanderont une connexion.',
  passwordHint: 'Au moins 10 caractères.',
  set: 'Enregistrer le mot de passe',
  done: 'Mot de passe enregistré. Confirmez votre adresse avec le lien de notre e-mail.',
  emailTaken:
    'Un compte utilise déjà cette adresse\u00a0: impossible de créer un mot de passe ici. Vos billets restent valables\u00a0; gardez l’e-mail avec leur lien.',
  byCode: { 'not-a-guest': 'Vous avez déjà un mot de passe. Rechargez la page.' },
};
