//! Enforces each route's permission before the handler runs. A route that is missing from the table is refused.

use std::sync::Arc;

use axum::extract::{FromRequestParts, MatchedPath, RawPathParams, Request};
use http::header;

use super::authority::Authority;
use super::authorized::{Authorized, forbidden, no_token};
use super::permissions::{Permission, Permissions};
use super::policy::Policy;
use super::refusals::{NO_TOKEN, refused};
use super::scope::{self, Place};
use crate::Problem;
use crate::tls::Operator;

/// 403 for a session that opens one order, and not its account.
pub fn one_order_only() -> Problem {
    let detail = "this session was opened by a link for one order; sign out to do anything else".to_owned();
    Problem { detail, ..Problem::forbidden() }
}

/// Checks the route's permission, and adds the [`Authorized`] to the request.
pub async fn enforce(
    authority: &Arc<Authority>,
    permissions: &Permissions,
    request: &mut Request,
) -> Result<(), Problem> {
    let authorized = check(authority, permissions, request).await?;
    request.extensions_mut().insert(authorized);
    Ok(())
}

async fn check(
    authority: &Arc<Authority>,
    permissions: &Permissions,
    request: &mut Request,
) -> Result<Authorized, Problem> {
    let path = request.extensions().get::<MatchedPath>().cloned();
    let permission = path
        .as_ref()
        .and_then(|path| permissions.of(request.method(), path.as_str()))
        // A path that exists with another method continues to its 405.
        .or_else(|| path.as_ref().and_then(|p| permissions.of_other_method(p.as_str())))
        .ok_or_else(|| Problem::internal("the route has no stated permission"))?;
    let authorized = |actor, by_role| Authorized {
        actor,
        operator: None,
        by_role,
        place: Place::default(),
        permission,
        authority: authority.clone(),
    };
    if permission == Permission::Public {
        return Ok(authorized(None, false));
    }
    if let Some(Operator(user)) = request.extensions().get::<Operator>().copied()
        && let Permission::Role(resource, action) = permission
    {
        // `global` has no region, so a certificate allows nothing there.
        let region = permissions
            .region_of(&path_params(request).await?)
            .filter(|_| permissions.service_region.is_some());
        if !region.as_ref().is_some_and(|region| authority.operator_may(region, resource, action)) {
            refused("role", resource, action);
            return Err(Problem::forbidden());
        }
        return Ok(Authorized { operator: Some(user), ..authorized(None, true) });
    }
    let token = bearer(request.headers()).ok_or_else(|| {
        refused(NO_TOKEN, "", "");
        no_token()
    })?;
    let actor = permissions.actor(authority, token).await?;
    let pattern = path.as_ref().map_or("", MatchedPath::as_str);
    if permission == Permission::SignedIn
        && permissions.is_closed_to_device(&actor, request.method(), pattern)
    {
        return Err(Problem::forbidden());
    }
    if actor.claims.reservation_id.is_some() && !matches!(permission, Permission::OwnerOr(..)) {
        let route = (request.method().as_str(), pattern);
        if !permissions.for_one_order.iter().any(|open| open.0 == route.0 && open.1 == route.1) {
            return Err(one_order_only());
        }
    }
    let params = path_params(request).await?;
    let place = permissions.place_of(authority, permission, &actor.claims.roles, &params).await?;
    let may_somewhere = |resource: &str, action: &str| {
        // A rule for this region alone also counts for a role that is granted in all.
        let gives_here = |policy: Arc<Policy>| {
            let (mut grants, region) = (actor.claims.roles.iter(), place.region.as_ref());
            grants.any(|grant| scope::gives_in(&policy, grant, region, resource, action))
        };
        authority.may_somewhere(&actor, resource, action)
            || (actor.can_have(resource, action) && authority.policy().is_some_and(gives_here))
    };
    let by_role = match permission {
        Permission::Public | Permission::SignedIn => false,
        Permission::Role(resource, action) | Permission::OwnerOr(resource, action) => {
            authority.may_at(&actor, &place, resource, action)
        }
        Permission::EitherRole(resource, actions) => {
            actions.iter().any(|action| authority.may_at(&actor, &place, resource, action))
        }
        Permission::RoleInBody(resource, action) => may_somewhere(resource, action),
        Permission::EitherRoleInBody(resources, action) => {
            resources.iter().any(|resource| may_somewhere(resource, action))
        }
    };
    match permission {
        Permission::Role(resource, action)
        | Permission::EitherRole(resource, [action, _])
        | Permission::RoleInBody(resource, action)
        | Permission::EitherRoleInBody([resource, _], action)
            if !by_role =>
        {
            refused("role", resource, action);
            Err(forbidden(Some(&actor)))
        }
        // A device owns nothing, not even the orders of its cashier.
        Permission::OwnerOr(resource, _) if !by_role && actor.station.is_some() => {
            Err(authorized(Some(actor), false).not_owner(resource))
        }
        _ => Ok(Authorized { place, ..authorized(Some(actor), by_role) }),
    }
}

async fn path_params(request: &mut Request) -> Result<RawPathParams, Problem> {
    let (mut parts, body) = std::mem::take(request).into_parts();
    let params = RawPathParams::from_request_parts(&mut parts, &()).await;
    *request = Request::from_parts(parts, body);
    params.map_err(|_| Problem::not_found("resource"))
}

/// The token in the `Authorization` header.
pub fn bearer(headers: &http::HeaderMap) -> Option<&str> {
    let value = headers.get(header::AUTHORIZATION)?.to_str().ok()?;
    let (scheme, token) = value.split_once(' ')?;
    (scheme.eq_ignore_ascii_case("bearer")).then(|| token.trim())
}
