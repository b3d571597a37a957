-- The cinema whose records the line was stored with. None: its target tells, if it concerns a cinema at all.
ALTER TABLE audit_outbox ADD COLUMN cinema_id uuid;
