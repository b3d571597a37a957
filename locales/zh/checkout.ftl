checkout =
    .booking = 订单号 { $reference }
    .deadline = 请在%Y年%-m月%-d日 %H:%M（%Z）前完成付款，逾期座位将被释放。
