ticket =
    .film = 影片
    .start = 开场
    .cinema = 影院
    .hall = 影厅
    .row = 排
    .seats = { $count ->
       *[other] 座位
    }
    .seat_list = 座位
    .tickets = 电影票
    .food = 餐饮
    .delay = 推迟 { $count } 分钟开场
    .group_code = 一码全员入场
    .single_code = 请在入场时出示
    .free_seating = 自由入座
    .wheelchair_place = 轮椅位
    .booking = 订单号 { $reference }
    .void = 已作废

receipt =
    .title = 收据
    .credit_note = 退款凭证
    .tax_id = 税号
    .total = 合计
    .net = 不含税
    .tax = 税额
    .cancellation_fee = 退票费
    .refund = 退款
    .rounding = 舍入

links =
    .open = 打开页面
    .open_booking = 查看订单
    .terms = 条款
    .privacy = 隐私政策
    .imprint = 经营者信息

calendar =
    .date = { $year }年{ $month }月{ $day }日星期{ $weekday }
    .date_day_first = { $year }年{ $month }月{ $day }日星期{ $weekday }
    .moment = { $date } { $time }
    .am = 上午{ $time }
    .pm = 下午{ $time }

weekday-1 = 一
weekday-2 = 二
weekday-3 = 三
weekday-4 = 四
weekday-5 = 五
weekday-6 = 六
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

category-adult = 成人
category-child = 儿童
category-senior = 长者
category-student = 学生

facts =
    .age_rating = 年龄分级：{ $name }
    .audio = 语言：{ $name }
    .subtitles = 字幕：{ $name }

attribute-imax = IMAX
attribute-70mm = 70 mm
attribute-4d = 4D
attribute-3d = 3D
attribute-35mm = 35 mm
attribute-dolby_atmos = Dolby Atmos
attribute-audio_description = 口述影像
attribute-captions = 无障碍字幕
attribute-sign_language = 手语
attribute-relaxed = 感官友好场
attribute-parent_baby = 亲子场
attribute-premiere = 首映
