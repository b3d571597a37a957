-- A guest's sessions do not outlive the first password, also if an earlier release sets it. This release then renews the
-- one that chose the password.
CREATE FUNCTION expire_guest_sessions() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE sessions SET expires_at = last_seen_at WHERE user_id = NEW.id;
    RETURN NULL;
END $$;
CREATE TRIGGER expire_guest_sessions AFTER UPDATE OF guest ON users
    FOR EACH ROW WHEN (OLD.guest AND NOT NEW.guest) EXECUTE FUNCTION expire_guest_sessions();

-- The address to which the link went that opened a guest's session, as in `users.email_key`.
ALTER TABLE sessions ADD COLUMN proven_address text;

-- Earlier releases did not record which session chose the password, so all must sign in with it.
UPDATE sessions s SET expires_at = s.last_seen_at FROM audit a
 WHERE a.action = 'user.guest_password' AND a.actor = s.user_id AND s.created_at <= a.at;

-- The session of a checkout is as old as its guest. All later ones were opened by links.
UPDATE sessions s SET expires_at = s.last_seen_at FROM users u
 WHERE u.id = s.user_id AND u.guest AND s.created_at = u.created_at
   AND EXISTS (SELECT FROM sessions l WHERE l.user_id = u.id AND l.id <> s.id AND l.reservation_id IS NULL);
