//! All routes, each with its required permission.

use std::sync::Arc;

use axum::Router;
use axum::routing::get;
use common::authz::Permission::{self, EitherRoleInBody, Public, Role, RoleInBody, SignedIn};
use common::authz::{Authority, Permissions};
use common::http::guarded;
use common::routes;
use utoipa::openapi::OpenApi;
use utoipa_axum::router::OpenApiRouter;

use crate::access::{api_keys, invite, join, membership, policies, team, users};
use crate::accounts::{second_factor, sessions};
use crate::auth::{email, first_admin, jwks, password, phone, recover, sign_up, token};
use crate::companies::{handlers as companies, shop, subscribers};
use crate::delivery::test_mail;
use crate::events::list;
use crate::movies::{handlers as movies, import};
use crate::people::{self, consents, me, own_data};
use crate::runtime::app::App;
use crate::webhooks::{deliveries, manage as webhooks};
use crate::{audit_log, guests, health};

pub const PERMISSIONS: &[(&str, &str, Permission)] = &[
    ("POST", "/v1/auth/signup", Public),
    ("POST", "/v1/auth/first-admin", Public),
    ("POST", "/v1/auth/token", Public),
    ("POST", "/v1/auth/guest", Public),
    ("POST", "/v1/auth/guest/open", Public),
    ("POST", "/v1/auth/guest/links", Public),
    ("POST", "/v1/auth/guest/password", SignedIn),
    ("GET", "/.well-known/jwks.json", Public),
    ("GET", "/v1/auth/verify", SignedIn),
    ("POST", "/v1/auth/logout", SignedIn),
    ("GET", "/v1/auth/sessions", SignedIn),
    ("DELETE", "/v1/auth/sessions/{id}", SignedIn),
    ("DELETE", "/v1/auth/sessions", SignedIn),
    ("PUT", "/v1/auth/password", SignedIn),
    ("POST", "/v1/auth/password/forgot", Public),
    ("POST", "/v1/auth/password/reset", Public),
    ("POST", "/v1/auth/email/verify", Public),
    ("POST", "/v1/auth/email/resend", SignedIn),
    ("POST", "/v1/auth/invitations/read", Public),
    ("POST", "/v1/auth/invitations/accept", SignedIn),
    ("POST", "/v1/auth/invitations/sign-up", Public),
    ("GET", "/v1/auth/api-keys", RoleInBody("api_key", "read")),
    ("POST", "/v1/auth/api-keys", RoleInBody("api_key", "write")),
    ("DELETE", "/v1/auth/api-keys/{id}", RoleInBody("api_key", "write")),
    ("GET", "/v1/me", SignedIn),
    ("PATCH", "/v1/me", SignedIn),
    ("DELETE", "/v1/me", SignedIn),
    ("POST", "/v1/me/phone/verify", SignedIn),
    ("POST", "/v1/me/phone/resend", SignedIn),
    ("GET", "/v1/me/second-factor", SignedIn),
    ("POST", "/v1/me/second-factor", SignedIn),
    ("POST", "/v1/me/second-factor/confirm", SignedIn),
    ("POST", "/v1/me/second-factor/recovery-codes", SignedIn),
    ("POST", "/v1/me/second-factor/disable", SignedIn),
    ("GET", "/v1/me/consents", SignedIn),
    ("PUT", "/v1/me/consents/{id}", SignedIn),
    ("DELETE", "/v1/me/consents/{id}", SignedIn),
    ("GET", "/v1/me/data", SignedIn),
    ("GET", "/v1/me/teams", SignedIn),
    ("DELETE", "/v1/me/teams/{id}", SignedIn),
    ("POST", "/v1/people/export", Role("user", "export")),
    ("POST", "/v1/people/erase", Role("user", "erase")),
    ("GET", "/v1/users", Role("user", "read")),
    ("GET", "/v1/users/{id}", Role("user", "read")),
    ("POST", "/v1/users/{id}/disable", Role("user", "disable")),
    ("POST", "/v1/users/{id}/enable", Role("user", "disable")),
    ("PUT", "/v1/users/{id}/roles", Role("user", "roles")),
    ("POST", "/v1/users/{id}/second-factor/reset", Role("user", "reset_second_factor")),
    ("GET", "/v1/companies", RoleInBody("company", "read")),
    ("POST", "/v1/companies", Role("company", "create")),
    ("GET", "/v1/companies/{id}", RoleInBody("company", "read")),
    ("PATCH", "/v1/companies/{id}", Role("company", "write")),
    ("GET", "/v1/companies/{id}/shop", Role("company", "read")),
    ("PUT", "/v1/companies/{id}/shop", Role("company", "write")),
    ("GET", "/v1/companies/{id}/consents", Role("consent", "read")),
    ("GET", "/v1/companies/{id}/team", Role("team", "read")),
    ("PUT", "/v1/companies/{id}/team/{user}", Role("team", "write")),
    ("DELETE", "/v1/companies/{id}/team/{user}", Role("team", "write")),
    ("POST", "/v1/companies/{id}/team/{user}/second-factor/reset", Role("team", "write")),
    ("GET", "/v1/health", Role("cluster", "read")),
    ("GET", "/v1/mail", SignedIn),
    ("POST", "/v1/mail/test", SignedIn),
    ("GET", "/v1/companies/{id}/invitations", Role("team", "read")),
    ("POST", "/v1/companies/{id}/invitations", Role("team", "write")),
    ("POST", "/v1/companies/{id}/invitations/{invitation}/resend", Role("team", "write")),
    ("DELETE", "/v1/companies/{id}/invitations/{invitation}", Role("team", "write")),
    ("GET", "/v1/policies", Role("policy", "read")),
    ("POST", "/v1/policies", Role("policy", "write")),
    ("DELETE", "/v1/policies", Role("policy", "write")),
    ("GET", "/v1/audit", EitherRoleInBody(["audit", "cinema_audit"], "read")),
    ("GET", "/v1/events", RoleInBody("event", "read")),
    ("GET", "/v1/webhook-endpoints", RoleInBody("webhook", "read")),
    ("POST", "/v1/webhook-endpoints", RoleInBody("webhook", "write")),
    ("GET", "/v1/webhook-endpoints/{id}", RoleInBody("webhook", "read")),
    ("PATCH", "/v1/webhook-endpoints/{id}", RoleInBody("webhook", "write")),
    ("DELETE", "/v1/webhook-endpoints/{id}", RoleInBody("webhook", "write")),
    ("POST", "/v1/webhook-endpoints/{id}/secret", RoleInBody("webhook", "write")),
    ("POST", "/v1/webhook-endpoints/{id}/test", RoleInBody("webhook", "write")),
    ("GET", "/v1/webhook-endpoints/{id}/deliveries", RoleInBody("webhook", "read")),
    ("POST", "/v1/webhook-endpoints/{id}/deliveries/{event_id}/resend", RoleInBody("webhook", "write")),
    ("POST", "/v1/movies", EitherRoleInBody(["movie", "show"], "write")),
    ("POST", "/v1/movies/import", EitherRoleInBody(["movie", "show"], "write")),
    ("PATCH", "/v1/movies/{id}", EitherRoleInBody(["movie", "show"], "write")),
    ("DELETE", "/v1/movies/{id}", EitherRoleInBody(["movie", "show"], "write")),
];

