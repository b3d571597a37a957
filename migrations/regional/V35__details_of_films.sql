ALTER TABLE movies
    ADD COLUMN company_id uuid,                                     -- none: the shared catalogue
    ADD COLUMN details    jsonb NOT NULL DEFAULT '{}',              -- common::catalogue::Details
    ADD COLUMN local_keys text COLLATE "C" NOT NULL DEFAULT '';     -- the local titles, as title_key, one on each line

CREATE INDEX movies_local_words ON movies USING gin (local_keys gin_trgm_ops) WHERE NOT deleted;
CREATE INDEX movies_of_company ON movies (company_id) WHERE company_id IS NOT NULL AND NOT deleted;
