-- The public list keeps a show while customers can buy it. `Show::sale_ends_at` decides the sale itself.

-- For how many minutes after the planned start a show is sold online, unless the film ends before.
CREATE FUNCTION show_sold_late_min(view jsonb) RETURNS int
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$ SELECT coalesce(($1->>'delay_min')::int, 0) + coalesce(($1->'sale_ends_min'->>'online')::int, 0) $$;

-- Lets a list find these shows without reading all that have begun.
CREATE INDEX shows_sold_late ON shows (ends_at) WHERE show_sold_late_min(view) > 0;
