order_confirmed =
    .subject = 您的电影票
    .body =
        您好：

        您的订单 { $reference } 已付款：

        { $title }
        { $time }
        { $cinema }
        座位：{ $seats }{ $total }

        { $details }{ $tickets }

        Marquee
    .message = Marquee：{ $title }，{ $time }，{ $cinema }。已付款：{ $seats }。订单号 { $reference }。

show_canceled =
    .subject = 您的场次已取消
    .body =
        您好：

        影院取消了您的订单 { $reference } 的场次：

        { $title }
        { $time }
        { $cinema }
        座位：{ $seats }

        { $details }Marquee
    .message = Marquee：影院已取消场次：{ $title }，{ $time }，{ $cinema }。订单号 { $reference }：票款将退回。

show_rescheduled =
    .subject = 您的场次时间有变
    .body =
        您好：

        您的订单 { $reference } 的场次时间有变{ $previous }：

        { $title }
        { $time }
        { $cinema }
        座位：{ $seats }

        座位不变，您的票对新的时间有效。

        { $details }{ $tickets }

        Marquee
    .message = Marquee：场次时间有变：{ $title }，{ $time }，{ $cinema }{ $previous }。订单号 { $reference }。

seats_moved =
    .subject = 您的座位有变
    .body =
        您好：

        您的订单 { $reference } 的座位已更改：

        { $title }
        { $time }
        { $cinema }
        座位：{ $seats }

        价格不变。{ $old_seats } 的票已失效。

        { $tickets }

        Marquee
    .message = Marquee：座位有变：{ $title }，{ $time }，{ $cinema }：{ $seats }。订单号 { $reference }。

hall_changed =
    .subject = 您的场次更换了影厅或座位
    .body =
        您好：

        影院更改了您的订单 { $reference } 的影厅或座位。最新信息如下：

        { $title }
        { $time }
        { $cinema }
        影厅：{ $hall }
        座位：{ $seats }

        价格不变。已打印或保存的票仍可入场，但显示的是原座位。{ $new_time }

        { $details }{ $tickets }

        Marquee
    .message = Marquee：影厅或座位有变：{ $title }，{ $time }{ $previous }，{ $cinema }，{ $hall }：{ $seats }。订单号 { $reference }。

tickets_exchanged =
    .subject = 您已成功换票
    .body =
        您好：

        您已成功换票，新订单为 { $reference }：

        { $title }
        { $time }
        { $cinema }
        座位：{ $seats }{ $total }

        原来 { $old_seats }{ $old_show }的票已失效。

        { $details }{ $tickets }

        Marquee
    .message = Marquee：座位有变：{ $title }，{ $time }，{ $cinema }：{ $seats }。订单号 { $reference }。

seats_kept =
    .subject = 您的预订：请到柜台付款
    .body =
        您好：

        已为您保留以下座位：

        { $title }
        { $time }
        { $cinema }
        座位：{ $seats }{ $total }

        请在 { $deadline } 前到柜台付款，并提供订单号 { $reference } 或您的姓名。逾期座位将重新出售。本邮件不是电影票。{ $new_time }

        { $details }{ $page }Marquee
    .message = Marquee：已预订：{ $title }，{ $time }{ $previous }，{ $cinema }：{ $seats }。请在 { $deadline } 前到柜台付款。订单号 { $reference }。

seats_offered =
    .subject = 候补通知：已为您保留座位
    .body =
        您好：

        候补已轮到您。已为您保留以下座位：

        { $title }
        { $time }
        { $cinema }
        座位：{ $seats }{ $total }

        请在 { $deadline } 前付款以获取电影票。逾期座位将提供给下一位候补者。如不再需要，请在订单 { $reference } 的页面上释放座位。本邮件不是电影票。{ $new_time }

        { $details }{ $page }Marquee
    .message = Marquee：已为您保留：{ $title }，{ $time }{ $previous }，{ $cinema }：{ $seats }。请在 { $deadline } 前付款。订单号 { $reference }。

