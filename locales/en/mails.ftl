### Mails about accounts, companies, returns and gift cards. The HTML of a mail is derived from its paragraphs.

# Formats for strftime: the local time of a show, and a date.
numeric =
    .time = %Y-%m-%d %H:%M
    .date = %Y-%m-%d

# `$access` in a body is `link` or, without a page to link to, `code`.
verify =
    .subject = Confirm your email address
    .body =
        Hello,

        this address was given for an account at Marquee.

        { $access }

        Was it not you? Then do nothing.

        Marquee
    .link =
        Open this page:

        { $link }

        or use this code within a day:

        { $token }
    .code =
        Use this code within a day:

        { $token }

reset =
    .subject = Choose a new password
    .body =
        Hello,

        a new password was requested for your account at Marquee.

        { $access }

        Was it not you? Then do nothing: the old password stays valid.

        Marquee
    .link =
        Open this page:

        { $link }

        or use this code within 30 minutes, once:

        { $token }
    .code =
        Use this code within 30 minutes, once:

        { $token }

invitation =
    .subject = You are invited to join a team
    .body =
        Hello,

        you are invited to join the team of this company at Marquee:

        { $company }

        { $access }

        Do you not know the company? Then do nothing.

        Marquee
    .link =
        Open this page:

        { $link }

        or use this code within seven days, once:

        { $token }
    .code =
        Use this code within seven days, once:

        { $token }

password_changed =
    .subject = Your password was changed
    .body =
        Hello,

        the password of your account at Marquee was changed.

        Was it not you? Then request a new one at once
        ("forgot password"); that ends all sessions.

        Marquee

health_alert =
    .subject = { $topic }: a problem on { $site }
    .body =
        Hello,

        A check of your ticket server failed on { $time }: { $topic }.

        Cause: { $detail }

        What to do: { $remedy }

        You get this mail once, because you are an admin. This page shows whether the problem persists:

        { $link }

        Marquee

health_topic-database = Database
health_topic-disk = Disk
health_topic-clock = Clock
health_topic-certificate = Certificate
health_topic-mail = Mail
health_topic-payments = Payments
health_topic-backup = Backup

test_mail =
    .subject = Test mail
    .body =
        Hello,

        you asked for this test mail in the settings of Marquee.
        Tickets and invitations are sent in the same way.

second_factor_changed =
    .subject = Your second factor was changed
    .body =
        Hello,

        the second factor of your account at Marquee was turned on
        or off, or its recovery codes were replaced.

        Was it not you, and did you not ask for it? Then change your
        password at once, and tell your administrator.

        Marquee

owner_added =
    .subject = Your company has a new owner
    .body =
        Hello,

        this person is now an owner of { $company }:

        { $name } ({ $email })

        Did you not expect this? Then remove the person under Team
        at once, and tell your administrator.

        Marquee

owner_removed =
    .subject = Your company has lost an owner
    .body =
        Hello,

        this person is no longer an owner of { $company }:

        { $name } ({ $email })

        Did you not expect this? Then tell your administrator at once.

        Marquee

device_added =
    .subject = A device was added to your cinema
    .body =
        Hello,

        a till or a scanner was added for { $company }.

        Device: { $device }

        Cinema: { $cinema }

        Added by: { $name }

        It needs no password. If nobody in your team knows it,
        revoke it under Settings, Devices.

        Marquee

address_changed =
    .subject = Your email address was changed
    .body =
        Hello,

        your account at Marquee has another email address from now on;
        this address receives no more mail.

        Was it not you? Then write to the cinema.

        Marquee

# `$links` is `link` for each guest.
guest_links =
    .subject = The links to your tickets
    .body =
        Hello,

        you asked for the links to the tickets that were bought with this address.

        { $links }

        Was it not you? Then do nothing: only this mail contains the links.

        Marquee
    .link =
        Bought on { $date }:
        { $link }

phone_code =
    .message = Marquee: { $code } is the code for your phone number. It is valid for ten minutes.

# `$films` is the title and `figures` for each film. `period` is for more than one day.
distributor_return =
    .subject = Box office return: { $cinema }, { $period }
    .body =
        Hello,

        this is the return of { $cinema } for the films of { $distributor }, { $period }.

        { $films }

        The attached file has a row for each show and category. Tickets that were returned
        after the day of their show are negative rows.

        Marquee
    .figures = Admissions: { $admissions }, gross: { $gross }, net of tax: { $net }
    .period = { $from } to { $to }

# Subjects and paragraphs.
gift_card =
    .subject = Your gift card for { $cinema }
    .bought = Thank you. Here is the code of your gift card for { $cinema }, worth { $amount }:
    .code = { $code }
    .sent = We are also sending it to { $recipient }.
    .not_sent = We could not send it to { $recipient }, who has just received several gift cards. Please pass the code on yourself.
    .order = Your order has the reference { $reference }. Its page has the receipt.
    .gift_subject = A gift card for { $cinema }
    .gift = { $sender } has given you a gift card for { $cinema }, worth { $amount }.
    .message = Message from { $sender }: “{ $message }”
    .how_to_use = Enter the code when you pay online, or show it at the box office. What you do not spend stays on the card. Keep the code as safe as cash.
    .refund_subject = Your gift card was refunded
    .refunded = { $cinema } has taken back your gift card, and its code is no longer valid. { $amount } goes back to the card or account that you paid with. If it has not arrived after ten business days, please ask the cinema.
