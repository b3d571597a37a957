-- Unix milliseconds. The PINs that the account chose before are void.
ALTER TABLE users ADD COLUMN pins_ended_at_ms bigint NOT NULL DEFAULT 0;

-- The account or API key that last gave the endpoint another URL.
ALTER TABLE webhook_endpoints ADD COLUMN redirected_by uuid;

-- Finds out whether something was created, and by whom.
CREATE INDEX audit_of_creations ON audit (target)
    WHERE action IN ('cinema.create', 'device.add', 'return_schedule.create', 'webhook.create');
