ticket =
    .film = Film
    .start = Début
    .cinema = Cinéma
    .hall = Salle
    .row = Rang
    .seats = { $count ->
        [1] Place
       *[other] Places
    }
    .seat_list = Places
    .tickets = Billets
    .food = Snacks et boissons
    .delay = Retard de { $count } min
    .group_code = Un seul code pour tous
    .single_code = Présentez ce code à l’entrée
    .free_seating = Placement libre
    .wheelchair_place = Place pour fauteuil roulant
    .booking = Réservation { $reference }
    .void = ANNULÉ

receipt =
    .title = Reçu
    .credit_note = Avoir
    .tax_id = N° fiscal
    .total = Total
    .net = Hors taxes
    .tax = Taxe
    .cancellation_fee = Frais d’annulation
    .refund = Remboursement
    .rounding = Arrondi

links =
    .open = Ouvrir la page
    .open_booking = Ouvrir la réservation
    .terms = Conditions de vente
    .privacy = Confidentialité
    .imprint = Mentions légales

calendar =
    .date = { $weekday } { $day } { $month } { $year }
    .date_day_first = { $weekday } { $day } { $month } { $year }
    .moment = { $date } à { $time }
    .am = { $time } AM
    .pm = { $time } PM

weekday-1 = lundi
weekday-2 = mardi
weekday-3 = mercredi
weekday-4 = jeudi
weekday-5 = vendredi
weekday-6 = samedi
weekday-7 = dimanche

month-1 = janvier
month-2 = février
month-3 = mars
month-4 = avril
month-5 = mai
month-6 = juin
month-7 = juillet
month-8 = août
month-9 = septembre
month-10 = octobre
month-11 = novembre
month-12 = décembre

category-adult = Adulte
category-child = Enfant
category-senior = Senior
category-student = Étudiant

facts =
    .age_rating = Classification : { $name }
    .audio = Langue : { $name }
    .subtitles = Sous-titres : { $name }

attribute-imax = IMAX
attribute-70mm = 70 mm
attribute-4d = 4D
attribute-3d = 3D
attribute-35mm = 35 mm
attribute-dolby_atmos = Dolby Atmos
attribute-audio_description = Audiodescription
attribute-captions = Sous-titres SME
attribute-sign_language = Langue des signes
attribute-relaxed = Séance relax
attribute-parent_baby = Séance parents-bébés
attribute-premiere = Avant-première