fn documented() -> OpenApiRouter<App> {
    OpenApiRouter::new()
        .routes(routes!(sign_up::sign_up))
        .routes(routes!(first_admin::create))
        .routes(routes!(token::create))
        .routes(routes!(guests::open))
        .routes(routes!(guests::open_by_mail))
        .routes(routes!(guests::links::send))
        .routes(routes!(guests::set_password))
        .routes(routes!(sign_up::verify))
        .routes(routes!(sessions::logout))
        .routes(routes!(sessions::list, sessions::delete_all))
        .routes(routes!(sessions::delete))
        .routes(routes!(password::change))
        .routes(routes!(recover::forgot))
        .routes(routes!(recover::reset))
        .routes(routes!(email::verify))
        .routes(routes!(email::resend))
        .routes(routes!(consents::list))
        .routes(routes!(consents::give, consents::withdraw))
        .routes(routes!(own_data::download))
        .routes(routes!(api_keys::list, api_keys::create))
        .routes(routes!(api_keys::revoke))
        .routes(routes!(me::get, me::update, me::delete))
        .routes(routes!(phone::verify))
        .routes(routes!(phone::resend))
        .routes(routes!(second_factor::own::get, second_factor::own::begin))
        .routes(routes!(second_factor::own::enable))
        .routes(routes!(second_factor::own::renew))
        .routes(routes!(second_factor::own::disable))
        .routes(routes!(second_factor::reset::reset))
        .routes(routes!(people::http::export))
        .routes(routes!(people::http::erase))
        .routes(routes!(users::list))
        .routes(routes!(users::get))
        .routes(routes!(users::disable))
        .routes(routes!(users::enable))
        .routes(routes!(users::set_roles))
        .routes(routes!(companies::list, companies::create))
        .routes(routes!(companies::get, companies::update))
        .routes(routes!(shop::handlers::get, shop::handlers::replace))
        .routes(routes!(subscribers::export))
        .routes(routes!(team::list))
        .routes(routes!(team::set_roles, team::remove))
        .routes(routes!(team::reset_second_factor))
        .routes(routes!(invite::list, invite::create))
        .routes(routes!(invite::resend))
        .routes(routes!(invite::withdraw))
        .routes(routes!(join::read))
        .routes(routes!(join::accept))
        .routes(routes!(join::sign_up))
        .routes(routes!(membership::list))
        .routes(routes!(membership::leave))
        .routes(routes!(policies::list, policies::add, policies::remove))
        .routes(routes!(audit_log::handlers::list))
        .routes(routes!(list::list))
        .routes(routes!(health::read))
        .routes(routes!(test_mail::read))
        .routes(routes!(test_mail::send))
        .routes(routes!(webhooks::list, webhooks::create))
        .routes(routes!(webhooks::get, webhooks::update, webhooks::delete))
        .routes(routes!(webhooks::rotate))
        .routes(routes!(deliveries::test))
        .routes(routes!(deliveries::list))
        .routes(routes!(deliveries::resend))
        .routes(routes!(jwks::jwks))
        .routes(routes!(movies::create))
        .routes(routes!(movies::update, movies::delete))
        .routes(routes!(import::import))
}

