numeric =
    .time = %d.%m.%Y, godz. %H:%M
    .date = %d.%m.%Y

verify =
    .subject = Potwierdź swój adres e-mail
    .body =
        Dzień dobry,

        ten adres podano przy zakładaniu konta w Marquee.

        { $access }

        To nie Ty? W takim razie nic nie trzeba robić.

        Marquee
    .link =
        Otwórz tę stronę:

        { $link }

        albo wpisz ten kod w ciągu 24 godzin:

        { $token }
    .code =
        Kod jest ważny 24 godziny:

        { $token }

reset =
    .subject = Wybierz nowe hasło
    .body =
        Dzień dobry,

        ktoś poprosił o nowe hasło do Twojego konta w Marquee.

        { $access }

        To nie Ty? W takim razie nic nie trzeba robić: stare hasło nadal działa.

        Marquee
    .link =
        Otwórz tę stronę:

        { $link }

        albo wpisz w ciągu 30 minut ten jednorazowy kod:

        { $token }
    .code =
        Wpisz w ciągu 30 minut ten jednorazowy kod:

        { $token }

invitation =
    .subject = Zaproszenie do zespołu
    .body =
        Dzień dobry,

        ta firma zaprasza Cię do swojego zespołu w Marquee:

        { $company }

        { $access }

        Nie znasz tej firmy? W takim razie nic nie trzeba robić.

        Marquee
    .link =
        Otwórz tę stronę:

        { $link }

        albo wpisz ten jednorazowy kod w ciągu siedmiu dni:

        { $token }
    .code =
        Jednorazowy kod jest ważny siedem dni:

        { $token }

password_changed =
    .subject = Twoje hasło zostało zmienione
    .body =
        Dzień dobry,

        hasło do Twojego konta w Marquee zostało zmienione.

        To nie Ty? W takim razie od razu poproś o nowe
        („Nie pamiętam hasła”); to zakończy wszystkie sesje.

        Marquee

health_alert =
    .subject = { $topic }: problem na { $site }
    .body =
        Dzień dobry,

        kontrola serwera biletów wykazała błąd ({ $time }): { $topic }.

        Przyczyna (po angielsku): { $detail }

        Co zrobić (po angielsku): { $remedy }

        Tę wiadomość wysyłamy administratorom tylko raz. Na tej stronie widać, czy problem nadal występuje:

        { $link }

        Marquee

health_topic-database = Baza danych
health_topic-disk = Dysk
health_topic-clock = Zegar
health_topic-certificate = Certyfikat
health_topic-mail = Poczta
health_topic-payments = Płatności
health_topic-backup = Kopia zapasowa

test_mail =
    .subject = Wiadomość testowa
    .body =
        Dzień dobry,

        ta wiadomość testowa została wysłana z ustawień Marquee.
        Bilety i zaproszenia są wysyłane w ten sam sposób.

second_factor_changed =
    .subject = Twój drugi składnik logowania został zmieniony
    .body =
        Dzień dobry,

        drugi składnik logowania do Twojego konta w Marquee został włączony
        lub wyłączony albo wymieniono jego kody zapasowe.

        To nie Ty i nie na Twoją prośbę? W takim razie od razu zmień hasło
        i powiadom administratora.

        Marquee

owner_added =
    .subject = Twoja firma ma nowego właściciela
    .body =
        Dzień dobry,

        ta osoba jest teraz właścicielem firmy { $company }:

        { $name } ({ $email })

        Jeśli to dla Ciebie zaskoczenie, od razu usuń tę osobę w sekcji „Team”
        i powiadom administratora.

        Marquee

owner_removed =
    .subject = Twoja firma ma o jednego właściciela mniej
    .body =
        Dzień dobry,

        ta osoba nie jest już właścicielem firmy { $company }:

        { $name } ({ $email })

        Jeśli to dla Ciebie zaskoczenie, od razu powiadom administratora.

        Marquee

device_added =
    .subject = Do Twojego kina dodano urządzenie
    .body =
        Dzień dobry,

        w firmie { $company } dodano kasę lub skaner.

        Urządzenie: { $device }

        Kino: { $cinema }

        Dodane przez: { $name }

        Urządzenie działa bez hasła. Jeśli nikt w zespole go nie zna,
        zablokuj je w sekcji „Settings”, „Devices”.

        Marquee

address_changed =
    .subject = Twój adres e-mail został zmieniony
    .body =
        Dzień dobry,

        Twoje konto w Marquee ma od teraz inny adres e-mail;
        na ten adres nie będziemy już pisać.

        To nie Ty? W takim razie napisz do kina.

        Marquee

guest_links =
    .subject = Linki do Twoich biletów
    .body =
        Dzień dobry,

        na Twoją prośbę wysyłamy linki do biletów kupionych z użyciem tego adresu.

        { $links }

        To nie Ty? W takim razie nic nie trzeba robić: linki są tylko w tej wiadomości.

        Marquee
    .link =
        Zakup z dnia { $date }:
        { $link }

phone_code =
    .message = Marquee: { $code } to kod dla Twojego numeru telefonu. Jest ważny dziesięć minut.

distributor_return =
    .subject = Raport dla dystrybutora: { $cinema }, { $period }
    .body =
        Dzień dobry,

        oto raport kina { $cinema } dla filmów dystrybutora { $distributor }, { $period }.

        { $films }

        Załączony plik zawiera po jednym wierszu dla każdego seansu i rodzaju biletu. Bilety zwrócone
        po dniu seansu to wiersze ujemne.

        Marquee
    .figures = Widzowie: { $admissions }, brutto: { $gross }, netto: { $net }
    .period = od { $from } do { $to }

gift_card =
    .subject = Twoja karta podarunkowa do kina { $cinema }
    .bought = Dziękujemy. Oto kod Twojej karty podarunkowej do kina { $cinema } o wartości { $amount }:
    .code = { $code }
    .sent = Wysyłamy ją także na adres { $recipient }.
    .not_sent = Nie mogliśmy wysłać jej na adres { $recipient }, ponieważ właśnie trafiło tam kilka kart podarunkowych. Przekaż kod samodzielnie.
    .order = Numer Twojego zamówienia to { $reference }. Na jego stronie znajdziesz potwierdzenie zakupu.
    .gift_subject = Karta podarunkowa do kina { $cinema }
    .gift = { $sender } przesyła Ci kartę podarunkową do kina { $cinema } o wartości { $amount }.
    .message = { $sender } pisze: „{ $message }”
    .how_to_use = Wpisz kod podczas płatności online lub pokaż go w kasie. Niewykorzystana kwota zostaje na karcie. Chroń kod jak gotówkę.
    .refund_subject = Zwrot za kartę podarunkową
    .refunded = Kino { $cinema } przyjęło zwrot Twojej karty podarunkowej, a jej kod jest już nieważny. Kwota { $amount } wróci na kartę lub konto użyte do płatności. Jeśli nie dotrze w ciągu dziesięciu dni roboczych, skontaktuj się z kinem.
