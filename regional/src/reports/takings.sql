-- What each show of a cinema took on each day. $1 is the cinema; $2 and $3 are the beginnings and the ends of the days,
-- which are numbered from 1.
WITH days AS (
    SELECT * FROM unnest($2::timestamptz[], $3::timestamptz[]) WITH ORDINALITY AS d (begins, ends, day)
), paid AS (
    SELECT d.day, p.show_id, p.reservation, p.method, p.amount,
           -- A reservation that was charged twice has its tickets once.
           NOT EXISTS (SELECT FROM payments e
                        WHERE e.show_id = p.show_id AND e.reservation = p.reservation
                          AND e.settled_at < p.settled_at AND e.status <> 'failed') AS is_first
      FROM days d
      JOIN payments p ON p.settled_at >= d.begins AND p.settled_at < d.ends
      JOIN shows s ON s.id = p.show_id
     WHERE s.cinema_id = $1 AND p.status IN ('completed', 'partially_refunded', 'refunded')
), issued AS (
    SELECT show_id, reservation, count(*) AS tickets
      FROM tickets
     WHERE status IN ('valid', 'admitted') AND show_id IN (SELECT show_id FROM paid)
     GROUP BY show_id, reservation
), moved AS (
    SELECT p.day, p.show_id, p.method, p.amount, 0 AS refunded, CASE WHEN p.is_first THEN i.tickets END AS tickets
      FROM paid p LEFT JOIN issued i ON i.show_id = p.show_id AND i.reservation = p.reservation
    UNION ALL
    SELECT d.day, r.show_id, NULL, 0, r.amount, NULL
      FROM days d
      JOIN refunds r ON r.created_at >= d.begins AND r.created_at < d.ends
      JOIN shows s ON s.id = r.show_id
      JOIN payments p ON p.show_id = r.show_id AND p.own = r.payment
     WHERE s.cinema_id = $1 AND r.status <> 'failed' AND p.method IN ('cash', 'card', 'online')
)
SELECT m.day, s.id, s.movie_id, s.view->>'title' AS title, s.view->>'hall_name' AS hall_name,
       s.view->>'starts_at_local' AS starts_at_local, s.currency,
       coalesce(sum(m.tickets), 0)::bigint AS tickets,
       coalesce(sum(m.amount) FILTER (WHERE m.method = 'cash'), 0)::bigint AS cash,
       coalesce(sum(m.amount) FILTER (WHERE m.method = 'card'), 0)::bigint AS card,
       coalesce(sum(m.amount) FILTER (WHERE m.method = 'online'), 0)::bigint AS online,
       sum(m.refunded)::bigint AS refunded
  FROM moved m JOIN shows s ON s.id = m.show_id
 -- An archived show keeps its rows in `payments` but not in `refunds`, so its total would be too high.
 WHERE EXISTS (SELECT FROM show_journal j WHERE j.show_id = s.id AND j.seq = 1)
 GROUP BY m.day, s.id
 ORDER BY m.day, s.starts_at, s.id