seats_released =
    .subject = 您的预订已取消
    .body =
        您好：

        影院取消了您的预订 { $reference } 中的以下座位：

        { $title }
        { $time }
        { $cinema }
        座位：{ $seats }

        您无需为这些座位付款。

        { $details }Marquee
    .message = Marquee：影院已取消您的座位 { $seats }：{ $title }，{ $time }，{ $cinema }。订单号 { $reference }。

order_canceled =
    .subject = 您的电影票已取消
    .body =
        您好：

        您的订单 { $reference } 中的以下电影票已取消，不再有效：

        { $title }
        { $time }
        { $cinema }
        座位：{ $seats }

        { $details }Marquee
    .message = Marquee：电影票已取消：{ $title }，{ $time }，{ $cinema }：{ $seats }。订单号 { $reference }。

order_refunded =
    .subject = 您的退款
    .body =
        您好：

        您的订单 { $reference } 有一笔退款：

        { $title }
        { $time }
        { $cinema }
        座位：{ $seats }

        { $details }Marquee
    .message = Marquee：退款通知：{ $title }，{ $time }，{ $cinema }。订单号 { $reference }。详情请查看邮件。

refund_owed =
    .subject = 影院尚欠您一笔退款
    .body =
        您好：

        您的订单 { $reference } 有一笔退款未能到账：

        { $title }
        { $time }
        { $cinema }
        座位：{ $seats }

        { $details }Marquee
    .message = Marquee：{ $cinema } 尚欠您退款：{ $title }，{ $time }。请到售票处出示订单号 { $reference }。

parts =
    .reservation_link =
        您可以在线付款或取消：

        { $link }
    .previous_in_mail = （原为 { $time }）
    .previous_in_message = （原为 { $time }）
    .total = 合计：{ $amount }
    .new_time = 放映时间也已更改（原为 { $time }）。
    .places = 自由入座 { $count } 个
    .wheelchair_places = 轮椅位 { $count } 个
    .more_seats = { $seats } 等，另有 { $count } 个
    .tickets_link =
        您的电影票在这里：

        { $link }
    .tickets_in_account = 电影票在您账户的订单中。
    .tickets_at_cinema = 请在影院出示订单号 { $reference }。
    .tickets_attached = 电影票见 PDF 附件。请在入场时出示二维码。
    .old_show = （{ $title }，{ $time }）

details =
    .items = 已取消的食品和饮料：
    .refunded_items = 本次退款涉及的食品和饮料：
    .paid = 您已补差价 { $amount }。
    .fee = 已扣除手续费 { $amount }。
    .no_refund = 没有款项退回。
    .voucher = 您的优惠券可再次使用，有效期至少四周。
    .valid_seats = { $seats } 的电影票仍然有效。
    .void_seats = { $seats } 的电影票已失效。
    .full_refund_after_move = 如果此变更不合适，您可以在 { $time } 之前取消，并获得包括所有费用在内的全额退款。
    .full_refund = 如果新的时间不合适，您可以在 { $time } 之前取消，并获得含手续费的全额退款。
    .all_goes_back = 票款将按原支付方式退回。

refunds =
    .card = { $amount } 将退回您付款所用的银行卡或账户，可能需要几天时间。
    .gift_card = 若您的礼品卡未被冻结，{ $amount } 将退回该卡。
    .cash = { $amount } 已以现金退还。
    .cash_owed = { $amount } 现金待您领取：请凭订单号 { $reference } 到售票处领取。
    .cash_of_exchange = { $amount } 以现金退还。如尚未收到，请凭订单号 { $reference } 到售票处领取。
    .original = { $amount } 将按最初购票的支付方式退回。
    .owed = { $amount } 未能退回。影院仍欠您这笔款项：请凭订单号 { $reference } 到售票处办理。
    .manual = 影院已直接向您退还 { $amount }。
