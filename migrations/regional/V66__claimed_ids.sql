-- The ids that requests have chosen for new cinemas. Each claim deletes those that are older than a day.
CREATE TABLE claimed_ids (
    mark bytea PRIMARY KEY,
    id   uuid  NOT NULL
);
