-- Who wants news from which company. A withdrawn consent stays as evidence, until its account is erased.
CREATE TABLE consents (
    user_id      uuid NOT NULL REFERENCES users ON DELETE CASCADE,
    company_id   uuid NOT NULL REFERENCES companies,
    given_at     timestamptz NOT NULL DEFAULT now(),
    withdrawn_at timestamptz,
    PRIMARY KEY (user_id, company_id)
);

CREATE INDEX consents_by_company ON consents (company_id) WHERE withdrawn_at IS NULL;
