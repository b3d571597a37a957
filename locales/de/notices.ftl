order_confirmed =
    .subject = Ihre Tickets
    .body =
        Guten Tag,

        Ihre Buchung { $reference } ist bezahlt:

        { $title }
        { $time }
        { $cinema }
        Plätze: { $seats }{ $total }

        { $details }{ $tickets }

        Marquee
    .message = Marquee: { $title }, { $time }, { $cinema }. Bezahlt: { $seats }. Buchung { $reference }.

show_canceled =
    .subject = Ihre Vorstellung fällt aus
    .body =
        Guten Tag,

        das Kino hat die Vorstellung Ihrer Buchung { $reference } abgesagt:

        { $title }
        { $time }
        { $cinema }
        Plätze: { $seats }

        { $details }Marquee
    .message = Marquee: vom Kino abgesagt: { $title }, { $time }, { $cinema }. Buchung { $reference }: Sie bekommen Ihr Geld zurück.

show_rescheduled =
    .subject = Ihre Vorstellung beginnt zu einer anderen Zeit
    .body =
        Guten Tag,

        die Vorstellung Ihrer Buchung { $reference } hat eine neue Zeit{ $previous }:

        { $title }
        { $time }
        { $cinema }
        Plätze: { $seats }

        Ihre Plätze bleiben Ihnen, und Ihre Tickets gelten für die neue Zeit.

        { $details }{ $tickets }

        Marquee
    .message = Marquee: neue Zeit: { $title }, { $time }, { $cinema }{ $previous }. Buchung { $reference }.

seats_moved =
    .subject = Sie haben andere Plätze
    .body =
        Guten Tag,

        die Plätze Ihrer Buchung { $reference } wurden geändert:

        { $title }
        { $time }
        { $cinema }
        Plätze: { $seats }

        Der Preis bleibt gleich. Ihre Tickets für { $old_seats } gelten nicht mehr.

        { $tickets }

        Marquee
    .message = Marquee: andere Plätze für { $title }, { $time }, { $cinema }: { $seats }. Buchung { $reference }.

hall_changed =
    .subject = Ihre Vorstellung hat einen anderen Saal oder andere Plätze
    .body =
        Guten Tag,

        das Kino hat den Saal oder die Plätze Ihrer Buchung { $reference } geändert. Jetzt gilt:

        { $title }
        { $time }
        { $cinema }
        Saal: { $hall }
        Plätze: { $seats }

        Der Preis bleibt gleich. Gedruckte oder gespeicherte Tickets gelten weiter, nennen aber die alten Plätze.{ $new_time }

        { $details }{ $tickets }

        Marquee
    .message = Marquee: neuer Saal oder neue Plätze: { $title }, { $time }{ $previous }, { $cinema }, { $hall }: { $seats }. Buchung { $reference }.

tickets_exchanged =
    .subject = Ihre Tickets wurden umgetauscht
    .body =
        Guten Tag,

        Ihre Tickets wurden umgetauscht. Ihre neue Buchung ist { $reference }:

        { $title }
        { $time }
        { $cinema }
        Plätze: { $seats }{ $total }

        Ihre bisherigen Tickets für { $old_seats }{ $old_show } gelten nicht mehr.

        { $details }{ $tickets }

        Marquee
    .message = Marquee: andere Plätze für { $title }, { $time }, { $cinema }: { $seats }. Buchung { $reference }.

seats_kept =
    .subject = Ihre Reservierung: Zahlung an der Kasse
    .body =
        Guten Tag,

        diese Plätze sind für Sie reserviert:

        { $title }
        { $time }
        { $cinema }
        Plätze: { $seats }{ $total }

        Bezahlen Sie bis { $deadline } an der Kasse, und nennen Sie die Buchungsnummer { $reference } oder Ihren Namen. Danach gehen die Plätze wieder in den Verkauf. Diese E-Mail ist kein Ticket.{ $new_time }

        { $details }{ $page }Marquee
    .message = Marquee: reserviert: { $title }, { $time }{ $previous }, { $cinema }: { $seats }. Zahlung an der Kasse bis { $deadline }. Buchung { $reference }.

seats_offered =
    .subject = Warteliste: Für Sie sind Plätze frei
    .body =
        Guten Tag,

        Sie sind auf der Warteliste an der Reihe. Diese Plätze halten wir für Sie frei:

        { $title }
        { $time }
        { $cinema }
        Plätze: { $seats }{ $total }

        Bezahlen Sie bis { $deadline }, um Ihre Tickets zu erhalten. Danach gehen die Plätze an die nächste Person. Wenn Sie sie nicht brauchen, geben Sie sie bitte auf der Seite der Buchung { $reference } frei. Diese E-Mail ist kein Ticket.{ $new_time }

        { $details }{ $page }Marquee
    .message = Marquee: für Sie frei: { $title }, { $time }{ $previous }, { $cinema }: { $seats }. Zahlung bis { $deadline }. Buchung { $reference }.

