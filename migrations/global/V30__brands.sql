-- `host` and `sender` are what the company asks for. Only the values that an admin has confirmed are used.
ALTER TABLE shops
    ADD COLUMN logo             bytea,
    ADD COLUMN host             text,
    ADD COLUMN sender           text,
    ADD COLUMN reply_to         text,
    ADD COLUMN confirmed_host   text UNIQUE,
    ADD COLUMN confirmed_sender text UNIQUE,
    -- In the feed.
    ADD COLUMN position         bigint UNIQUE;

UPDATE shops SET position = (SELECT position FROM feed_head) + numbered.n
  FROM (SELECT company_id, row_number() OVER () AS n FROM shops) AS numbered
 WHERE shops.company_id = numbered.company_id;
UPDATE feed_head SET position = position + (SELECT count(*) FROM shops);
ALTER TABLE shops ALTER COLUMN position SET NOT NULL;
