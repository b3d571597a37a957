-- How a company appears to its customers. A company without a row has Marquee's name and colour, and no legal texts.
CREATE TABLE shops (
    company_id uuid PRIMARY KEY REFERENCES companies,
    name       text,
    colour     text CHECK (colour ~ '^#[0-9a-f]{6}$'),
    terms      text,
    privacy    text,
    imprint    text,
    -- For ETag and If-Match.
    version    bigint NOT NULL
);
