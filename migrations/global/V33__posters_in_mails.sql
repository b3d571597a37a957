-- Reduced posters for the mails that wait in the outbox. Regions send them again with later notices.
CREATE TABLE mail_posters (
    digest  text PRIMARY KEY,
    jpeg    bytea NOT NULL,
    used_at timestamptz NOT NULL DEFAULT now()
);
