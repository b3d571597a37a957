import type { showFacts as en } from '../en/show-facts.ts';

export const showFacts: typeof en = {
  attributes: {
    imax: 'IMAX',
    '70mm': '70 mm',
    '4d': '4D',
    '3d': '3D',
    '35mm': '35 mm',
    dolby_atmos: 'Dolby Atmos',
    audio_description: 'Audiodeskription',
    captions: 'Untertitel für Hörgeschädigte',
    sign_language: 'Gebärdensprache',
    relaxed: 'Reizarme Vorstellung',
    parent_baby: 'Kinderwagenkino',
    premiere: 'Premiere',
  },
  subtitles: language => `Untertitel: ${language}`,
  age: from => `Ab ${from} Jahren`,
  accompanied: from => (from ? `, in Begleitung ab ${from}` : ', Jüngere in Begleitung'),
  advertising: minutes => `Der Film beginnt nach ${minutes} Min.`,
  delay: minutes => `Beginnt ${minutes} Min. später`,
  interval: minutes => `Pause von ${minutes} Min.`,
};
