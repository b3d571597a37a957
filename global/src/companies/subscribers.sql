-- The addresses that want news from company $1, after account $2, with `confirmed` as $3 says; at most $4.
-- One account and many guests can share an address. Their newest decision counts, but anyone can type any address, so
-- one by somebody who has confirmed it goes before all others.
-- `OFFSET 0` keeps the planner from joining whole tables, which would check all consents for every page.
SELECT person.*, c.given_at
  FROM (SELECT user_id, given_at FROM consents
         WHERE company_id = $1 AND withdrawn_at IS NULL AND user_id > $2 ORDER BY user_id OFFSET 0) c,
       LATERAL (
       SELECT u.id, u.email, u.name, u.language, u.email_verified FROM users u
        -- A disabled account cannot withdraw.
        WHERE u.id = c.user_id AND u.deleted_at IS NULL AND NOT u.disabled
          AND ($3::boolean IS NULL OR u.email_verified = $3)
          AND NOT EXISTS (
              -- Guests and accounts have an index each.
              SELECT FROM (SELECT id, email_verified FROM users WHERE guest AND lower(email) = lower(u.email)
                           UNION ALL
                           SELECT id, email_verified FROM users WHERE NOT guest AND lower(email) = lower(u.email)) other,
                          LATERAL (SELECT coalesce(withdrawn_at, given_at) AS made_at FROM consents
                                    WHERE user_id = other.id AND company_id = $1 OFFSET 0) decision
               WHERE (other.email_verified, decision.made_at, other.id) > (u.email_verified, c.given_at, u.id))
       OFFSET 0) person
 ORDER BY c.user_id LIMIT $4
