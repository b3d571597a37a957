import type { showFacts as en } from '../en/show-facts.ts';

export const showFacts: typeof en = {
  attributes: {
    imax: 'IMAX',
    '70mm': '70 mm',
    '4d': '4D',
    '3d': '3D',
    '35mm': '35 mm',
    dolby_atmos: 'Dolby Atmos',
    audio_description: 'Audiodeskrypcja',
    captions: 'Napisy dla niesłyszących',
    sign_language: 'Język migowy',
    relaxed: 'Przyjazny sensorycznie',
    parent_baby: 'Z niemowlęciem',
    premiere: 'Premiera',
  },
  subtitles: language => `napisy: ${language}`,
  age: from => `Od ${from} lat`,
  accompanied: from => (from ? `, z dorosłym od ${from}` : ', młodsi z dorosłym'),
  advertising: minutes => `Film po ${minutes} min`,
  delay: minutes => `Opóźnienie: ${minutes} min`,
  interval: minutes => `Przerwa: ${minutes} min`,
};
