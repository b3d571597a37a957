-- What has happened to orders and shows, for other systems. Writers hold a lock, so positions become visible in order.
CREATE TABLE events (
    position    bigint PRIMARY KEY,
    stored_at   timestamptz NOT NULL DEFAULT now(),
    id          uuid NOT NULL UNIQUE,
    company_id  uuid NOT NULL,
    cinema_id   uuid NOT NULL,
    type        text NOT NULL,
    -- The whole event as JSON. Text, so that lists and webhooks have the same bytes.
    body        text NOT NULL
);
CREATE INDEX events_of_company ON events (company_id, position);
