### Tickets, receipts, passes, the facts of a show and the frame of mails.

# `void` takes the place of the QR code on a canceled or refunded ticket.
ticket =
    .film = Film
    .start = Start
    .cinema = Cinema
    .hall = Hall
    .row = Row
    .seats = { $count ->
        [one] Seat
       *[other] Seats
    }
    .seat_list = Seats
    .tickets = Tickets
    .food = Food and drink
    .delay = Starts { $count } min late
    .group_code = One code for everybody
    .single_code = Show this code at the door
    .free_seating = Free seating
    .wheelchair_place = Wheelchair place
    .booking = Booking { $reference }
    .void = VOID

receipt =
    .title = Receipt
    .credit_note = Credit note
    .tax_id = Tax ID
    .total = Total
    .net = Net
    .tax = Tax
    .cancellation_fee = Cancellation fee
    .refund = Refund
    .rounding = Rounding

links =
    .open = Open the page
    .open_booking = Open your booking
    .terms = Terms
    .privacy = Privacy
    .imprint = Imprint

# `date_day_first` replaces `date` in countries that write the day first.
calendar =
    .date = { $weekday }, { $month } { $day }, { $year }
    .date_day_first = { $weekday } { $day } { $month } { $year }
    .moment = { $date }, { $time }
    .am = { $time } AM
    .pm = { $time } PM

weekday-1 = Monday
weekday-2 = Tuesday
weekday-3 = Wednesday
weekday-4 = Thursday
weekday-5 = Friday
weekday-6 = Saturday
weekday-7 = Sunday

month-1 = January
month-2 = February
month-3 = March
month-4 = April
month-5 = May
month-6 = June
month-7 = July
month-8 = August
month-9 = September
month-10 = October
month-11 = November
month-12 = December

# The usual categories of visitors. Others appear as the cinema named them.
category-adult = Adult
category-child = Child
category-senior = Senior
category-student = Student

facts =
    .age_rating = Age rating: { $name }
    .audio = Audio: { $name }
    .subtitles = Subtitles: { $name }

# The usual attributes of shows. Others appear as the cinema named them.
attribute-imax = IMAX
attribute-70mm = 70 mm
attribute-4d = 4D
attribute-3d = 3D
attribute-35mm = 35 mm
attribute-dolby_atmos = Dolby Atmos
attribute-audio_description = Audio description
attribute-captions = Captions
attribute-sign_language = Sign language
attribute-relaxed = Relaxed screening
attribute-parent_baby = Parent and baby
attribute-premiere = Premiere
