//! Baskets, in one region with a real Postgres.
