order_confirmed =
    .subject = Twoje bilety
    .body =
        Dzień dobry,

        Twoja rezerwacja { $reference } jest opłacona:

        { $title }
        { $time }
        { $cinema }
        Miejsca: { $seats }{ $total }

        { $details }{ $tickets }

        Marquee
    .message = Marquee: { $title }, { $time }, { $cinema }. Opłacono: { $seats }. Rezerwacja { $reference }.

show_canceled =
    .subject = Twój seans został odwołany
    .body =
        Dzień dobry,

        kino odwołało seans z Twojej rezerwacji { $reference }:

        { $title }
        { $time }
        { $cinema }
        Miejsca: { $seats }

        { $details }Marquee
    .message = Marquee: kino odwołało seans: { $title }, { $time }, { $cinema }. Rezerwacja { $reference }: zwrócimy pieniądze.

show_rescheduled =
    .subject = Twój seans ma nową godzinę
    .body =
        Dzień dobry,

        seans z Twojej rezerwacji { $reference } ma nowy termin{ $previous }:

        { $title }
        { $time }
        { $cinema }
        Miejsca: { $seats }

        Miejsca pozostają Twoje, a bilety są ważne w nowym terminie.

        { $details }{ $tickets }

        Marquee
    .message = Marquee: nowy termin: { $title }, { $time }, { $cinema }{ $previous }. Rezerwacja { $reference }.

seats_moved =
    .subject = Masz inne miejsca
    .body =
        Dzień dobry,

        zmieniliśmy miejsca w Twojej rezerwacji { $reference }:

        { $title }
        { $time }
        { $cinema }
        Miejsca: { $seats }

        Cena się nie zmienia. Bilety na miejsca { $old_seats } są już nieważne.

        { $tickets }

        Marquee
    .message = Marquee: nowe miejsca: { $title }, { $time }, { $cinema }: { $seats }. Rezerwacja { $reference }.

hall_changed =
    .subject = Twój seans ma inną salę lub inne miejsca
    .body =
        Dzień dobry,

        kino zmieniło salę lub miejsca w Twojej rezerwacji { $reference }. Teraz obowiązuje:

        { $title }
        { $time }
        { $cinema }
        Sala: { $hall }
        Miejsca: { $seats }

        Cena się nie zmienia. Wydrukowane lub zapisane bilety pozostają ważne, ale pokazują stare miejsca.{ $new_time }

        { $details }{ $tickets }

        Marquee
    .message = Marquee: nowa sala lub miejsca: { $title }, { $time }{ $previous }, { $cinema }, { $hall }: { $seats }. Rezerwacja { $reference }.

tickets_exchanged =
    .subject = Twoje bilety zostały wymienione
    .body =
        Dzień dobry,

        wymieniliśmy Twoje bilety. Twoja nowa rezerwacja to { $reference }:

        { $title }
        { $time }
        { $cinema }
        Miejsca: { $seats }{ $total }

        Poprzednie bilety na miejsca { $old_seats }{ $old_show } są już nieważne.

        { $details }{ $tickets }

        Marquee
    .message = Marquee: nowe miejsca: { $title }, { $time }, { $cinema }: { $seats }. Rezerwacja { $reference }.

seats_kept =
    .subject = Twoja rezerwacja: płatność w kasie
    .body =
        Dzień dobry,

        te miejsca są dla Ciebie zarezerwowane:

        { $title }
        { $time }
        { $cinema }
        Miejsca: { $seats }{ $total }

        Zapłać w kasie do { $deadline }, podając numer { $reference } lub nazwisko. Potem miejsca wrócą do sprzedaży. Ta wiadomość nie jest biletem.{ $new_time }

        { $details }{ $page }Marquee
    .message = Marquee: zarezerwowano: { $title }, { $time }{ $previous }, { $cinema }: { $seats }. Zapłać w kasie do { $deadline }. Rezerwacja { $reference }.

seats_offered =
    .subject = Lista oczekujących: mamy dla Ciebie miejsca
    .body =
        Dzień dobry,

        nadeszła Twoja kolej na liście oczekujących. Te miejsca czekają na Ciebie:

        { $title }
        { $time }
        { $cinema }
        Miejsca: { $seats }{ $total }

        Zapłać do { $deadline }, aby otrzymać bilety. Potem miejsca otrzyma następna osoba. Jeśli ich nie potrzebujesz, zwolnij je na stronie rezerwacji { $reference }. Ta wiadomość nie jest biletem.{ $new_time }

        { $details }{ $page }Marquee
    .message = Marquee: miejsca dla Ciebie: { $title }, { $time }{ $previous }, { $cinema }: { $seats }. Zapłać do { $deadline }. Rezerwacja { $reference }.

