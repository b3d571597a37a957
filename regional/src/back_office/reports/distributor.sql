-- The tickets of each day's shows, and that day's corrections of earlier shows; `daily.rs` has the parameters. With $4, a
-- show that took place has a row even if it sold nothing.
SELECT d.day, m.*, s.movie_id, s.view->>'title' AS title, s.view->>'hall_name' AS hall_name,
       s.view->>'starts_at_local' AS starts_at_local, film.id IS NOT NULL AS has_film, film.distributor, film.external_ids
  FROM unnest($2::timestamptz[], $3::timestamptz[]) WITH ORDINALITY AS d (begins, ends, day)
       CROSS JOIN LATERAL (
           SELECT shown.id AS show_id, coalesce(sold.code, '') AS code, coalesce(sold.currency, shown.currency) AS currency,
                  coalesce(sold.admissions, 0) AS admissions, coalesce(sold.gross, 0) AS gross, coalesce(sold.tax, 0) AS tax,
                  shown.status <> 'canceled' AND shown.view->>'visibility' IS DISTINCT FROM 'draft' AS took_place
             FROM shows shown
                  LEFT JOIN LATERAL (SELECT code, currency, sum(quantity)::bigint AS admissions,
                                            sum(amount)::bigint AS gross, sum(tax)::bigint AS tax
                                       FROM movements WHERE show_id = shown.id AND kind = 'ticket' AND at < d.ends
                                      GROUP BY code, currency) sold ON true
            WHERE shown.cinema_id = $1 AND shown.starts_at >= d.begins AND shown.starts_at < d.ends
           UNION ALL
           SELECT later.*, false
             FROM (SELECT show_id, code, currency, sum(quantity)::bigint, sum(amount)::bigint, sum(tax)::bigint
                     FROM movements WHERE cinema_id = $1 AND at >= d.begins AND at < d.ends AND kind = 'ticket'
                    GROUP BY show_id, code, currency) later,
                  LATERAL (SELECT starts_at FROM shows WHERE id = later.show_id LIMIT 1) shown
            WHERE shown.starts_at < d.begins) m
       CROSS JOIN LATERAL (SELECT movie_id, starts_at, view FROM shows WHERE id = m.show_id LIMIT 1) s
       LEFT JOIN LATERAL (SELECT id, distributor, details->'external_ids' AS external_ids
                            FROM movies WHERE id = film_in_cinema($1, s.movie_id) LIMIT 1) film ON true
 WHERE (m.admissions, m.gross, m.tax) <> (0, 0, 0) OR ($4 AND m.took_place)
 ORDER BY title, s.starts_at, m.show_id, d.day, m.code
