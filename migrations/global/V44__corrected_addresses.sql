-- When a guest last changed the address. Regions replace the ticket codes that were mailed before.
ALTER TABLE users ADD COLUMN address_corrected_at timestamptz;
