-- A read model of the record `till_limits`.
CREATE TABLE till_limits (
    cinema_id uuid  PRIMARY KEY,
    limits    jsonb NOT NULL
);
