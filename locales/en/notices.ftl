### Notices about orders. Each has a mail (`subject`, `body`) and a text message (`message`).

order_confirmed =
    .subject = Your tickets
    .body =
        Hello,

        your booking { $reference } is paid:

        { $title }
        { $time }
        { $cinema }
        Seats: { $seats }{ $total }

        { $details }{ $tickets }

        Marquee
    .message = Marquee: { $title }, { $time }, { $cinema }. Paid: { $seats }. Booking { $reference }.

show_canceled =
    .subject = Your show was canceled
    .body =
        Hello,

        the cinema has canceled the show of your booking { $reference }:

        { $title }
        { $time }
        { $cinema }
        Seats: { $seats }

        { $details }Marquee
    .message = Marquee: canceled by the cinema: { $title }, { $time }, { $cinema }. Booking { $reference }: your money goes back.

show_rescheduled =
    .subject = Your show has another time
    .body =
        Hello,

        the show of your booking { $reference } has another time{ $previous }:

        { $title }
        { $time }
        { $cinema }
        Seats: { $seats }

        Your seats stay yours, and your tickets are valid for the new time.

        { $details }{ $tickets }

        Marquee
    .message = Marquee: new time: { $title }, { $time }, { $cinema }{ $previous }. Booking { $reference }.

seats_moved =
    .subject = You have other seats
    .body =
        Hello,

        the seats of your booking { $reference } have changed:

        { $title }
        { $time }
        { $cinema }
        Seats: { $seats }

        The price stays the same. Your tickets for { $old_seats } are no longer valid.

        { $tickets }

        Marquee
    .message = Marquee: other seats for { $title }, { $time }, { $cinema }: { $seats }. Booking { $reference }.

hall_changed =
    .subject = Your show has another hall or other seats
    .body =
        Hello,

        the cinema has changed the hall or the seats of your booking { $reference }. This is how it stands now:

        { $title }
        { $time }
        { $cinema }
        Hall: { $hall }
        Seats: { $seats }

        The price stays the same. Tickets that you have printed or saved still admit you, but show the old seats.{ $new_time }

        { $details }{ $tickets }

        Marquee
    .message = Marquee: new hall or seats: { $title }, { $time }{ $previous }, { $cinema }, { $hall }: { $seats }. Booking { $reference }.

tickets_exchanged =
    .subject = Your tickets were exchanged
    .body =
        Hello,

        your tickets were exchanged. Your new booking is { $reference }:

        { $title }
        { $time }
        { $cinema }
        Seats: { $seats }{ $total }

        Your previous tickets for { $old_seats }{ $old_show } are no longer valid.

        { $details }{ $tickets }

        Marquee
    .message = Marquee: other seats for { $title }, { $time }, { $cinema }: { $seats }. Booking { $reference }.

seats_kept =
    .subject = Your reservation: pay at the counter
    .body =
        Hello,

        these seats are reserved for you:

        { $title }
        { $time }
        { $cinema }
        Seats: { $seats }{ $total }

        Pay at the counter by { $deadline }, and give the reference { $reference } or your name. After that the seats return to sale. This mail is not a ticket.{ $new_time }

        { $details }{ $page }Marquee
    .message = Marquee: reserved: { $title }, { $time }{ $previous }, { $cinema }: { $seats }. Pay at the counter by { $deadline }. Booking { $reference }.

seats_offered =
    .subject = Waiting list: seats are held for you
    .body =
        Hello,

        it is your turn on the waiting list. These seats are held for you:

        { $title }
        { $time }
        { $cinema }
        Seats: { $seats }{ $total }

        Pay by { $deadline } to get your tickets. After that the seats go to the next person. If you do not need them, please release them on the page of booking { $reference }. This mail is not a ticket.{ $new_time }

        { $details }{ $page }Marquee
    .message = Marquee: held for you: { $title }, { $time }{ $previous }, { $cinema }: { $seats }. Pay by { $deadline }. Booking { $reference }.

