order_confirmed =
    .subject = チケットのご案内
    .body =
        こんにちは。

        ご予約 { $reference } のお支払いが完了しました。

        { $title }
        { $time }
        { $cinema }
        座席: { $seats }{ $total }

        { $details }{ $tickets }

        Marquee
    .message = Marquee: { $title }、{ $time }、{ $cinema }。お支払い済み: { $seats }。予約番号 { $reference }。

show_canceled =
    .subject = 上映中止のお知らせ
    .body =
        こんにちは。

        ご予約 { $reference } の上映は、映画館により中止されました。

        { $title }
        { $time }
        { $cinema }
        座席: { $seats }

        { $details }Marquee
    .message = Marquee: 上映中止のお知らせ: { $title }、{ $time }、{ $cinema }。予約番号 { $reference }: 代金は返金されます。

show_rescheduled =
    .subject = 上映時間変更のお知らせ
    .body =
        こんにちは。

        ご予約 { $reference } の上映時間が変更されました{ $previous }。

        { $title }
        { $time }
        { $cinema }
        座席: { $seats }

        座席はそのままです。お持ちのチケットは、新しい時間の上映に有効です。

        { $details }{ $tickets }

        Marquee
    .message = Marquee: 上映時間変更のお知らせ: { $title }、{ $time }、{ $cinema }{ $previous }。予約番号 { $reference }。

seats_moved =
    .subject = 座席変更のお知らせ
    .body =
        こんにちは。

        ご予約 { $reference } の座席が変更されました。

        { $title }
        { $time }
        { $cinema }
        座席: { $seats }

        料金は変わりません。{ $old_seats } のチケットは無効になりました。

        { $tickets }

        Marquee
    .message = Marquee: 座席変更のお知らせ: { $title }、{ $time }、{ $cinema }: { $seats }。予約番号 { $reference }。

hall_changed =
    .subject = スクリーンまたは座席の変更のお知らせ
    .body =
        こんにちは。

        ご予約 { $reference } のスクリーンまたは座席が変更されました。変更後の内容は次のとおりです。

        { $title }
        { $time }
        { $cinema }
        スクリーン: { $hall }
        座席: { $seats }

        料金は変わりません。印刷または保存済みのチケットでも入場できますが、変更前の座席が表示されています。{ $new_time }

        { $details }{ $tickets }

        Marquee
    .message = Marquee: スクリーン・座席の変更: { $title }、{ $time }{ $previous }、{ $cinema }、{ $hall }: { $seats }。予約番号 { $reference }。

tickets_exchanged =
    .subject = チケット交換のお知らせ
    .body =
        こんにちは。

        チケットを交換しました。新しいご予約は { $reference } です。

        { $title }
        { $time }
        { $cinema }
        座席: { $seats }{ $total }

        交換前の { $old_seats }{ $old_show }のチケットは無効になりました。

        { $details }{ $tickets }

        Marquee
    .message = Marquee: 座席変更のお知らせ: { $title }、{ $time }、{ $cinema }: { $seats }。予約番号 { $reference }。

seats_kept =
    .subject = ご予約のお知らせ（窓口でのお支払い）
    .body =
        こんにちは。

        次の座席をお取りしています。

        { $title }
        { $time }
        { $cinema }
        座席: { $seats }{ $total }

        { $deadline } までに窓口で予約番号 { $reference } またはお名前をお伝えのうえ、お支払いください。期限を過ぎると座席は再び販売されます。このメールはチケットではありません。{ $new_time }

        { $details }{ $page }Marquee
    .message = Marquee: ご予約: { $title }、{ $time }{ $previous }、{ $cinema }: { $seats }。{ $deadline } までに窓口でお支払いください。予約番号 { $reference }。

seats_offered =
    .subject = キャンセル待ち：お席をご用意しました
    .body =
        こんにちは。

        キャンセル待ちの順番になりました。次の座席をお取りしています。

        { $title }
        { $time }
        { $cinema }
        座席: { $seats }{ $total }

        { $deadline } までにお支払いいただくと、チケットを発行します。期限を過ぎると、座席は次の方にご案内します。ご不要の場合は、予約番号 { $reference } のページでお取り消しください。このメールはチケットではありません。{ $new_time }

        { $details }{ $page }Marquee
    .message = Marquee: お席をご用意しました: { $title }、{ $time }{ $previous }、{ $cinema }: { $seats }。{ $deadline } までにお支払いください。予約番号 { $reference }。

