ticket =
    .film = Film
    .start = Początek
    .cinema = Kino
    .hall = Sala
    .row = Rząd
    .seats = { $count ->
        [one] Miejsce
       *[other] Miejsca
    }
    .seat_list = Miejsca
    .tickets = Bilety
    .food = Jedzenie i napoje
    .delay = Opóźnienie: { $count } min
    .group_code = Jeden kod dla wszystkich
    .single_code = Pokaż ten kod przy wejściu
    .free_seating = Miejsca nienumerowane
    .wheelchair_place = Miejsce dla wózka
    .booking = Rezerwacja { $reference }
    .void = NIEWAŻNY

receipt =
    .title = Potwierdzenie zakupu
    .credit_note = Korekta
    .tax_id = NIP
    .total = Razem
    .net = Netto
    .tax = Podatek
    .cancellation_fee = Opłata za anulowanie
    .refund = Zwrot
    .rounding = Zaokrąglenie

links =
    .open = Otwórz stronę
    .open_booking = Otwórz rezerwację
    .terms = Regulamin
    .privacy = Prywatność
    .imprint = Dane firmy

calendar =
    .date = { $weekday }, { $day } { $month } { $year }
    .date_day_first = { $weekday }, { $day } { $month } { $year }
    .moment = { $date }, { $time }
    .am = { $time } AM
    .pm = { $time } PM

weekday-1 = poniedziałek
weekday-2 = wtorek
weekday-3 = środa
weekday-4 = czwartek
weekday-5 = piątek
weekday-6 = sobota
weekday-7 = niedziela

month-1 = stycznia
month-2 = lutego
month-3 = marca
month-4 = kwietnia
month-5 = maja
month-6 = czerwca
month-7 = lipca
month-8 = sierpnia
month-9 = września
month-10 = października
month-11 = listopada
month-12 = grudnia

category-adult = Normalny
category-child = Dziecko
category-senior = Senior
category-student = Student

facts =
    .age_rating = Kategoria wiekowa: { $name }
    .audio = Język: { $name }
    .subtitles = Napisy: { $name }

attribute-imax = IMAX
attribute-70mm = 70 mm
attribute-4d = 4D
attribute-3d = 3D
attribute-35mm = 35 mm
attribute-dolby_atmos = Dolby Atmos
attribute-audio_description = Audiodeskrypcja
attribute-captions = Napisy dla niesłyszących
attribute-sign_language = Język migowy
attribute-relaxed = Seans przyjazny sensorycznie
attribute-parent_baby = Seans dla rodziców z dziećmi
attribute-premiere = Premiera
