checkout =
    .booking = Rezerwacja { $reference }
    .deadline = Prosimy zapłacić do godz. %H:%M %Z dnia %d.%m.%Y. Po tym czasie miejsca zostaną zwolnione.
