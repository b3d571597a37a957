-- Read models of the cinemas' journals, with the rows of all regions.
CREATE TABLE devices (
    id        uuid PRIMARY KEY,
    cinema_id uuid  NOT NULL REFERENCES cinemas,
    device    jsonb NOT NULL
);
CREATE INDEX devices_of_cinema ON devices (cinema_id);
CREATE INDEX devices_by_digest ON devices ((device->>'digest'));

CREATE TABLE pins (
    cinema_id uuid  NOT NULL REFERENCES cinemas,
    user_id   uuid  NOT NULL,
    pin       jsonb NOT NULL,
    PRIMARY KEY (cinema_id, user_id)
);

-- The cash that was put in and taken out during a shift, and the totals of its closing.
CREATE TABLE drawers (
    shift_id  uuid PRIMARY KEY,
    cinema_id uuid  NOT NULL REFERENCES cinemas,
    drawer    jsonb NOT NULL
);
CREATE INDEX drawers_of_cinema ON drawers (cinema_id);

-- What `global` last said about the accounts that have a PIN. A deleted account has no name and no key.
CREATE TABLE cashiers (
    user_id  uuid PRIMARY KEY,
    name     text,
    roles    jsonb       NOT NULL,
    version  bigint      NOT NULL,
    -- Sealed with the master key.
    pin_key  bytea,
    asked_at timestamptz NOT NULL
);
