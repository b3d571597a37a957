-- Invitations that nobody has accepted or withdrawn.
CREATE TABLE invitations (
    id         uuid PRIMARY KEY,
    company_id uuid NOT NULL REFERENCES companies,
    email      text NOT NULL,
    -- The address in lower case, as in `users.email_key`.
    email_key  text COLLATE "C" NOT NULL,
    -- As in the API: a list of roles, each with its cinema or without one.
    roles      jsonb NOT NULL,
    language   text,
    -- An account or an API key.
    invited_by uuid NOT NULL,
    -- The latest mail, and the SHA-256 of the token in it.
    mail_id    uuid NOT NULL UNIQUE,
    token_hash bytea NOT NULL UNIQUE,
    sent_at    timestamptz NOT NULL,
    expires_at timestamptz NOT NULL,
    UNIQUE (company_id, email_key)
);

-- The company and the cinema that a line of the audit log concerns. Not in `audit`: several regions send the same line, and
-- the first of them may not know its cinema.
CREATE TABLE audit_places (
    line_id    uuid PRIMARY KEY,
    company_id uuid NOT NULL,
    -- None: the company as a whole.
    cinema_id  uuid,
    -- The names that the cinema, the hall and the film had when the line was sent.
    about      jsonb
);
CREATE INDEX audit_places_by_company ON audit_places (company_id, line_id);
CREATE INDEX audit_places_by_cinema ON audit_places (cinema_id, line_id);
CREATE TRIGGER audit_append_only BEFORE UPDATE OR DELETE OR TRUNCATE ON audit_places
    FOR EACH STATEMENT EXECUTE FUNCTION audit_is_append_only();
