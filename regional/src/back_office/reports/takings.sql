-- What each show took on each day; follows `taken.sql`, and `daily.rs` has the parameters.
SELECT d.day, m.*, s.movie_id, s.view->>'title' AS title, s.view->>'hall_name' AS hall_name,
       s.view->>'starts_at_local' AS starts_at_local
  FROM unnest($2::timestamptz[], $3::timestamptz[]) WITH ORDINALITY AS d (begins, ends, day),
       LATERAL (
           SELECT show_id, currency, sum(tickets)::bigint AS tickets, sum(cash)::bigint AS cash, sum(card)::bigint AS card, sum(terminal)::bigint AS terminal,
                  sum(paid)::bigint AS paid, sum(total)::bigint AS total
             FROM taken WHERE cinema_id = $1 AND at >= d.begins AND at < d.ends
            GROUP BY show_id, currency) m,
       LATERAL (SELECT movie_id, starts_at, view FROM shows WHERE id = m.show_id LIMIT 1) s
 ORDER BY d.day, s.starts_at, m.show_id