seats_released =
    .subject = ご予約取り消しのお知らせ
    .body =
        こんにちは。

        ご予約 { $reference } の次の座席は、映画館により取り消されました。

        { $title }
        { $time }
        { $cinema }
        座席: { $seats }

        この座席のお支払いは不要です。

        { $details }Marquee
    .message = Marquee: 座席 { $seats } は映画館により取り消されました: { $title }、{ $time }、{ $cinema }。予約番号 { $reference }。

order_canceled =
    .subject = チケットキャンセルのお知らせ
    .body =
        こんにちは。

        ご予約 { $reference } の次のチケットはキャンセルされ、無効になりました。

        { $title }
        { $time }
        { $cinema }
        座席: { $seats }

        { $details }Marquee
    .message = Marquee: チケットのキャンセル: { $title }、{ $time }、{ $cinema }: { $seats }。予約番号 { $reference }。

order_refunded =
    .subject = 返金のお知らせ
    .body =
        こんにちは。

        ご予約 { $reference } について返金があります。

        { $title }
        { $time }
        { $cinema }
        座席: { $seats }

        { $details }Marquee
    .message = Marquee: 返金のお知らせ: { $title }、{ $time }、{ $cinema }。予約番号 { $reference }。詳細はメールをご覧ください。

refund_owed =
    .subject = 未返金のお知らせ
    .body =
        こんにちは。

        ご予約 { $reference } の返金が完了していません。

        { $title }
        { $time }
        { $cinema }
        座席: { $seats }

        { $details }Marquee
    .message = Marquee: 未返金があります: { $title }、{ $time }、{ $cinema }。窓口で予約番号 { $reference } をお伝えください。

parts =
    .reservation_link =
        オンラインでのお支払いやキャンセルはこちら:

        { $link }
    .previous_in_mail = （変更前: { $time }）
    .previous_in_message = （変更前: { $time }）
    .total = 合計: { $amount }
    .new_time = 上映時刻も変更されました（変更前: { $time }）。
    .places = 自由席 { $count }席
    .wheelchair_places = 車椅子スペース { $count }席
    .more_seats = { $seats } ほか{ $count }席
    .tickets_link =
        チケットはこちらです。

        { $link }
    .tickets_in_account = チケットは、アカウントの予約の中にあります。
    .tickets_at_cinema = 映画館で予約番号 { $reference } をお伝えください。
    .tickets_attached = チケットを PDF で添付しました。入場時に QR コードをご提示ください。
    .old_show = （{ $title }、{ $time }）

details =
    .items = キャンセルされた飲食物:
    .refunded_items = この返金の対象となる飲食物:
    .paid = 差額 { $amount } をお支払いいただきました。
    .fee = 手数料 { $amount } を差し引きました。
    .no_refund = 返金はありません。
    .voucher = クーポンは再び使えます（少なくとも4週間有効です）。
    .valid_seats = { $seats } のチケットは引き続き有効です。
    .void_seats = { $seats } のチケットは無効になりました。
    .full_refund_after_move = ご都合が合わない場合は、{ $time } までキャンセルでき、手数料を含めて全額返金されます。
    .full_refund = 新しい時間のご都合が悪い場合は、{ $time } までキャンセルでき、手数料を含めて全額返金されます。
    .all_goes_back = 代金は、お支払いと同じ方法で返金されます。

refunds =
    .card = { $amount } は、お支払いに使われたカードまたは口座に返金されます。数日かかることがあります。
    .gift_card = ギフトカードが利用停止されていない場合、{ $amount } はそのカードに返金されます。
    .cash = { $amount } を現金でお返ししました。
    .cash_owed = { $amount } を現金でお返しします。窓口で予約番号 { $reference } を伝えてお受け取りください。
    .cash_of_exchange = { $amount } は現金で返金されます。まだの場合は、窓口で予約番号 { $reference } を伝えてお受け取りください。
    .original = { $amount } は、最初のチケットのお支払いと同じ方法で返金されます。
    .owed = { $amount } を返金できませんでした。映画館がお返ししますので、窓口で予約番号 { $reference } をお伝えください。
    .manual = 映画館が { $amount } を直接返金しました。
