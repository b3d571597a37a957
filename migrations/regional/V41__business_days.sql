-- The journal of a cinema's business day has a row in `shows`, as a draft without hall and film. So its payments are in
-- all reports, and it is archived like a show. Lists that include drafts leave it out with this function.
CREATE FUNCTION is_business_day(hall_id uuid) RETURNS boolean LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$ SELECT hall_id = '00000000-0000-0000-0000-000000000000' $$;
