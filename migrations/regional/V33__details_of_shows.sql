-- The details of a show are only in its view, because the previous release writes the same table. Its views have none.

-- When the next show can start in the hall.
CREATE FUNCTION show_hall_free_at(ends_at timestamptz, view jsonb) RETURNS timestamptz
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $$ SELECT $1 + make_interval(mins => coalesce(($2->>'cleaning_min')::int, 20)) $$;

-- Whether the show may appear where the public looks for shows.
CREATE FUNCTION show_is_listed(view jsonb) RETURNS boolean
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$ SELECT coalesce($1->>'visibility', 'public') = 'public' $$;
