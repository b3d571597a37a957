numeric =
    .time = %d.%m.%Y, %H:%M Uhr
    .date = %d.%m.%Y

verify =
    .subject = Bestätigen Sie Ihre E-Mail-Adresse
    .body =
        Guten Tag,

        diese Adresse wurde für ein Konto bei Marquee angegeben.

        { $access }

        Waren Sie das nicht? Dann brauchen Sie nichts zu tun.

        Marquee
    .link =
        Öffnen Sie diese Seite:

        { $link }

        oder geben Sie innerhalb eines Tages diesen Code ein:

        { $token }
    .code =
        Geben Sie innerhalb eines Tages diesen Code ein:

        { $token }

reset =
    .subject = Wählen Sie ein neues Passwort
    .body =
        Guten Tag,

        für Ihr Konto bei Marquee wurde ein neues Passwort angefordert.

        { $access }

        Waren Sie das nicht? Dann brauchen Sie nichts zu tun: Das alte Passwort bleibt gültig.

        Marquee
    .link =
        Öffnen Sie diese Seite:

        { $link }

        oder geben Sie innerhalb von 30 Minuten diesen Code ein, der einmal gilt:

        { $token }
    .code =
        Geben Sie innerhalb von 30 Minuten diesen Code ein, der einmal gilt:

        { $token }

invitation =
    .subject = Einladung in ein Team
    .body =
        Guten Tag,

        Sie sind bei Marquee in das Team dieses Unternehmens eingeladen:

        { $company }

        { $access }

        Sie kennen das Unternehmen nicht? Dann brauchen Sie nichts zu tun.

        Marquee
    .link =
        Öffnen Sie diese Seite:

        { $link }

        oder geben Sie innerhalb von sieben Tagen einmalig diesen Code ein:

        { $token }
    .code =
        Geben Sie innerhalb von sieben Tagen einmalig diesen Code ein:

        { $token }

password_changed =
    .subject = Ihr Passwort wurde geändert
    .body =
        Guten Tag,

        das Passwort Ihres Kontos bei Marquee wurde geändert.

        Waren Sie das nicht? Dann fordern Sie sofort ein neues an („Passwort vergessen“); damit enden alle Sitzungen.

        Marquee

health_alert =
    .subject = { $topic }: ein Problem auf { $site }
    .body =
        Guten Tag,

        eine Prüfung Ihres Ticketservers ist am { $time } fehlgeschlagen: { $topic }.

        Ursache (englisch): { $detail }

        Abhilfe (englisch): { $remedy }

        Sie erhalten diese E-Mail einmalig, weil Sie Admin sind. Diese Seite zeigt, ob das Problem noch besteht:

        { $link }

        Marquee

health_topic-database = Datenbank
health_topic-disk = Speicherplatz
health_topic-clock = Uhr
health_topic-certificate = Zertifikat
health_topic-mail = E-Mail
health_topic-payments = Zahlungen
health_topic-backup = Datensicherung

test_mail =
    .subject = Test-Mail
    .body =
        Guten Tag,

        Sie haben diese Test-Mail in den Einstellungen von Marquee
        angefordert. Tickets und Einladungen gehen denselben Weg.

second_factor_changed =
    .subject = Ihr zweiter Faktor wurde geändert
    .body =
        Guten Tag,

        der zweite Faktor Ihres Kontos bei Marquee wurde ein- oder ausgeschaltet, oder seine Ersatzcodes wurden erneuert.

        Waren Sie das nicht und haben auch nicht darum gebeten? Dann ändern Sie sofort Ihr Passwort und
        wenden Sie sich an Ihren Administrator.

        Marquee

owner_added =
    .subject = Ihr Unternehmen hat einen neuen Inhaber
    .body =
        Guten Tag,

        diese Person ist jetzt Inhaber von { $company }:

        { $name } ({ $email })

        Haben Sie das nicht erwartet? Dann entfernen Sie die Person sofort unter „Team“ und
        wenden Sie sich an Ihren Administrator.

        Marquee

