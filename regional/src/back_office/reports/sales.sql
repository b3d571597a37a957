-- The lines of each day's receipts; `daily.rs` has the parameters. $4 to $7 divide a day by film, category, tax and channel.
SELECT d.day, g.*
  FROM unnest($2::timestamptz[], $3::timestamptz[]) WITH ORDINALITY AS d (begins, ends, day),
       LATERAL (
           SELECT m.currency, s.movie_id, m.kind, m.code, m.tax_ppm, m.tax_name, m.channel, max(s.title) AS title,
                  coalesce(sum(m.tickets), 0)::bigint AS tickets, coalesce(sum(m.portions), 0)::bigint AS portions,
                  sum(m.gross)::bigint AS gross, sum(m.tax)::bigint AS tax, sum(m.taxable)::bigint AS taxable
             FROM (SELECT currency, CASE WHEN $4 THEN show_id END AS show_id,
                          CASE WHEN $5 THEN kind END AS kind, CASE WHEN $5 THEN code END AS code,
                          CASE WHEN $6 THEN tax_ppm END AS tax_ppm, CASE WHEN $6 THEN tax_name END AS tax_name,
                          CASE WHEN $7 THEN channel END AS channel,
                          sum(quantity) FILTER (WHERE kind = 'ticket') AS tickets,
                          sum(quantity) FILTER (WHERE kind = 'item') AS portions,
                          sum(amount) AS gross, sum(tax) AS tax, sum(taxable) FILTER (WHERE $6) AS taxable
                     FROM movements
                    WHERE cinema_id = $1 AND at >= d.begins AND at < d.ends AND part > 0
                    GROUP BY 1, 2, 3, 4, 5, 6, 7) m
                  LEFT JOIN LATERAL (SELECT movie_id, view->>'title' AS title FROM shows WHERE id = m.show_id AND NOT is_business_day(hall_id) LIMIT 1) s ON true
            GROUP BY 1, 2, 3, 4, 5, 6, 7) g
 ORDER BY d.day, g.currency, g.title, g.movie_id, g.kind, g.code, g.tax_ppm, g.tax_name, g.channel
