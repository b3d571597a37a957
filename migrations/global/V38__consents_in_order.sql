-- An export reads a company's consents in parts, in the order of their accounts.
DROP INDEX consents_by_company;
CREATE INDEX consents_by_company ON consents (company_id, user_id) WHERE withdrawn_at IS NULL;