seats_released =
    .subject = Your reservation was canceled
    .body =
        Hello,

        the cinema has canceled these seats of your reservation { $reference }:

        { $title }
        { $time }
        { $cinema }
        Seats: { $seats }

        You do not have to pay for them.

        { $details }Marquee
    .message = Marquee: the cinema canceled your seats { $seats }: { $title }, { $time }, { $cinema }. Booking { $reference }.

order_canceled =
    .subject = Your tickets were canceled
    .body =
        Hello,

        these tickets of your booking { $reference } were canceled and are no longer valid:

        { $title }
        { $time }
        { $cinema }
        Seats: { $seats }

        { $details }Marquee
    .message = Marquee: tickets canceled: { $title }, { $time }, { $cinema }: { $seats }. Booking { $reference }.

order_refunded =
    .subject = Your refund
    .body =
        Hello,

        there is a refund for your booking { $reference }:

        { $title }
        { $time }
        { $cinema }
        Seats: { $seats }

        { $details }Marquee
    .message = Marquee: a refund for { $title }, { $time }, { $cinema }. Booking { $reference }. The details are in your mail.

refund_owed =
    .subject = The cinema owes you money
    .body =
        Hello,

        a refund for your booking { $reference } has not reached you:

        { $title }
        { $time }
        { $cinema }
        Seats: { $seats }

        { $details }Marquee
    .message = Marquee: { $cinema } owes you money for { $title }, { $time }. Ask at the counter for booking { $reference }.

parts =
    .reservation_link =
        Here you can pay online, or cancel:

        { $link }
    .previous_in_mail = {" "}(it was { $time })
    .previous_in_message = , not { $time }
    .total = Total: { $amount }
    .new_time = {" "}The show has another time too: it was { $time }.
    .places = { $count } x free seating
    .wheelchair_places = { $count } x wheelchair place
    .more_seats = { $seats } and { $count } more
    .tickets_link =
        Your tickets are here:

        { $link }
    .tickets_in_account = Your tickets are with your booking, in your account.
    .tickets_at_cinema = At the cinema, give the reference { $reference }.
    .tickets_attached = Your tickets are attached as a PDF. Show its QR code at the door.
    .old_show = {" "}({ $title }, { $time })

# `$details` in a body is made of these lines and those of `refunds`; each of its paragraphs ends with an empty line.
# `all_goes_back` is for a canceled show, if the region states no amounts.
details =
    .items = Canceled food and drink:
    .refunded_items = Food and drink in this refund:
    .paid = You paid a difference of { $amount }.
    .fee = A fee of { $amount } was deducted.
    .no_refund = No money goes back.
    .voucher = Your voucher can be used again, for at least four weeks.
    .valid_seats = Your tickets for { $seats } stay valid.
    .void_seats = Your tickets for { $seats } are no longer valid.
    .full_refund_after_move = If this change does not suit you, you can cancel until { $time } and get a full refund, with all fees.
    .full_refund = If the new time does not suit you, you can cancel until { $time } and get a full refund, with all fees.
    .all_goes_back = What you paid goes back the way it came.

# A refund, by the way that it takes. `gift_card` states a condition: the show's journal does not know whether the card
# is blocked, and a free one then gets nothing.
refunds =
    .card = { $amount } goes back to the card or account that you paid with. This can take a few days.
    .gift_card = { $amount } is credited to your gift card, unless the card is blocked.
    .cash = { $amount } was handed back in cash.
    .cash_owed = { $amount } is waiting for you in cash: fetch it at the counter, with the reference { $reference }.
    .cash_of_exchange = { $amount } goes back in cash. If you have not got it yet, fetch it at the counter, with the reference { $reference }.
    .original = { $amount } goes back the way that you paid for your first tickets.
    .owed = { $amount } could not be sent back to you. The cinema owes it to you: ask at the counter, with the reference { $reference }.
    .manual = The cinema has paid { $amount } back to you directly.
