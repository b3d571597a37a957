ticket =
    .film = Film
    .start = Beginn
    .cinema = Kino
    .hall = Saal
    .row = Reihe
    .seats = { $count ->
        [one] Platz
       *[other] Plätze
    }
    .seat_list = Plätze
    .tickets = Tickets
    .food = Essen und Getränke
    .delay = Beginnt { $count } Min. später
    .group_code = Ein Code für alle
    .single_code = Diesen Code am Einlass zeigen
    .free_seating = Freie Platzwahl
    .wheelchair_place = Rollstuhlplatz
    .booking = Buchung { $reference }
    .void = UNGÜLTIG

receipt =
    .title = Beleg
    .credit_note = Korrekturbeleg
    .tax_id = Steuernummer
    .total = Gesamt
    .net = Netto
    .tax = Steuer
    .cancellation_fee = Stornogebühr
    .refund = Erstattung
    .rounding = Rundung

links =
    .open = Seite öffnen
    .open_booking = Buchung öffnen
    .terms = AGB
    .privacy = Datenschutz
    .imprint = Impressum

calendar =
    .date = { $weekday }, { $day }. { $month } { $year }
    .date_day_first = { $weekday }, { $day }. { $month } { $year }
    .moment = { $date }, { $time }
    .am = { $time } AM
    .pm = { $time } PM

weekday-1 = Montag
weekday-2 = Dienstag
weekday-3 = Mittwoch
weekday-4 = Donnerstag
weekday-5 = Freitag
weekday-6 = Samstag
weekday-7 = Sonntag

month-1 = Januar
month-2 = Februar
month-3 = März
month-4 = April
month-5 = Mai
month-6 = Juni
month-7 = Juli
month-8 = August
month-9 = September
month-10 = Oktober
month-11 = November
month-12 = Dezember

category-adult = Erwachsene
category-child = Kinder
category-senior = Senioren
category-student = Studierende

facts =
    .age_rating = Altersfreigabe: { $name }
    .audio = Ton: { $name }
    .subtitles = Untertitel: { $name }

attribute-imax = IMAX
attribute-70mm = 70 mm
attribute-4d = 4D
attribute-3d = 3D
attribute-35mm = 35 mm
attribute-dolby_atmos = Dolby Atmos
attribute-audio_description = Audiodeskription
attribute-captions = Untertitel für Hörgeschädigte
attribute-sign_language = Gebärdensprache
attribute-relaxed = Reizarme Vorstellung
attribute-parent_baby = Kinderwagenkino
attribute-premiere = Premiere
