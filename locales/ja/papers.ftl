ticket =
    .film = 作品
    .start = 開映
    .cinema = 映画館
    .hall = スクリーン
    .row = 列
    .seats = { $count ->
       *[other] 座席
    }
    .seat_list = 座席
    .tickets = チケット
    .food = フード・ドリンク
    .delay = { $count }分遅れて開映
    .group_code = 1つのコードで全員入場できます
    .single_code = 入場時にご提示ください
    .free_seating = 自由席
    .wheelchair_place = 車椅子スペース
    .booking = 予約番号 { $reference }
    .void = 無効

receipt =
    .title = 領収書
    .credit_note = 返金明細書
    .tax_id = 登録番号
    .total = 合計
    .net = 税抜
    .tax = 税
    .cancellation_fee = キャンセル料
    .refund = 返金
    .rounding = 端数調整

links =
    .open = ページを開く
    .open_booking = 予約を開く
    .terms = 利用規約
    .privacy = プライバシー
    .imprint = 運営者情報

calendar =
    .date = { $year }年{ $month }月{ $day }日({ $weekday })
    .date_day_first = { $year }年{ $month }月{ $day }日({ $weekday })
    .moment = { $date } { $time }
    .am = 午前{ $time }
    .pm = 午後{ $time }

weekday-1 = 月
weekday-2 = 火
weekday-3 = 水
weekday-4 = 木
weekday-5 = 金
weekday-6 = 土
weekday-7 = 日

month-1 = 1
month-2 = 2
month-3 = 3
month-4 = 4
month-5 = 5
month-6 = 6
month-7 = 7
month-8 = 8
month-9 = 9
month-10 = 10
month-11 = 11
month-12 = 12

category-adult = 一般
category-child = 小人
category-senior = シニア
category-student = 学生

facts =
    .age_rating = 年齢区分: { $name }
    .audio = 音声: { $name }
    .subtitles = 字幕: { $name }

attribute-imax = IMAX
attribute-70mm = 70 mm
attribute-4d = 4D
attribute-3d = 3D
attribute-35mm = 35 mm
attribute-dolby_atmos = Dolby Atmos
attribute-audio_description = 音声ガイド
attribute-captions = バリアフリー字幕
attribute-sign_language = 手話
attribute-relaxed = フレンドリー上映
attribute-parent_baby = 親子上映
attribute-premiere = プレミア上映