seats_released =
    .subject = Twoja rezerwacja została anulowana
    .body =
        Dzień dobry,

        kino anulowało te miejsca z Twojej rezerwacji { $reference }:

        { $title }
        { $time }
        { $cinema }
        Miejsca: { $seats }

        Nie musisz za nie płacić.

        { $details }Marquee
    .message = Marquee: kino anulowało Twoje miejsca { $seats }: { $title }, { $time }, { $cinema }. Rezerwacja { $reference }.

order_canceled =
    .subject = Twoje bilety zostały anulowane
    .body =
        Dzień dobry,

        te bilety z Twojej rezerwacji { $reference } zostały anulowane i są już nieważne:

        { $title }
        { $time }
        { $cinema }
        Miejsca: { $seats }

        { $details }Marquee
    .message = Marquee: anulowano bilety: { $title }, { $time }, { $cinema }: { $seats }. Rezerwacja { $reference }.

order_refunded =
    .subject = Twój zwrot
    .body =
        Dzień dobry,

        do Twojej rezerwacji { $reference } przyznano zwrot:

        { $title }
        { $time }
        { $cinema }
        Miejsca: { $seats }

        { $details }Marquee
    .message = Marquee: zwrot za { $title }, { $time }, { $cinema }. Rezerwacja { $reference }. Szczegóły w e-mailu.

refund_owed =
    .subject = Kino jest Ci winne pieniądze
    .body =
        Dzień dobry,

        zwrot za Twoją rezerwację { $reference } do Ciebie nie dotarł:

        { $title }
        { $time }
        { $cinema }
        Miejsca: { $seats }

        { $details }Marquee
    .message = Marquee: { $cinema } ma dla Ciebie zwrot za { $title }, { $time }. Podaj w kasie numer rezerwacji { $reference }.

parts =
    .reservation_link =
        Tutaj możesz zapłacić online lub zrezygnować:

        { $link }
    .previous_in_mail = {" "}(poprzednio { $time })
    .previous_in_message = , a nie { $time }
    .total = Razem: { $amount }
    .new_time = {" "}Zmieniła się też godzina: poprzednio { $time }.
    .places = { $count } x miejsce nienumerowane
    .wheelchair_places = { $count } x miejsce dla wózka
    .more_seats = { $seats } i jeszcze { $count }
    .tickets_link =
        Twoje bilety są tutaj:

        { $link }
    .tickets_in_account = Bilety znajdziesz przy rezerwacji na swoim koncie.
    .tickets_at_cinema = W kinie podaj numer rezerwacji { $reference }.
    .tickets_attached = Bilety są w załączonym pliku PDF. Pokaż kod QR przy wejściu.
    .old_show = {" "}({ $title }, { $time })

details =
    .items = Anulowane przekąski i napoje:
    .refunded_items = Przekąski i napoje objęte tym zwrotem:
    .paid = Dopłacono różnicę: { $amount }.
    .fee = Potrącono opłatę w wysokości { $amount }.
    .no_refund = Nie ma kwoty do zwrotu.
    .voucher = Kupon można wykorzystać ponownie, przez co najmniej cztery tygodnie.
    .valid_seats = Bilety na miejsca { $seats } pozostają ważne.
    .void_seats = Bilety na miejsca { $seats } są już nieważne.
    .full_refund_after_move = Jeśli ta zmiana Ci nie odpowiada, możesz zrezygnować do { $time } i otrzymać pełny zwrot, wraz z opłatami.
    .full_refund = Jeśli nowy termin Ci nie odpowiada, możesz zrezygnować do { $time } i otrzymać pełny zwrot wraz z opłatami.
    .all_goes_back = Zwrócimy pieniądze tą samą drogą, którą przyszła płatność.

refunds =
    .card = Kwota { $amount } wróci na kartę lub konto użyte do płatności. Może to potrwać kilka dni.
    .gift_card = Kwota { $amount } wróci na Twoją kartę podarunkową, o ile karta nie jest zablokowana.
    .cash = Kwotę { $amount } zwrócono w gotówce.
    .cash_owed = Kwota { $amount } czeka na Ciebie w gotówce: odbierz ją w kasie, podając numer rezerwacji { $reference }.
    .cash_of_exchange = Kwotę { $amount } zwracamy w gotówce. Jeśli jeszcze jej nie masz, odbierz ją w kasie, podając numer rezerwacji { $reference }.
    .original = Kwota { $amount } wróci tą samą drogą, którą opłacono pierwsze bilety.
    .owed = Nie udało się zwrócić kwoty { $amount }. Kino jest Ci ją winne: zgłoś się do kasy z numerem rezerwacji { $reference }.
    .manual = Kino zwróciło Ci { $amount } bezpośrednio.
