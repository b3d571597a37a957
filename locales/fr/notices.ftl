order_confirmed =
    .subject = Vos billets
    .body =
        Bonjour,

        votre réservation { $reference } est payée :

        { $title }
        { $time }
        { $cinema }
        Places : { $seats }{ $total }

        { $details }{ $tickets }

        Marquee
    .message = Marquee : { $title }, { $time }, { $cinema }. Payé : { $seats }. Réservation { $reference }.

show_canceled =
    .subject = Votre séance est annulée
    .body =
        Bonjour,

        le cinéma a annulé la séance de votre réservation { $reference } :

        { $title }
        { $time }
        { $cinema }
        Places : { $seats }

        { $details }Marquee
    .message = Marquee : séance annulée par le cinéma : { $title }, { $time }, { $cinema }. Réservation { $reference } : vous serez remboursé.

show_rescheduled =
    .subject = Votre séance a un nouvel horaire
    .body =
        Bonjour,

        la séance de votre réservation { $reference } a un nouvel horaire{ $previous } :

        { $title }
        { $time }
        { $cinema }
        Places : { $seats }

        Vous gardez vos places, et vos billets sont valables pour le nouvel horaire.

        { $details }{ $tickets }

        Marquee
    .message = Marquee : nouvel horaire : { $title }, { $time }, { $cinema }{ $previous }. Réservation { $reference }.

seats_moved =
    .subject = Vos places ont changé
    .body =
        Bonjour,

        les places de votre réservation { $reference } ont changé :

        { $title }
        { $time }
        { $cinema }
        Places : { $seats }

        Le prix reste le même. Vos billets pour { $old_seats } ne sont plus valables.

        { $tickets }

        Marquee
    .message = Marquee : nouvelles places pour { $title }, { $time }, { $cinema } : { $seats }. Réservation { $reference }.

hall_changed =
    .subject = Votre séance change de salle ou de places
    .body =
        Bonjour,

        le cinéma a changé la salle ou les places de votre réservation { $reference }. Voici ce qui vaut désormais :

        { $title }
        { $time }
        { $cinema }
        Salle : { $hall }
        Places : { $seats }

        Le prix reste le même. Vos billets imprimés ou enregistrés restent valables, mais indiquent les anciennes places.{ $new_time }

        { $details }{ $tickets }

        Marquee
    .message = Marquee : nouvelle salle ou nouvelles places : { $title }, { $time }{ $previous }, { $cinema }, { $hall } : { $seats }. Réservation { $reference }.

tickets_exchanged =
    .subject = Vos billets ont été échangés
    .body =
        Bonjour,

        vos billets ont été échangés. Voici votre nouvelle réservation { $reference }.

        { $title }
        { $time }
        { $cinema }
        Places : { $seats }{ $total }

        Vos anciens billets pour { $old_seats }{ $old_show } ne sont plus valables.

        { $details }{ $tickets }

        Marquee
    .message = Marquee : nouvelles places pour { $title }, { $time }, { $cinema } : { $seats }. Réservation { $reference }.

seats_kept =
    .subject = Votre réservation : paiement à la caisse
    .body =
        Bonjour,

        ces places vous sont réservées :

        { $title }
        { $time }
        { $cinema }
        Places : { $seats }{ $total }

        Payez à la caisse avant le { $deadline }, en indiquant la référence { $reference } ou votre nom. Ensuite, les places seront remises en vente. Cet e-mail ne vaut pas billet.{ $new_time }

        { $details }{ $page }Marquee
    .message = Marquee : réservé : { $title }, { $time }{ $previous }, { $cinema } : { $seats }. À payer en caisse avant le { $deadline }. Réservation { $reference }.

seats_offered =
    .subject = Liste d'attente : des places vous attendent
    .body =
        Bonjour,

        c'est votre tour sur la liste d'attente. Ces places vous sont réservées :

        { $title }
        { $time }
        { $cinema }
        Places : { $seats }{ $total }

        Payez avant le { $deadline } pour recevoir vos billets. Ensuite, les places seront proposées à la personne suivante. Si vous n'en avez plus besoin, merci de les libérer sur la page de la réservation { $reference }. Cet e-mail ne vaut pas billet.{ $new_time }

        { $details }{ $page }Marquee
    .message = Marquee : places pour vous : { $title }, { $time }{ $previous }, { $cinema } : { $seats }. À payer avant le { $deadline }. Réservation { $reference }.

