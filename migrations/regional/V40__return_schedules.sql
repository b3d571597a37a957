-- When which distributor gets its return by mail: a read model of the cinemas' journals, with the rows of all regions.
CREATE TABLE return_schedules (
    id        uuid PRIMARY KEY,
    cinema_id uuid  NOT NULL REFERENCES cinemas,
    schedule  jsonb NOT NULL
);
CREATE INDEX return_schedules_of_cinema ON return_schedules (cinema_id);
