
-- The lines of a reservation's receipts, as JSON. They are text in a row that is written anyway, so that a purchase needs
-- no further statement, index or parsing.
ALTER TABLE reservations ADD COLUMN receipts text;

-- One row for each line of a receipt. Amounts are in minor units of the show's currency, and negative for what a receipt
-- takes back. `issued_at` lies between `reserved_at` and `changed_at`: filter on these too, so that Postgres parses only
-- the reservations of a period.
CREATE VIEW receipt_lines AS
SELECT r.show_id, r.own AS reservation, r.created_at AS reserved_at, r.updated_at AS changed_at,
       (l.line->>0)::integer AS number,
       l.line->>1 AS receipt_kind,  -- sale, cancellation, refund, exchange
       (l.line->>2)::timestamptz AS issued_at,
       l.line->>3 AS kind,          -- ticket, fee, item, cancellation_fee, refund
       l.line->>4 AS code,          -- of the category, fee or item
       (l.line->>5)::integer AS tax_ppm,
       (l.line->>6)::bigint AS quantity,
       (l.line->>7)::bigint AS discount,
       (l.line->>8)::bigint AS gross,
       (l.line->>8)::bigint - (l.line->>9)::bigint AS net,
       (l.line->>9)::bigint AS tax
  FROM reservations r CROSS JOIN LATERAL jsonb_array_elements(r.receipts::jsonb) AS l (line);

-- The price card of a cinema, with its version, as the API represents it.
CREATE TABLE price_cards (cinema_id uuid PRIMARY KEY REFERENCES cinemas (id), card jsonb NOT NULL);

-- Shows have the fields `format` and `prices_from_card`. This brings existing rows up to date.
UPDATE shows SET view = view || '{"format": "2d", "prices_from_card": false}' WHERE NOT view ? 'format';

-- The total of an order with its currency, for the confirmation mail.
ALTER TABLE notice_outbox ADD COLUMN total text NOT NULL DEFAULT '';

-- Books of gift cards and vouchers are never archived, so they must not keep a year's partition from being dropped.
CREATE TABLE show_journal_books (LIKE show_journal INCLUDING ALL);
ALTER TABLE show_journal ATTACH PARTITION show_journal_books
    FOR VALUES FROM ('f0000000-0000-0000-0000-000000000000') TO (MAXVALUE);

-- How a cinema accepts cash. A cinema without a row accepts it without shifts.
CREATE TABLE tills (cinema_id uuid PRIMARY KEY REFERENCES cinemas, cash text NOT NULL CHECK (cash IN ('on', 'shifts', 'off')));

-- Shifts at the counter, in the cinema's home region. They cannot be rebuilt from journals. Amounts are in minor units.
CREATE TABLE shifts (
    id             uuid PRIMARY KEY,
    cinema_id      uuid        NOT NULL REFERENCES cinemas,
    cashier        uuid        NOT NULL,
    currency       text        NOT NULL,
    opening_float  bigint      NOT NULL,
    opened_at      timestamptz NOT NULL,
    closed_at      timestamptz,
    closed_by      uuid,
    expected       bigint,
    counted        bigint,
    CHECK (num_nulls(closed_at, closed_by, expected, counted) IN (0, 4))
);
CREATE UNIQUE INDEX shifts_one_open ON shifts (cinema_id, cashier) WHERE closed_at IS NULL;
CREATE INDEX shifts_by_closing ON shifts (cinema_id, closed_at);

-- A cache of the content of the payment provider's payouts. It can be emptied.
CREATE TABLE payouts (account text, id text, transactions jsonb NOT NULL, PRIMARY KEY (account, id));

-- The `traceparent` of the command that caused the notice.
ALTER TABLE notice_outbox ADD COLUMN trace text;