fn api(authority: Arc<Authority>, permissions: Permissions) -> anyhow::Result<(Router<App>, OpenApi)> {
    let (router, mut document) = guarded(documented(), authority, permissions).map_err(anyhow::Error::msg)?;
    document.info.title = "Marquee: accounts, authority and catalogue".into();
    document.info.version = env!("CARGO_PKG_VERSION").into();
    Ok((router, document))
}

/// The OpenAPI document that the service serves.
pub fn document() -> anyhow::Result<OpenApi> {
    let permissions = Permissions::new(None, Vec::new(), PERMISSIONS);
    Ok(api(Authority::new(String::new()), permissions)?.1)
}

/// The public API behind authorization, and its OpenAPI document at `/openapi.json`.
pub fn router(app: App) -> anyhow::Result<Router> {
    let permissions = Permissions::new(None, app.config.regions.clone(), PERMISSIONS).open_to_one_order(&[
        ("GET", "/v1/me"),
        ("GET", "/v1/auth/verify"),
        ("POST", "/v1/auth/logout"),
    ]);
    let (router, document) = api(app.authority.clone(), permissions)?;
    let document = axum::body::Bytes::from(serde_json::to_value(&document)?.to_string());
    let response = ([(http::header::CONTENT_TYPE, "application/json")], document);
    let exchange =
        axum::middleware::from_fn_with_state(app.clone(), guests::region_sessions::exchange_access_token);
    Ok(router.layer(exchange).with_state(app).route("/openapi.json", get(async move || response)))
}
