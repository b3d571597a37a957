-- The shows of each day with their seats; `daily.rs` has the parameters.
SELECT d.day, s.id, s.currency, s.movie_id, s.hall_id, s.view->>'title' AS title, s.view->>'hall_name' AS hall_name,
       s.view->>'starts_at_local' AS starts_at_local, p.free + p.held + p.sold AS seats, p.sold, p.blocked,
       (SELECT distributor FROM movies WHERE id = film_in_cinema($1, s.movie_id)) AS distributor,
       (SELECT coalesce(sum(amount), 0)::bigint FROM movements WHERE show_id = s.id AND kind = 'ticket') AS gross
  FROM unnest($2::timestamptz[], $3::timestamptz[]) WITH ORDINALITY AS d (begins, ends, day),
       LATERAL (SELECT * FROM shows WHERE cinema_id = $1 AND starts_at >= d.begins AND starts_at < d.ends) s,
       LATERAL (SELECT * FROM projected WHERE show_id = s.id LIMIT 1) p
 WHERE s.status <> 'canceled' AND s.view->>'visibility' IS DISTINCT FROM 'draft'
 ORDER BY s.starts_at, s.id
