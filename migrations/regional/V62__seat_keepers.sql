-- Requests to keep seats for the counter or to join a waiting list, for the limits across a cinema's shows. The read models
-- tell which are still open. A row ends with the start of its show, or with its account.
CREATE TABLE seat_keepers (
    id        uuid PRIMARY KEY,
    show_id   uuid        NOT NULL,
    customer  uuid        NOT NULL,
    -- Digests that are keyed for this region and cinema.
    mailbox   bytea       NOT NULL,
    network   bytea,
    asked_at  timestamptz NOT NULL,
    -- The position of the show's journal that contains the result. NULL while that is unknown.
    seq       bigint
);
CREATE INDEX seat_keepers_by_mailbox ON seat_keepers (mailbox);
CREATE INDEX seat_keepers_by_network ON seat_keepers (network);
CREATE INDEX seat_keepers_by_customer ON seat_keepers (customer);
