-- The money of each day by method; `daily.rs` has the parameters. What went back is positive here.
SELECT d.day, m.*
  FROM unnest($2::timestamptz[], $3::timestamptz[]) WITH ORDINALITY AS d (begins, ends, day),
       LATERAL (
           SELECT method, currency,
                  coalesce(sum(amount) FILTER (WHERE kind = 'payment'), 0)::bigint AS paid,
                  coalesce(-sum(amount) FILTER (WHERE kind IN ('refund', 'refund_failed')), 0)::bigint AS refunded,
                  coalesce(-sum(amount) FILTER (WHERE kind = 'manual_refund'), 0)::bigint AS refunded_manually,
                  coalesce(-sum(amount) FILTER (WHERE kind = 'chargeback'), 0)::bigint AS charged_back,
                  coalesce(sum(amount) FILTER (WHERE kind <> 'gift_card_sale'), 0)::bigint AS total,
                  coalesce(sum(amount) FILTER (WHERE kind = 'gift_card_sale'), 0)::bigint AS gift_cards_sold,
                  coalesce(sum(amount) FILTER (WHERE book IS NOT NULL), 0)::bigint AS other_cinemas_cards
             FROM movements
            WHERE cinema_id = $1 AND at >= d.begins AND at < d.ends AND part = 0
            GROUP BY method, currency) m
