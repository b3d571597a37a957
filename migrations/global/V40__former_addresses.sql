-- The last verified address of an account whose present one is not verified. The account returns to it if somebody else
-- proves the present one.
ALTER TABLE users ADD COLUMN former_email text;
CREATE INDEX users_by_former_email ON users (lower(former_email)) WHERE former_email IS NOT NULL;

-- A trigger, so that it also goes when an earlier release verifies or erases the account.
CREATE FUNCTION keep_former_email() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF NEW.email_verified OR NEW.email IS NULL THEN
        NEW.former_email := NULL;
    ELSIF OLD.email_verified AND NOT OLD.guest THEN
        NEW.former_email := OLD.email;
    END IF;
    RETURN NEW;
END $$;
CREATE TRIGGER keep_former_email BEFORE UPDATE OF email, email_verified ON users
    FOR EACH ROW EXECUTE FUNCTION keep_former_email();
