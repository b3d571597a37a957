-- Unix milliseconds. The PINs that the account chose before are void.
ALTER TABLE cashiers ADD COLUMN pins_ended_at_ms bigint NOT NULL DEFAULT 0;
