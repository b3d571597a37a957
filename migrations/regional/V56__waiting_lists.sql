-- A read model of the customers who wait for seats. `place` counts from 1.
CREATE TABLE waiting_entries (
    show_id    uuid        NOT NULL,
    place      integer     NOT NULL,
    customer   uuid        NOT NULL,
    seats      smallint    NOT NULL,
    wheelchair boolean     NOT NULL,
    joined_at  timestamptz NOT NULL,
    PRIMARY KEY (show_id, place)
);
CREATE INDEX waiting_entries_by_customer ON waiting_entries (customer);
