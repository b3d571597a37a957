mod misbehavior;
mod provider_comparison;
mod routes;
mod stripe;
mod stripe_limits;
mod stripe_requests;
mod stripe_shop;
