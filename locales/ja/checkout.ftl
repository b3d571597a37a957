checkout =
    .booking = 予約番号 { $reference }
    .deadline = %Y年%-m月%-d日 %H:%M（%Z）までにお支払いください。期限を過ぎると座席の確保は解除されます。
