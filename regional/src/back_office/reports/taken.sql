-- What each movement adds to the takings; `takings.sql` and `bookings.sql` continue this statement, so their sums agree.
-- Money from gift cards was taken when they were sold.
WITH taken AS NOT MATERIALIZED (
    SELECT cinema_id, at, show_id, number, part, reference, currency,
           CASE WHEN kind = 'ticket' THEN quantity ELSE 0 END AS tickets,
           CASE WHEN kind = 'payment' AND method = 'cash' THEN amount ELSE 0 END AS cash,
           CASE WHEN kind = 'payment' AND method = 'card' AND channel = 'counter' THEN amount ELSE 0 END AS card,
           CASE WHEN kind = 'payment' AND method = 'terminal' THEN amount ELSE 0 END AS terminal,
           CASE WHEN kind = 'payment' AND paid_with <> 'gift_card' THEN amount ELSE 0 END AS paid,
           CASE WHEN paid_with <> 'gift_card' THEN amount ELSE 0 END AS total
      FROM movements WHERE channel IS NOT NULL AND (part = 0 OR kind = 'ticket'))
