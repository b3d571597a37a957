-- Read models of the cinemas' journals. They are no columns of `cinemas` and `halls`, because release 2 reads `cinemas` with
-- a prepared `SELECT *`. Without a row, the defaults apply.

-- Country, postal address, first day of the week and defaults for shows.
CREATE TABLE cinema_profiles (
    cinema_id  uuid PRIMARY KEY REFERENCES cinemas ON DELETE CASCADE,
    profile    jsonb NOT NULL
);

-- Cleaning time, attributes, free seating, and whether the hall is retired.
CREATE TABLE hall_settings (
    hall_id    uuid PRIMARY KEY REFERENCES halls ON DELETE CASCADE,
    settings   jsonb NOT NULL
);
