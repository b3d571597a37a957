import type { showFacts as en } from '../en/show-facts.ts';

export const showFacts: typeof en = {
  attributes: {
    imax: 'IMAX',
    '70mm': '70 mm',
    '4d': '4D',
    '3d': '3D',
    '35mm': '35 mm',
    dolby_atmos: 'Dolby Atmos',
    audio_description: '音声ガイド',
    captions: 'バリアフリー字幕',
    sign_language: '手話',
    relaxed: '感覚にやさしい上映',
    parent_baby: '赤ちゃん連れ歓迎',
    premiere: 'プレミア',
  },
  subtitles: language => `${language}字幕`,
  age: from => `${from}歳以上`,
  accompanied: from => `、大人同伴なら${from ? `${from}歳以上` : '制限なし'}`,
  advertising: minutes => `本編は${minutes}分後`,
  delay: minutes => `${minutes}分遅れて開映`,
  interval: minutes => `休憩${minutes}分`,
};
