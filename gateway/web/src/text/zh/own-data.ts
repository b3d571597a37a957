import type { ownData as en } from '../en/own-data.ts';

export const ownData: typeof en = {
  news: '邮件资讯',
  given: time => `订阅于 ${time}`,
  withdrawn: time => `退订于 ${time}`,
  withdraw: '退订',
  title: '您的数据',
  hint: '一个 JSON 文件，包含账户、设备、同意记录、订单、付款、礼品卡和候补信息。内含礼品卡代码，请妥善保管。',
  download: '下载我的数据',
  incomplete: '部分数据无法获取，未能下载。请几分钟后重试。',
};
