numeric =
    .time = %d/%m/%Y à %-H h %M
    .date = %d/%m/%Y

verify =
    .subject = Confirmez votre adresse e-mail
    .body =
        Bonjour,

        cette adresse a été indiquée pour un compte Marquee.

        { $access }

        Ce n'était pas vous ? Alors vous n'avez rien à faire.

        Marquee
    .link =
        Ouvrez cette page :

        { $link }

        ou saisissez ce code dans les 24 heures :

        { $token }
    .code =
        Saisissez ce code dans les 24 heures :

        { $token }

reset =
    .subject = Choisissez un nouveau mot de passe
    .body =
        Bonjour,

        un nouveau mot de passe a été demandé pour votre compte Marquee.

        { $access }

        Ce n'était pas vous ? Alors vous n'avez rien à faire : l'ancien mot de passe reste valable.

        Marquee
    .link =
        Ouvrez cette page :

        { $link }

        ou saisissez dans les 30 minutes ce code, valable une seule fois :

        { $token }
    .code =
        Saisissez dans les 30 minutes ce code, valable une seule fois :

        { $token }

invitation =
    .subject = Invitation à rejoindre une équipe
    .body =
        Bonjour,

        cette entreprise vous invite à rejoindre son équipe sur Marquee :

        { $company }

        { $access }

        Vous ne connaissez pas cette entreprise ? Alors vous n'avez rien à faire.

        Marquee
    .link =
        Ouvrez cette page :

        { $link }

        ou saisissez ce code dans les sept jours, une seule fois :

        { $token }
    .code =
        Saisissez ce code dans les sept jours, une seule fois :

        { $token }

password_changed =
    .subject = Votre mot de passe a été modifié
    .body =
        Bonjour,

        le mot de passe de votre compte Marquee a été modifié.

        Ce n'était pas vous ? Alors demandez-en tout de suite un nouveau
        (« Mot de passe oublié ») ; toutes les sessions seront fermées.

        Marquee

health_alert =
    .subject = { $topic } : un problème sur { $site }
    .body =
        Bonjour,

        Un contrôle de votre serveur de billetterie a échoué le { $time } : { $topic }.

        Cause (en anglais) : { $detail }

        Que faire (en anglais) : { $remedy }

        Vous recevez ce message une seule fois, en tant qu’administrateur. Cette page indique si le problème persiste :

        { $link }

        Marquee

health_topic-database = Base de données
health_topic-disk = Disque
health_topic-clock = Horloge
health_topic-certificate = Certificat
health_topic-mail = E-mail
health_topic-payments = Paiements
health_topic-backup = Sauvegarde

test_mail =
    .subject = E-mail de test
    .body =
        Bonjour,

        vous avez demandé cet e-mail de test dans les réglages de Marquee.
        Les billets et les invitations sont envoyés de la même façon.

second_factor_changed =
    .subject = Votre second facteur a été modifié
    .body =
        Bonjour,

        le second facteur de votre compte Marquee a été activé ou désactivé,
        ou ses codes de secours ont été remplacés.

        Ce n'était pas vous, et vous ne l'avez pas demandé ? Alors changez
        tout de suite votre mot de passe et prévenez votre administrateur.

        Marquee

owner_added =
    .subject = Votre entreprise a un nouveau propriétaire
    .body =
        Bonjour,

        cette personne est désormais propriétaire de { $company } :

        { $name } ({ $email })

        Vous ne vous y attendiez pas ? Alors retirez-la tout de suite
        sous « Team » et prévenez votre administrateur.

        Marquee

owner_removed =
    .subject = Votre entreprise a un propriétaire de moins
    .body =
        Bonjour,

        cette personne n'est plus propriétaire de { $company } :

        { $name } ({ $email })

        Vous ne vous y attendiez pas ? Alors prévenez tout de suite votre administrateur.

        Marquee

device_added =
    .subject = Un appareil a été ajouté à votre cinéma
    .body =
        Bonjour,

        une caisse ou un scanner a été ajouté pour { $company }.

        Appareil : { $device }

        Cinéma : { $cinema }

        Ajouté par : { $name }

        Il fonctionne sans mot de passe. Si personne dans l'équipe ne le connaît,
        révoquez-le sous « Settings », « Devices ».

        Marquee

address_changed =
    .subject = Votre adresse e-mail a été modifiée
    .body =
        Bonjour,

        votre compte Marquee a désormais une autre adresse e-mail ;
        cette adresse ne recevra plus de messages.

        Ce n'était pas vous ? Alors écrivez au cinéma.

        Marquee

guest_links =
    .subject = Les liens vers vos billets
    .body =
        Bonjour,

        vous avez demandé les liens vers les billets achetés avec cette adresse.

        { $links }

        Ce n'était pas vous ? Alors vous n'avez rien à faire : seul ce message contient les liens.

        Marquee
    .link =
        Achat du { $date } :
        { $link }

phone_code =
    .message = Marquee : { $code } est le code pour votre numéro de téléphone. Il est valable dix minutes.

distributor_return =
    .subject = Relevé des recettes : { $cinema }, { $period }
    .body =
        Bonjour,

        voici le relevé de { $cinema } pour les films de { $distributor }, { $period }.

        { $films }

        Le fichier joint contient une ligne par séance et par tarif. Les billets rendus après le jour
        de leur séance figurent en négatif.

        Marquee
    .figures = Entrées : { $admissions }, recette TTC : { $gross }, recette HT : { $net }
    .period = du { $from } au { $to }

gift_card =
    .subject = Votre carte cadeau { $cinema }
    .bought = Merci. Voici le code de votre carte cadeau { $cinema }, d’une valeur de { $amount } :
    .code = { $code }
    .sent = Nous l’envoyons aussi à { $recipient }.
    .not_sent = Nous n’avons pas pu l’envoyer à { $recipient }, qui vient de recevoir plusieurs cartes cadeaux. Merci de lui transmettre le code vous-même.
    .order = Votre commande porte la référence { $reference }. Le reçu se trouve sur sa page.
    .gift_subject = Une carte cadeau { $cinema }
    .gift = { $sender } vous offre une carte cadeau { $cinema }, d’une valeur de { $amount }.
    .message = Message de { $sender } : « { $message } »
    .how_to_use = Saisissez le code lors du paiement en ligne, ou présentez-le en caisse. Le solde reste sur la carte. Conservez le code comme de l’argent liquide.
    .refund_subject = Votre carte cadeau a été remboursée
    .refunded = { $cinema } a repris votre carte cadeau, dont le code n’est plus valable. La somme de { $amount } est reversée sur la carte ou le compte utilisé pour le paiement. Si elle n’est pas arrivée après dix jours ouvrés, contactez le cinéma.
