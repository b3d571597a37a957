import type { showFacts as en } from '../en/show-facts.ts';

export const showFacts: typeof en = {
  attributes: {
    imax: 'IMAX',
    '70mm': '70 mm',
    '4d': '4D',
    '3d': '3D',
    '35mm': '35 mm',
    dolby_atmos: '杜比全景声',
    audio_description: '口述影像',
    captions: '无障碍字幕',
    sign_language: '手语',
    relaxed: '感官友好场',
    parent_baby: '亲子场',
    premiere: '首映',
  },
  subtitles: language => `${language}字幕`,
  age: from => `${from} 岁起`,
  accompanied: from => `，成人陪同${from ? ` ${from} 岁起` : '不限年龄'}`,
  advertising: minutes => `${minutes} 分钟后放映正片`,
  delay: minutes => `推迟 ${minutes} 分钟开场`,
  interval: minutes => `中场休息 ${minutes} 分钟`,
};
