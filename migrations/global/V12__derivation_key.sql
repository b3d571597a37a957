-- The key from which the keys of accounts and the tokens in mails are derived, sealed with the master key.
CREATE TABLE derivation_key (
    is_only_row boolean PRIMARY KEY DEFAULT true CHECK (is_only_row),
    sealed      bytea NOT NULL
);
