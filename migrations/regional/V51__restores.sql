-- Each `marquee restore` of this database. What happened between the two times is lost.
CREATE TABLE restores (
    restored_at timestamptz PRIMARY KEY,
    taken_at    timestamptz NOT NULL
);

-- The same times as a read model of the cinemas' journals, so that every region names the same series of receipts.
CREATE TABLE cinema_restores (
    cinema_id   uuid        NOT NULL REFERENCES cinemas,
    restored_at timestamptz NOT NULL,
    PRIMARY KEY (cinema_id, restored_at)
);
