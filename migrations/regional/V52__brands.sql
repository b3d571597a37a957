-- The region's copy of the shops, from the feed of `global`.
CREATE TABLE brands (
    company_id uuid PRIMARY KEY,
    -- `common::brand::Brand`
    brand      jsonb NOT NULL,
    logo       bytea,
    terms      text,
    privacy    text,
    imprint    text,
    -- In the feed.
    position   bigint NOT NULL
);
