-- Notices about seats that staff replaced by others name the old seats too.
ALTER TABLE notice_outbox ADD COLUMN was_seats text[] NOT NULL DEFAULT '{}';

-- The account that sold a reservation to a guest without an account, so that partners can list their own sales.
ALTER TABLE reservations ADD COLUMN seller uuid;
CREATE INDEX reservations_of_seller ON reservations (seller, created_at) WHERE seller IS NOT NULL;

-- The posters that this region's managers have uploaded.
CREATE TABLE posters (
    movie_id   uuid  PRIMARY KEY,
    digest     bytea NOT NULL,
    media_type text  NOT NULL,
    image      bytea NOT NULL
);
CREATE INDEX posters_by_digest ON posters (digest);

-- Shows have a field `re_entry`, and nothing is free in a canceled show. This brings existing rows up to date.
UPDATE shows SET view = view || '{"re_entry": false}' WHERE NOT view ? 're_entry';
UPDATE projected p SET blocked = blocked + free, free = 0
  FROM shows s WHERE s.id = p.show_id AND s.status = 'canceled' AND free > 0;

-- The account that placed an order without a price. `global` limits the mails about such orders.
ALTER TABLE notice_outbox ADD COLUMN free_order_by uuid;

-- Money that belongs to customers because the provider did not refund it. A payment's part comes from its journal.
ALTER TABLE payments ADD COLUMN owed bigint NOT NULL DEFAULT 0;
CREATE INDEX payments_owed ON payments (created_at) WHERE owed > 0;

-- The status of a payment's dispute, if it has one.
ALTER TABLE payments ADD COLUMN dispute text;

-- The projector writes the shows that have such money anew.
DELETE FROM projected WHERE show_id IN (SELECT show_id FROM refunds WHERE status = 'failed');

-- Charges at the provider that no journal contains, as far as they could not be refunded.
CREATE TABLE stray_charges (
    show_id      uuid        NOT NULL,
    own          bytea       NOT NULL,
    home         text        NOT NULL,
    amount       bigint      NOT NULL,
    currency     text        NOT NULL,
    reason       text        NOT NULL,
    found_at     timestamptz NOT NULL DEFAULT now(),
    -- When the customer got the money, and a digest of the request that recorded it.
    refunded_at  timestamptz,
    refund_key   bytea,
    PRIMARY KEY (show_id, own)
);

-- Reports of takings find money by the time at which it was paid or went back.
CREATE INDEX payments_by_settlement ON payments (settled_at);
CREATE INDEX refunds_by_time ON refunds (created_at);

-- The encrypted name, phone number and metadata of a reservation.
ALTER TABLE reservations ADD COLUMN details text;

-- The time of the last change, from the journal. Rows that an older program writes get the time of writing, which is
-- later: an export may read such a row once more, but misses no change.
ALTER TABLE reservations ADD COLUMN updated_at timestamptz NOT NULL DEFAULT now();
ALTER TABLE payments ADD COLUMN updated_at timestamptz NOT NULL DEFAULT now();
CREATE INDEX reservations_by_change ON reservations (updated_at);
CREATE INDEX payments_by_change ON payments (updated_at);
