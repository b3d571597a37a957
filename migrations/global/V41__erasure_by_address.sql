CREATE INDEX invitations_by_address ON invitations (email_key);
CREATE INDEX mail_tokens_by_address ON mail_tokens (lower(address));

-- Earlier releases kept the digests of erased guests.
DELETE FROM guests g USING users u WHERE u.id = g.user_id AND u.deleted_at IS NOT NULL;
