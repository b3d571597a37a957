### The payment provider's page.

# `deadline` is a format for strftime, in the cinema's time zone.
checkout =
    .booking = Booking { $reference }
    .deadline = Please pay by %H:%M %Z on %Y-%m-%d. After that, your seats are released.