seats_released =
    .subject = Votre réservation est annulée
    .body =
        Bonjour,

        le cinéma a annulé ces places de votre réservation { $reference } :

        { $title }
        { $time }
        { $cinema }
        Places : { $seats }

        Vous ne devez rien pour ces places.

        { $details }Marquee
    .message = Marquee : le cinéma a annulé vos places { $seats } : { $title }, { $time }, { $cinema }. Réservation { $reference }.

order_canceled =
    .subject = Vos billets sont annulés
    .body =
        Bonjour,

        ces billets de votre réservation { $reference } sont annulés et ne sont plus valables :

        { $title }
        { $time }
        { $cinema }
        Places : { $seats }

        { $details }Marquee
    .message = Marquee : billets annulés : { $title }, { $time }, { $cinema } : { $seats }. Réservation { $reference }.

order_refunded =
    .subject = Votre remboursement
    .body =
        Bonjour,

        votre réservation { $reference } fait l’objet d’un remboursement :

        { $title }
        { $time }
        { $cinema }
        Places : { $seats }

        { $details }Marquee
    .message = Marquee : remboursement pour { $title }, { $time }, { $cinema }. Réservation { $reference }. Détails dans votre e-mail.

refund_owed =
    .subject = Le cinéma vous doit de l’argent
    .body =
        Bonjour,

        un remboursement de votre réservation { $reference } ne vous est pas parvenu :

        { $title }
        { $time }
        { $cinema }
        Places : { $seats }

        { $details }Marquee
    .message = Marquee : { $cinema } vous doit de l’argent pour { $title }, { $time }. Indiquez la réservation { $reference } à la caisse.

parts =
    .reservation_link =
        Ici, vous pouvez payer en ligne ou annuler :

        { $link }
    .previous_in_mail = {" "}(auparavant { $time })
    .previous_in_message = , et non { $time }
    .total = Total : { $amount }
    .new_time = {" "}L’horaire a aussi changé : auparavant { $time }.
    .places = { $count } x placement libre
    .wheelchair_places = { $count } x place pour fauteuil roulant
    .more_seats = { $seats } et { $count } de plus
    .tickets_link =
        Vos billets sont ici :

        { $link }
    .tickets_in_account = Vos billets se trouvent avec la réservation, dans votre compte.
    .tickets_at_cinema = Au cinéma, indiquez la référence { $reference }.
    .tickets_attached = Vos billets sont joints au format PDF. Présentez le code QR à l’entrée.
    .old_show = {" "}({ $title }, { $time })

details =
    .items = Consommations annulées :
    .refunded_items = Consommations concernées par ce remboursement :
    .paid = Vous avez payé une différence de { $amount }.
    .fee = Des frais de { $amount } ont été déduits.
    .no_refund = Aucun montant n’est remboursé.
    .voucher = Votre bon est de nouveau utilisable, pendant au moins quatre semaines.
    .valid_seats = Vos billets pour { $seats } restent valables.
    .void_seats = Vos billets pour { $seats } ne sont plus valables.
    .full_refund_after_move = Si ce changement ne vous convient pas, vous pouvez annuler jusqu’au { $time } et obtenir un remboursement complet, frais compris.
    .full_refund = Si le nouvel horaire ne vous convient pas, vous pouvez annuler jusqu’au { $time } et être remboursé intégralement, frais compris.
    .all_goes_back = Vous serez remboursé par le moyen de paiement utilisé.

refunds =
    .card = La somme de { $amount } est reversée sur la carte ou le compte utilisé pour le paiement. Cela peut prendre quelques jours.
    .gift_card = La somme de { $amount } est reversée sur votre carte cadeau, sauf si celle-ci est bloquée.
    .cash = La somme de { $amount } a été rendue en espèces.
    .cash_owed = La somme de { $amount } vous attend en espèces : retirez-la à la caisse avec la référence { $reference }.
    .cash_of_exchange = La somme de { $amount } est rendue en espèces. Si vous ne l’avez pas encore reçue, retirez-la à la caisse avec la référence { $reference }.
    .original = La somme de { $amount } est remboursée par le moyen de paiement de vos premiers billets.
    .owed = La somme de { $amount } n’a pas pu vous être reversée. Le cinéma vous la doit : adressez-vous à la caisse avec la référence { $reference }.
    .manual = Le cinéma vous a remboursé directement { $amount }.
