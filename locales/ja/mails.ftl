numeric =
    .time = %Y年%-m月%-d日 %H:%M
    .date = %Y年%-m月%-d日

verify =
    .subject = メールアドレスの確認
    .body =
        こんにちは。

        このメールアドレスが Marquee のアカウントに登録されました。

        { $access }

        お心当たりがない場合は、何もする必要はありません。

        Marquee
    .link =
        次のページを開いてください。

        { $link }

        または、24時間以内に次のコードを入力してください。

        { $token }
    .code =
        24時間以内に次のコードを入力してください。

        { $token }

reset =
    .subject = 新しいパスワードの設定
    .body =
        こんにちは。

        Marquee のアカウントに、新しいパスワードの設定が申し込まれました。

        { $access }

        お心当たりがない場合は、何もする必要はありません。今までのパスワードを引き続きご利用いただけます。

        Marquee
    .link =
        次のページを開いてください。

        { $link }

        または、30分以内に次のコードを入力してください。一度だけ有効です。

        { $token }
    .code =
        30分以内に次のコードを入力してください。一度だけ有効です。

        { $token }

invitation =
    .subject = チームへの招待
    .body =
        こんにちは。

        Marquee で次の会社のチームに招待されました。

        { $company }

        { $access }

        お心当たりがない場合は、何もする必要はありません。

        Marquee
    .link =
        次のページを開いてください。

        { $link }

        または、7日以内に次のコードを入力してください（1回のみ有効）。

        { $token }
    .code =
        7日以内に次のコードを入力してください（1回のみ有効）。

        { $token }

password_changed =
    .subject = パスワードが変更されました
    .body =
        こんにちは。

        Marquee のアカウントのパスワードが変更されました。

        お心当たりがない場合は、すぐに「パスワードをお忘れですか」から新しいパスワードを設定してください。
        すべてのセッションが終了します。

        Marquee

health_alert =
    .subject = { $topic }：{ $site } で問題が発生しました
    .body =
        管理者様

        { $time } にチケットサーバーの点検で問題が見つかりました：{ $topic }

        原因（英語）：{ $detail }

        対処方法（英語）：{ $remedy }

        このメールは管理者に一度だけ送信されます。現在の状態は次のページで確認できます。

        { $link }

        Marquee

health_topic-database = データベース
health_topic-disk = ディスク
health_topic-clock = 時計
health_topic-certificate = 証明書
health_topic-mail = メール
health_topic-payments = 決済
health_topic-backup = バックアップ

test_mail =
    .subject = テストメール
    .body =
        こんにちは。

        これは Marquee の設定画面から送信されたテストメールです。
        チケットや招待メールも同じ方法で送信されます。

second_factor_changed =
    .subject = 2段階認証の設定が変更されました
    .body =
        こんにちは。

        Marquee のアカウントの2段階認証が有効または無効になったか、リカバリーコードが再発行されました。

        お心当たりがない場合は、すぐにパスワードを変更し、管理者にご連絡ください。

        Marquee

owner_added =
    .subject = 会社に新しいオーナーが追加されました
    .body =
        こんにちは。

        次の方が { $company } のオーナーになりました。

        { $name } ({ $email })

        お心当たりがない場合は、すぐに「Team」でこの方を削除し、管理者にご連絡ください。

        Marquee

owner_removed =
    .subject = 会社のオーナーが削除されました
    .body =
        こんにちは。

        次の方は { $company } のオーナーではなくなりました。

        { $name } ({ $email })

        お心当たりがない場合は、すぐに管理者にご連絡ください。

        Marquee

device_added =
    .subject = 映画館に端末が追加されました
    .body =
        こんにちは。

        { $company } にレジまたはスキャナーが追加されました。

        端末：{ $device }

        映画館：{ $cinema }

        追加した人：{ $name }

        この端末はパスワードなしで使えます。チームの誰にも心当たりがない場合は、「Settings」の「Devices」で無効にしてください。

        Marquee

address_changed =
    .subject = メールアドレスが変更されました
    .body =
        こんにちは。

        Marquee のアカウントのメールアドレスが変更されました。
        今後、このアドレスにメールは届きません。

        お心当たりがない場合は、映画館にご連絡ください。

        Marquee

guest_links =
    .subject = チケットへのリンク
    .body =
        こんにちは。

        このメールアドレスで購入されたチケットへのリンクをお送りします。

        { $links }

        お心当たりがない場合は、何もする必要はありません。リンクはこのメールにのみ記載されています。

        Marquee
    .link =
        { $date } のご購入:
        { $link }

phone_code =
    .message = Marquee: 電話番号の確認コードは { $code } です。10分間有効です。

distributor_return =
    .subject = 興行成績報告：{ $cinema }、{ $period }
    .body =
        こんにちは。

        { $cinema } における { $distributor } 配給作品の興行成績（{ $period }）をお送りします。

        { $films }

        添付ファイルには、上映回と券種ごとに1行ずつ記載しています。
        上映日より後に払い戻されたチケットは、マイナスの行になります。

        Marquee
    .figures = 動員：{ $admissions }、税込：{ $gross }、税抜：{ $net }
    .period = { $from }～{ $to }

gift_card =
    .subject = { $cinema }のギフトカード
    .bought = ご購入ありがとうございます。{ $cinema }のギフトカード（{ $amount }分）のコードはこちらです。
    .code = { $code }
    .sent = { $recipient } にもお送りします。
    .not_sent = { $recipient } には直前に複数のギフトカードが届いているため、送信できませんでした。コードを直接お伝えください。
    .order = ご注文の予約番号は { $reference } です。領収書はご注文のページでご確認いただけます。
    .gift_subject = { $cinema }のギフトカードが届きました
    .gift = { $sender }様から、{ $cinema }のギフトカード（{ $amount }分）が贈られました。
    .message = { $sender }様からのメッセージ：「{ $message }」
    .how_to_use = オンラインでのお支払い時にコードを入力するか、窓口でご提示ください。残高はカードに残ります。コードは現金と同様に大切に保管してください。
    .refund_subject = ギフトカードの払い戻し
    .refunded = { $cinema }がギフトカードの販売を取り消したため、コードは無効になりました。{ $amount }をお支払いに使われたカードまたは口座に返金します。10営業日を過ぎても返金がない場合は、映画館にお問い合わせください。
