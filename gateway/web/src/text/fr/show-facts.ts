import type { showFacts as en } from '../en/show-facts.ts';

export const showFacts: typeof en = {
  attributes: {
    imax: 'IMAX',
    '70mm': '70 mm',
    '4d': '4D',
    '3d': '3D',
    '35mm': '35 mm',
    dolby_atmos: 'Dolby Atmos',
    audio_description: 'Audiodescription',
    captions: 'Sous-titres SME',
    sign_language: 'Langue des signes',
    relaxed: 'Séance Relax',
    parent_baby: 'Parents-bébés',
    premiere: 'Première',
  },
  subtitles: language => `sous-titres\u00a0: ${language}`,
  age: from => `Dès ${from} ans`,
  accompanied: from => (from ? `, dès ${from} ans avec un adulte` : ', ou avec un adulte'),
  advertising: minutes => `Début du film après ${minutes} min`,
  delay: minutes => `Retard de ${minutes} min`,
  interval: minutes => `Entracte de ${minutes} min`,
};
