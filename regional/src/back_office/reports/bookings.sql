-- What each booking took on each day; follows `taken.sql`, and `daily.rs` has the first parameters. $4: only these shows.
-- $5: only rows in which this figure is not zero. The page begins after the show $6 and the reference $7 of the first day,
-- and has $8 rows.
SELECT page.*, r.own, s.movie_id, s.view->>'title' AS title, s.view->>'hall_name' AS hall_name,
       s.view->>'starts_at_local' AS starts_at_local
  FROM (SELECT d.day, b.*
          FROM unnest($2::timestamptz[], $3::timestamptz[]) WITH ORDINALITY AS d (begins, ends, day),
               LATERAL (
                   SELECT show_id, reference, currency, sum(tickets)::bigint AS tickets, sum(cash)::bigint AS cash,
                          sum(card)::bigint AS card, sum(terminal)::bigint AS terminal, sum(paid)::bigint AS paid, sum(total)::bigint AS total
                     FROM (SELECT show_id, reference, currency, tickets, cash, card, terminal, paid, total FROM taken
                            WHERE cinema_id = $1 AND at >= d.begins AND at < d.ends AND part = 0
                              AND ($4::uuid[] IS NULL OR show_id = ANY ($4))
                           UNION ALL
                           -- A line names only its receipt, which spares every purchase the reference. The margins allow
                           -- for leaders whose clocks differ.
                           SELECT sold.show_id, booking.reference, line.currency, line.tickets, 0, 0, 0, 0, 0
                             FROM (SELECT DISTINCT show_id FROM taken
                                    WHERE cinema_id = $1 AND at >= d.begins AND at < d.ends AND part > 0
                                      AND ($4::uuid[] IS NULL OR show_id = ANY ($4))) sold,
                                  LATERAL (SELECT DISTINCT reservation, number FROM receipt_lines
                                            WHERE show_id = sold.show_id AND changed_at >= d.begins - interval '1 hour'
                                              AND reserved_at < d.ends + interval '1 hour') receipt,
                                  LATERAL (SELECT currency, sum(tickets) AS tickets FROM taken
                                            WHERE show_id = sold.show_id AND number = receipt.number AND part > 0
                                              AND at >= d.begins AND at < d.ends GROUP BY currency) line,
                                  LATERAL (SELECT reference FROM reservations
                                            WHERE show_id = sold.show_id AND own = receipt.reservation LIMIT 1) booking) moved
                    GROUP BY show_id, reference, currency) b
         WHERE (d.day, b.show_id, b.reference) > (1, $6::uuid, $7::text)
           AND CASE $5::text WHEN 'tickets' THEN tickets WHEN 'cash' THEN cash WHEN 'card' THEN card
                             WHEN 'terminal' THEN terminal WHEN 'online' THEN paid - cash - card - terminal WHEN 'refunded' THEN paid - total
                             WHEN 'total' THEN total ELSE 1 END <> 0
         ORDER BY d.day, b.show_id, b.reference LIMIT $8) page
       CROSS JOIN LATERAL (SELECT movie_id, view FROM shows WHERE id = page.show_id LIMIT 1) s
       LEFT JOIN LATERAL (SELECT own FROM reservations WHERE reference = page.reference AND show_id = page.show_id LIMIT 1) r
              ON true
 ORDER BY page.day, page.show_id, page.reference
