numeric =
    .time = %Y年%-m月%-d日 %H:%M
    .date = %Y年%-m月%-d日

verify =
    .subject = 请确认您的电子邮箱
    .body =
        您好：

        有人用这个邮箱注册了 Marquee 账户。

        { $access }

        如果不是您本人操作，无需理会本邮件。

        Marquee
    .link =
        请打开此页面：

        { $link }

        或在 24 小时内输入此验证码：

        { $token }
    .code =
        请在 24 小时内输入此验证码：

        { $token }

reset =
    .subject = 请设置新密码
    .body =
        您好：

        有人为您的 Marquee 账户申请了新密码。

        { $access }

        如果不是您本人操作，无需理会本邮件，原密码仍然有效。

        Marquee
    .link =
        请打开此页面：

        { $link }

        或在 30 分钟内输入此验证码，仅可使用一次：

        { $token }
    .code =
        请在 30 分钟内输入此验证码，仅可使用一次：

        { $token }

invitation =
    .subject = 邀请您加入团队
    .body =
        您好：

        以下公司邀请您加入其在 Marquee 的团队：

        { $company }

        { $access }

        如果您不认识这家公司，无需理会本邮件。

        Marquee
    .link =
        请打开此页面：

        { $link }

        或在 7 天内输入此验证码（仅可使用一次）：

        { $token }
    .code =
        请在 7 天内输入此验证码（仅可使用一次）：

        { $token }

password_changed =
    .subject = 您的密码已更改
    .body =
        您好：

        您的 Marquee 账户密码已更改。

        如果不是您本人操作，请立即通过“忘记密码”重新设置，所有登录会话将随之结束。

        Marquee

health_alert =
    .subject = { $topic }：{ $site } 出现问题
    .body =
        您好：

        售票服务器的一项检查于 { $time } 未通过：{ $topic }。

        原因（英文）：{ $detail }

        处理方法（英文）：{ $remedy }

        此邮件仅向管理员发送一次。可在以下页面查看问题是否仍然存在：

        { $link }

        Marquee

health_topic-database = 数据库
health_topic-disk = 磁盘
health_topic-clock = 时钟
health_topic-certificate = 证书
health_topic-mail = 邮件
health_topic-payments = 支付
health_topic-backup = 备份

test_mail =
    .subject = 测试邮件
    .body =
        您好：

        这是您在 Marquee 的设置中发送的测试邮件。
        电影票和邀请也以同样的方式发送。

second_factor_changed =
    .subject = 您的两步验证设置已更改
    .body =
        您好：

        您的 Marquee 账户已开启或关闭两步验证，或已更换恢复码。

        如果不是您本人操作或申请的，请立即更改密码并联系管理员。

        Marquee

owner_added =
    .subject = 您的公司新增了一位所有者
    .body =
        您好：

        以下人员已成为 { $company } 的所有者：

        { $name } ({ $email })

        如果您对此不知情，请立即在“Team”中移除此人并联系管理员。

        Marquee

owner_removed =
    .subject = 您的公司移除了一位所有者
    .body =
        您好：

        以下人员不再是 { $company } 的所有者：

        { $name } ({ $email })

        如果您对此不知情，请立即联系管理员。

        Marquee

device_added =
    .subject = 您的影院新增了一台设备
    .body =
        您好：

        { $company } 新增了一台收银机或检票机。

        设备：{ $device }

        影院：{ $cinema }

        添加人：{ $name }

        该设备无需密码即可使用。如果团队中无人知晓，请在“Settings”的“Devices”中将其停用。

        Marquee

address_changed =
    .subject = 您的电子邮箱已更改
    .body =
        您好：

        您的 Marquee 账户现在使用另一个电子邮箱，本邮箱将不再收到邮件。

        如果不是您本人操作，请联系影院。

        Marquee

guest_links =
    .subject = 您的电影票链接
    .body =
        您好：

        应您的要求，以下是用这个邮箱购买的电影票的链接。

        { $links }

        如果不是您本人操作，无需理会：这些链接只出现在本邮件中。

        Marquee
    .link =
        购买于 { $date }：
        { $link }

phone_code =
    .message = Marquee：您的手机验证码是 { $code }，十分钟内有效。

distributor_return =
    .subject = 票房报表：{ $cinema }，{ $period }
    .body =
        您好：

        这是 { $cinema } 放映 { $distributor } 发行影片的票房报表（{ $period }）。

        { $films }

        附件中每个场次和票种各占一行。放映日之后退回的票以负数行列出。

        Marquee
    .figures = 人次：{ $admissions }，含税票房：{ $gross }，不含税票房：{ $net }
    .period = { $from }至{ $to }

gift_card =
    .subject = 您的{ $cinema }礼品卡
    .bought = 感谢您的购买。这是您的{ $cinema }礼品卡（面值 { $amount }）的代码：
    .code = { $code }
    .sent = 我们也会将它发送至 { $recipient }。
    .not_sent = { $recipient } 刚刚收到了多张礼品卡，因此我们未能发送。请您自行转告代码。
    .order = 您的订单编号为 { $reference }。收据可在订单页面查看。
    .gift_subject = 您收到一张{ $cinema }礼品卡
    .gift = { $sender }送给您一张{ $cinema }礼品卡，面值 { $amount }。
    .message = { $sender }的留言：“{ $message }”
    .how_to_use = 在线支付时输入代码，或在售票处出示。未用完的金额会保留在卡内。请像保管现金一样保管代码。
    .refund_subject = 您的礼品卡已退款
    .refunded = { $cinema }已收回您的礼品卡，其代码不再有效。{ $amount } 将退回您付款所用的银行卡或账户。如十个工作日后仍未到账，请联系影院。
