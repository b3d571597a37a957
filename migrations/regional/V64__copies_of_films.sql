-- A read model of the record `film_copies`: the films that stand for those of a cinema's former companies.
CREATE TABLE film_copies (
    cinema_id uuid NOT NULL,
    movie_id  uuid NOT NULL,
    copy_id   uuid NOT NULL,
    PRIMARY KEY (cinema_id, movie_id)
);

-- The film whose facts count for a show. Past shows keep the id of the former company's film.
CREATE FUNCTION film_in_cinema(cinema uuid, movie uuid) RETURNS uuid LANGUAGE sql STABLE PARALLEL SAFE AS $$
    SELECT coalesce((SELECT copy_id FROM film_copies WHERE cinema_id = cinema AND movie_id = movie), movie)
$$;
