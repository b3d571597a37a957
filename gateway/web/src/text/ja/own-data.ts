import type { ownData as en } from '../en/own-data.ts';

export const ownData: typeof en = {
  news: 'お知らせメール',
  given: time => `${time}に同意`,
  withdrawn: time => `${time}に停止`,
  withdraw: '配信を停止',
  title: 'お客様のデータ',
  hint: 'アカウント、端末、同意、予約、お支払い、ギフトカード、キャンセル待ちをまとめたJSONファイルです。ギフトカードのコードを含むため、大切に保管してください。',
  download: 'データをダウンロード',
  incomplete: '一部のデータを取得できず、中止しました。数分後にお試しください。',
};