owner_removed =
    .subject = Ihr Unternehmen hat einen Inhaber weniger
    .body =
        Guten Tag,

        diese Person ist nicht mehr Inhaber von { $company }:

        { $name } ({ $email })

        Haben Sie das nicht erwartet? Dann wenden Sie sich sofort an Ihren Administrator.

        Marquee

device_added =
    .subject = Ihrem Kino wurde ein Gerät hinzugefügt
    .body =
        Guten Tag,

        für { $company } wurde eine Kasse oder ein Scanner hinzugefügt.

        Gerät: { $device }

        Kino: { $cinema }

        Hinzugefügt von: { $name }

        Das Gerät braucht kein Passwort. Wenn es niemand im Team kennt,
        sperren Sie es unter Einstellungen, Geräte.

        Marquee

address_changed =
    .subject = Ihre E-Mail-Adresse wurde geändert
    .body =
        Guten Tag,

        Ihr Konto bei Marquee hat ab jetzt eine andere E-Mail-Adresse;
        diese Adresse bekommt keine Nachrichten mehr.

        Waren Sie das nicht? Dann wenden Sie sich an das Kino.

        Marquee

guest_links =
    .subject = Die Links zu Ihren Tickets
    .body =
        Guten Tag,

        Sie haben die Links zu den Tickets angefordert, die mit dieser Adresse gekauft wurden.

        { $links }

        Waren Sie das nicht? Dann brauchen Sie nichts zu tun: Die Links stehen nur in dieser E-Mail.

        Marquee
    .link =
        Gekauft am { $date }:
        { $link }

phone_code =
    .message = Marquee: { $code } ist der Code für Ihre Telefonnummer. Er gilt zehn Minuten.

distributor_return =
    .subject = Verleihabrechnung: { $cinema }, { $period }
    .body =
        Guten Tag,

        dies ist die Abrechnung von { $cinema } für die Filme von { $distributor }, { $period }.

        { $films }

        Die angehängte Datei hat eine Zeile je Vorstellung und Kategorie. Tickets, die nach dem Tag
        ihrer Vorstellung zurückgegeben wurden, sind negative Zeilen.

        Marquee
    .figures = Besucher: { $admissions }, brutto: { $gross }, netto: { $net }
    .period = { $from } bis { $to }

gift_card =
    .subject = Ihre Geschenkkarte für { $cinema }
    .bought = Vielen Dank. Hier ist der Code Ihrer Geschenkkarte für { $cinema } im Wert von { $amount }:
    .code = { $code }
    .sent = Wir senden sie auch an { $recipient }.
    .not_sent = An { $recipient } konnten wir sie nicht senden, weil diese Adresse gerade mehrere Geschenkkarten erhalten hat. Bitte geben Sie den Code selbst weiter.
    .order = Ihre Bestellung hat die Buchungsnummer { $reference }. Auf ihrer Seite finden Sie den Beleg.
    .gift_subject = Eine Geschenkkarte für { $cinema }
    .gift = { $sender } schenkt Ihnen eine Geschenkkarte für { $cinema } im Wert von { $amount }.
    .message = Nachricht von { $sender }: „{ $message }“
    .how_to_use = Geben Sie den Code beim Bezahlen online ein, oder zeigen Sie ihn an der Kasse. Ein Rest bleibt auf der Karte. Bewahren Sie den Code wie Bargeld auf.
    .refund_subject = Ihre Geschenkkarte wurde erstattet
    .refunded = { $cinema } hat Ihre Geschenkkarte zurückgenommen; ihr Code gilt nicht mehr. { $amount } gehen auf die Karte oder das Konto zurück, womit Sie bezahlt haben. Ist das Geld nach zehn Werktagen nicht da, fragen Sie bitte im Kino nach.
