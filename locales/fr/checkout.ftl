checkout =
    .booking = Réservation { $reference }
    .deadline = Veuillez payer avant %-H h %M %Z le %d/%m/%Y. Passé ce délai, vos places seront libérées.