seats_released =
    .subject = Ihre Reservierung wurde storniert
    .body =
        Guten Tag,

        das Kino hat diese Plätze Ihrer Reservierung { $reference } storniert:

        { $title }
        { $time }
        { $cinema }
        Plätze: { $seats }

        Sie müssen dafür nichts bezahlen.

        { $details }Marquee
    .message = Marquee: Das Kino hat Ihre Plätze { $seats } storniert: { $title }, { $time }, { $cinema }. Buchung { $reference }.

order_canceled =
    .subject = Ihre Tickets wurden storniert
    .body =
        Guten Tag,

        diese Tickets Ihrer Buchung { $reference } wurden storniert und gelten nicht mehr:

        { $title }
        { $time }
        { $cinema }
        Plätze: { $seats }

        { $details }Marquee
    .message = Marquee: Tickets storniert: { $title }, { $time }, { $cinema }: { $seats }. Buchung { $reference }.

order_refunded =
    .subject = Ihre Erstattung
    .body =
        Guten Tag,

        zu Ihrer Buchung { $reference } gibt es eine Erstattung:

        { $title }
        { $time }
        { $cinema }
        Plätze: { $seats }

        { $details }Marquee
    .message = Marquee: Erstattung für { $title }, { $time }, { $cinema }. Buchung { $reference }. Näheres steht in Ihrer E-Mail.

refund_owed =
    .subject = Das Kino schuldet Ihnen Geld
    .body =
        Guten Tag,

        eine Erstattung zu Ihrer Buchung { $reference } hat Sie nicht erreicht:

        { $title }
        { $time }
        { $cinema }
        Plätze: { $seats }

        { $details }Marquee
    .message = Marquee: { $cinema } schuldet Ihnen Geld für { $title }, { $time }. Nennen Sie an der Kasse die Buchung { $reference }.

parts =
    .reservation_link =
        Hier können Sie online bezahlen oder stornieren:

        { $link }
    .previous_in_mail = {" "}(bisher { $time })
    .previous_in_message = , nicht { $time }
    .total = Gesamtbetrag: { $amount }
    .new_time = {" "}Auch die Uhrzeit hat sich geändert: bisher { $time }.
    .places = { $count } x freie Platzwahl
    .wheelchair_places = { $count } x Rollstuhlplatz
    .more_seats = { $seats } und { $count } weitere
    .tickets_link =
        Ihre Tickets finden Sie hier:

        { $link }
    .tickets_in_account = Ihre Tickets finden Sie bei der Buchung in Ihrem Konto.
    .tickets_at_cinema = Nennen Sie im Kino die Buchungsnummer { $reference }.
    .tickets_attached = Ihre Tickets finden Sie als PDF im Anhang. Zeigen Sie den QR-Code am Einlass vor.
    .old_show = {" "}({ $title }, { $time })

details =
    .items = Stornierte Speisen und Getränke:
    .refunded_items = Speisen und Getränke in dieser Erstattung:
    .paid = Sie haben eine Differenz von { $amount } bezahlt.
    .fee = Eine Gebühr von { $amount } wurde abgezogen.
    .no_refund = Es wird kein Geld erstattet.
    .voucher = Ihren Gutschein können Sie wieder einlösen, noch mindestens vier Wochen lang.
    .valid_seats = Ihre Tickets für { $seats } bleiben gültig.
    .void_seats = Ihre Tickets für { $seats } gelten nicht mehr.
    .full_refund_after_move = Wenn Ihnen diese Änderung nicht passt, können Sie bis { $time } stornieren und erhalten alles zurück, mit allen Gebühren.
    .full_refund = Passt Ihnen die neue Zeit nicht, können Sie bis { $time } stornieren und bekommen den vollen Preis samt Gebühren zurück.
    .all_goes_back = Was Sie bezahlt haben, bekommen Sie auf demselben Weg zurück.

refunds =
    .card = { $amount } gehen auf die Karte oder das Konto zurück, womit Sie bezahlt haben. Das kann einige Tage dauern.
    .gift_card = { $amount } werden Ihrer Geschenkkarte gutgeschrieben, sofern sie nicht gesperrt ist.
    .cash = { $amount } wurden bar ausgezahlt.
    .cash_owed = { $amount } liegen in bar für Sie bereit: Holen Sie das Geld mit der Buchungsnummer { $reference } an der Kasse ab.
    .cash_of_exchange = { $amount } werden bar erstattet. Falls Sie das Geld noch nicht haben, holen Sie es mit der Buchungsnummer { $reference } an der Kasse ab.
    .original = { $amount } bekommen Sie auf dem Weg zurück, auf dem Sie Ihre ersten Tickets bezahlt haben.
    .owed = { $amount } konnten nicht an Sie zurückgezahlt werden. Das Kino schuldet Ihnen den Betrag: Nennen Sie an der Kasse die Buchungsnummer { $reference }.
    .manual = Das Kino hat Ihnen { $amount } direkt zurückgezahlt.
