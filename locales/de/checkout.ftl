checkout =
    .booking = Buchung { $reference }
    .deadline = Bitte bezahlen Sie bis %H:%M Uhr %Z am %d.%m.%Y. Danach werden Ihre Plätze freigegeben.
