-- A film with a company belongs to it. Its natural key ends with the company, so that two companies can have the same film.
ALTER TABLE movies
    ADD COLUMN company_id uuid REFERENCES companies,
    ADD COLUMN details    jsonb NOT NULL DEFAULT '{}';  -- common::catalogue::Details

CREATE INDEX movies_of_company ON movies (company_id) WHERE company_id IS NOT NULL AND NOT deleted;
-- How an import finds a film whose release date has moved.
CREATE INDEX movies_by_title ON movies (split_part(natural_key, '|', 1)) WHERE NOT deleted;
CREATE INDEX movies_by_external_id ON movies USING gin ((details -> 'external_ids') jsonb_path_ops) WHERE NOT deleted;
