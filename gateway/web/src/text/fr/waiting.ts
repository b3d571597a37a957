import type { waiting as en } from '../en/waiting.ts';
import { plural } from '../language.ts';

export const waiting: typeof en = {
  title: 'Liste d’attente',
  how: 'Si des places se libèrent, nous les réservons à la personne suivante et l’avertissons par e-mail. Vous ne payez que si vous les prenez.',
  seats: 'Nombre de places',
  wheelchair: 'Il nous faut une place pour fauteuil roulant',
  emailHint: 'Vous recevrez un lien de confirmation.',
  haveAccount: 'Déjà un compte\u00a0?',
  join: 'S’inscrire sur la liste d’attente',
  sendAgain: 'Renvoyer le lien',
  confirm: 'Vous n’êtes pas encore sur la liste. Ouvrez le lien reçu par e-mail, puis revenez ici.',
  place: place => `Vous êtes n° ${place} sur la liste`,
  wish: (seats, wheelchair) =>
    `${plural(seats, { one: '# place', other: '# places' })}${wheelchair ? ', dont une pour fauteuil roulant' : ''}`,
  next: 'Vous pouvez fermer cette page\u00a0: nous vous écrirons. S’il y a trop peu de places pour vous, un groupe plus petit passe avant. Vos places peuvent être séparées.',
  paused: 'Le cinéma a suspendu la liste. Vous gardez votre tour.',
  fewer: 'Une place de moins',
  leave: 'Quitter la liste',
  leaveNow: 'Oui, céder mon tour',
  offered: 'C’est votre tour',
  heldUntil: time => `Nous gardons vos places jusqu’au ${time}.`,
  toOffer: 'Voir les places et payer',
  ended: {
    bought: 'Vous avez acheté des places grâce à cette liste.',
    missed: 'Votre offre a pris fin. Vous pouvez vous réinscrire en fin de liste.',
    left: 'Vous avez quitté la liste.',
  },
  closed: 'La liste est fermée\u00a0: la séance n’est pas en vente ou a commencé.',
  canceled: 'Cette séance est annulée.',
  toSeats: 'Choisir des places',
  otherTimes: 'Autres séances de ce film',
  reasons: {
    'seats-available': 'Inutile d’attendre\u00a0: il reste assez de places.',
    'no-such-seats': 'Il n’y a pas autant de places de ce type en ligne. Contactez le cinéma.',
    'waiting-list-paused': 'Le cinéma a suspendu la liste d’attente de cette séance.',
    'waiting-list-full': 'La liste d’attente est complète.',
    'holds-seats': 'Vous avez des places non payées pour cette séance. Payez-les ou libérez-les d’abord.',
    'already-waiting': 'Votre adresse est déjà sur la liste. Nous vous écrirons quand ce sera votre tour.',
    'too-many-unpaid':
      'Trop de réservations ou d’inscriptions en attente dans ce cinéma, de votre part ou depuis votre réseau.',
    'joined-too-often': 'Trop d’inscriptions de votre part ou depuis votre réseau.',
    'no-mail': 'Ce cinéma n’a pas de liste d’attente.',
  },
};
