-- Events for `global`: a row for each pass of the projector. A sent row stays for some days, in case `global` is restored
-- from a backup.
CREATE TABLE event_outbox (
    id       bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    due_at   timestamptz NOT NULL DEFAULT now(),
    sent_at  timestamptz,
    events   integer NOT NULL,
    -- What `global` replied.
    receipt  text,
    -- The message `Batch` of events.proto.
    batch    bytea NOT NULL
);
CREATE INDEX event_outbox_waiting ON event_outbox (due_at, id) WHERE sent_at IS NULL;
CREATE INDEX event_outbox_sent ON event_outbox (sent_at) WHERE sent_at IS NOT NULL;

-- The region sends nothing that happened earlier, so neither an upgrade nor a new region announces old sales.
CREATE TABLE events_begin (at timestamptz PRIMARY KEY);
INSERT INTO events_begin VALUES (now());
