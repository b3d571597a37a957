//! Enforces each route's permission, which every service states in one table, before the handler runs. A
//! route that is missing from the table is refused, and [`Permissions::check_covers`] prevents the service
//! from starting.

use std::collections::BTreeMap;
use std::sync::Arc;

use axum::extract::{FromRequestParts, MatchedPath, RawPathParams, Request};
use http::request::Parts;
use http::{Method, header};

use super::authority::{Authority, TokenFault};
use super::claims::{Actor, RoleGrant};
use super::device::Devices;
use super::policy::Policy;
use super::refusals::{NO_TOKEN, refused};
use super::scope::{self, Locator, Place, Right};
use crate::region::KnownRegions;
use crate::tls::Operator;
use crate::{CompanyId, Problem, RegionName, ReservationId, UserId};

/// What a route requires of its caller.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Permission {
    /// Anyone may call it; a token is ignored.
    Public,
    /// Any valid token. The handler accesses only the caller's own data.
    SignedIn,
    /// A role that allows `(resource, action)` at the place concerned: the home region, company and cinema of the
    /// id in the path. Without such an id it is the service's own region, which no scoped grant covers.
    Role(&'static str, &'static str),
    /// As `Role`, with either of two actions.
    EitherRole(&'static str, [&'static str; 2]),
    /// The owner of the resource, or a role as in `Role`. The handler checks the owner
    /// ([`Authorized::require_owner`]); everyone else gets 404, not 403, which would reveal that the resource
    /// exists.
    OwnerOr(&'static str, &'static str),
    /// A role in at least one region, company or cinema. The handler reads the place from the body and must call
    /// [`Authorized::require_at`], or return only what [`Authorized::may_at`] allows.
    RoleInBody(&'static str, &'static str),
    /// As `RoleInBody`, with either of two resources. The handler must decide by [`Authorized::may_at`].
    EitherRoleInBody([&'static str; 2], &'static str),
}

/// One service's routes with their permissions.
pub struct Permissions {
    service_region: Option<RegionName>,
    regions: KnownRegions,
    table: BTreeMap<(&'static str, &'static str), Permission>,
    /// The method and path of the `SignedIn` routes that a session for one order may call.
    for_one_order: &'static [(&'static str, &'static str)],
    /// Without it, no id in a path has a cinema.
    locator: Option<Box<dyn Locator>>,
    /// Without it, the tokens of devices are invalid.
    devices: Option<Box<dyn Devices>>,
}

impl Permissions {
    /// `service_region` applies where the path names no region; `None` in `global`. `regions` are all regions
    /// that an id may name.
    pub fn new(
        service_region: Option<RegionName>,
        regions: Vec<RegionName>,
        table: &[(&'static str, &'static str, Permission)],
    ) -> Self {
        let table = table.iter().map(|(method, path, permission)| ((*path, *method), *permission)).collect();
        let regions = Arc::new(move || regions.clone());
        Self { service_region, regions, table, for_one_order: &[], locator: None, devices: None }
    }

    /// Accepts the tokens that `devices` confirms.
    #[must_use]
    pub fn with_devices(self, devices: impl Devices + 'static) -> Self {
        Self { devices: Some(Box::new(devices)), ..self }
    }

    /// Lets grants for one company or cinema apply to the resources that `locator` knows.
    #[must_use]
    pub fn with_locator(self, locator: impl Locator + 'static) -> Self {
        Self { locator: Some(Box::new(locator)), ..self }
    }

    /// Replaces the fixed list of regions, for a service that learns of new ones while it runs.
    #[must_use]
    pub fn with_regions(self, regions: KnownRegions) -> Self {
        Self { regions, ..self }
    }

    /// Opens `SignedIn` routes to sessions for one order. Their handlers must heed [`Authorized::only_order`].
    #[must_use]
    pub fn open_to_one_order(self, for_one_order: &'static [(&'static str, &'static str)]) -> Self {
        Self { for_one_order, ..self }
    }

    /// Compares the table with the service's routes (method, path).
    ///
    /// # Errors
    /// Names every route or permission that has no counterpart.
    pub fn check_covers(&self, routes: &[(String, String)]) -> Result<(), String> {
        let mut faults: Vec<String> = routes
            .iter()
            .filter(|(method, path)| !self.table.contains_key(&(path.as_str(), method.as_str())))
            .map(|(method, path)| format!("{method} {path} has no stated permission"))
            .collect();
        for (path, method) in self.table.keys() {
            if !routes.iter().any(|(m, p)| m == method && p == path) {
                faults.push(format!("{method} {path} has a permission but no documented route"));
            }
        }
        if faults.is_empty() { Ok(()) } else { Err(faults.join("; ")) }
    }

    /// The permission of a route, if the table has one.
    pub fn stated(&self, method: &str, path: &str) -> Option<Permission> {
        self.table.get(&(path, method)).copied()
    }

    fn of(&self, method: &Method, path: &str) -> Option<Permission> {
        let method = if *method == Method::HEAD { "GET" } else { method.as_str() };
        self.stated(method, path)
    }

    /// The account or the device whose token this is.
    async fn actor(&self, authority: &Authority, token: &str) -> Result<Actor, Problem> {
        let actor = match (authority.authenticate(token), &self.devices) {
            (Err(fault), Some(devices)) => match authority.device_claims(token) {
                Some(Ok(claims)) => devices.confirm(claims).await?.ok_or(TokenFault::Revoked),
                Some(Err(error)) => Err(error.into()),
                None => Err(fault),
            },
            (actor, _) => actor,
        };
        actor.map_err(|fault| {
            refused(fault.name(), "", "");
            Problem::unauthorized(fault.to_string())
        })
    }

    fn is_closed_to_device(&self, actor: &Actor, method: &Method, path: &str) -> bool {
        let at_device = actor.station.zip(self.devices.as_ref());
        at_device.is_some_and(|(station, devices)| !devices.opens(station.job, method.as_str(), path))
    }

    fn region_of(&self, params: &RawPathParams) -> Option<RegionName> {
        let tag = ids(params).find_map(crate::ids::home_tag_in);
        let home = tag.and_then(|tag| (self.regions)().into_iter().find(|r| r.tag() == tag));
        home.or_else(|| self.service_region.clone())
    }

    /// The place of the id in the path. Its cinema and company are looked up only if they can change a decision, so
    /// never for a customer.
    async fn place_of(
        &self,
        authority: &Authority,
        permission: Permission,
        grants: &[RoleGrant],
        params: &RawPathParams,
    ) -> Result<Place, Problem> {
        let mut place = Place { region: self.region_of(params), ..Place::default() };
        if !grants.iter().any(RoleGrant::is_scoped)
            || matches!(permission, Permission::Role(resource, action) if !scope::is_scopable(resource, action))
        {
            return Ok(place);
        }
        let Some(id) = ids(params).next() else { return Ok(place) };
        if let Ok(company) = id.parse::<CompanyId>() {
            return Ok(Place { company: Some(company), ..place });
        }
        let region = place.region.as_ref();
        let matters = authority.policy().is_some_and(|now| scope::depends_on_cinema(&now, grants, region));
        let Some(locator) = self.locator.as_ref().filter(|_| matters) else { return Ok(place) };
        let Some(cinema) = locator.cinema_of(id).await? else { return Ok(place) };
        place.cinema = Some(cinema);
        if grants.iter().any(|grant| grant.is_scoped() && grant.cinema_id.is_none_or(|own| own == cinema)) {
            place.company = locator.company_of(cinema).await?;
        }
        Ok(place)
    }
}

/// The parameters of a path, without an ending such as `.pdf`.
fn ids(params: &RawPathParams) -> impl Iterator<Item = &str> {
    params.iter().map(|(_, value)| value.split('.').next().unwrap_or(value))
}

/// Proof that the route's permission was checked. Only [`enforce`] creates it.
#[derive(Clone)]
pub struct Authorized {
    actor: Option<Actor>,
    /// The account of a caller with an operator's certificate instead of a token.
    operator: Option<UserId>,
    by_role: bool,
    /// What the id in the path belongs to, as far as it matters for this caller.
    place: Place,
    permission: Permission,
    authority: Arc<Authority>,
}

impl Authorized {
    /// The authenticated caller. 401 on a public route, where there is none.
    pub fn actor(&self) -> Result<&Actor, Problem> {
        self.actor.as_ref().ok_or_else(no_token)
    }

    /// For a `Public` route that shows more to staff: this request with the caller of a valid token in `headers`.
    pub fn signed_in(&self, headers: &http::HeaderMap) -> Option<Self> {
        let actor = self.authority.authenticate(bearer(headers)?).ok()?;
        actor.claims.reservation_id.is_none().then(|| Self { actor: Some(actor), ..self.clone() })
    }

    /// The caller's account, if the caller is authenticated.
    pub fn user(&self) -> Option<UserId> {
        self.actor.as_ref().map(Actor::user).or(self.operator)
    }

    /// Whether the caller is at an enrolled device, which names its cashier but does not open that account.
    pub fn is_device(&self) -> bool {
        self.actor.as_ref().is_some_and(|actor| actor.station.is_some())
    }

    /// The only order that the caller may see, if the session does not open the whole account.
    pub fn only_order(&self) -> Option<ReservationId> {
        self.actor.as_ref()?.claims.reservation_id
    }

    /// The guests whose orders the caller's account has access to.
    pub fn guests(&self) -> &[UserId] {
        self.actor.as_ref().map(|actor| actor.claims.guests.as_slice()).unwrap_or_default()
    }

    /// This request as one of that guest, if it is among [`Self::guests`].
    pub fn for_guest(&self, guest: UserId) -> Option<Self> {
        let own = &self.actor.as_ref().filter(|_| self.guests().contains(&guest))?.claims;
        let claims = super::Claims {
            sub: guest,
            pk: None,
            guest: true,
            guests: Vec::new(),
            ..super::Claims::clone(own)
        };
        Some(Self { actor: Some(Actor { claims: Arc::new(claims), station: None }), ..self.clone() })
    }

    /// Whether the route is for the owner of the resource in its path, and no role allows the caller to use it.
    pub fn needs_ownership(&self) -> bool {
        matches!(self.permission, Permission::OwnerOr(..)) && !self.by_role
    }

    /// Whether the request is allowed by a role (staff) and not by ownership.
    pub fn by_role(&self) -> bool {
        self.by_role
    }

    /// Whether the caller has this account.
    pub fn is(&self, account: Option<UserId>) -> bool {
        account.is_some() && account == self.user()
    }

    /// For `OwnerOr` routes: allows the owner and callers with the role. Everyone else gets 404 for `what`.
    pub fn require_owner(&self, owner: Option<UserId>, what: &str) -> Result<(), Problem> {
        if self.is(owner) || self.by_role { Ok(()) } else { Err(self.not_owner(what)) }
    }

    /// 404 for `what`, for a caller who does not own it.
    pub fn not_owner(&self, what: &str) -> Problem {
        if let Permission::OwnerOr(resource, action) = self.permission {
            refused("not_owner", resource, action);
        }
        Problem::not_found(what)
    }

    /// 403 unless a role allows the route's action in all of `region`.
    pub fn require_in(&self, region: Option<&RegionName>) -> Result<(), Problem> {
        self.require_at(&Place::of_region(region))
    }

    /// For `Role` and `RoleInBody` routes: 403 unless a role allows the route's action at `place`.
    pub fn require_at(&self, place: &Place) -> Result<(), Problem> {
        let (Permission::Role(resource, action) | Permission::RoleInBody(resource, action)) = self.permission
        else {
            return Err(Problem::forbidden());
        };
        if self.may_at(place, resource, action) {
            return Ok(());
        }
        refused("role", resource, action);
        Err(forbidden(self.actor.as_ref()))
    }

    /// Whether a role allows this in all of `region`. Grants for one company or cinema do not count.
    pub fn may(&self, region: Option<&RegionName>, resource: &str, action: &str) -> bool {
        self.actor.as_ref().is_some_and(|actor| self.authority.may(actor, region, resource, action))
    }

    /// Whether a role allows this at the place of the id in the path.
    pub fn may_here(&self, resource: &str, action: &str) -> bool {
        self.may_at(&self.place, resource, action)
    }

    pub fn may_at(&self, place: &Place, resource: &str, action: &str) -> bool {
        self.actor.as_ref().is_some_and(|actor| self.authority.may_at(actor, place, resource, action))
    }

    /// Whether a role allows this in at least one region, company or cinema.
    pub fn may_somewhere(&self, resource: &str, action: &str) -> bool {
        self.actor.as_ref().is_some_and(|actor| self.authority.may_somewhere(actor, resource, action))
    }

    /// Whether a role allows this for the company, for one of its cinemas, or throughout one of `regions`.
    pub fn may_within(
        &self,
        company: CompanyId,
        regions: &[RegionName],
        resource: &str,
        action: &str,
    ) -> bool {
        regions.iter().any(|region| {
            self.grants().iter().any(|grant| {
                let place = Place { cinema: grant.cinema_id, ..Place::of_company(Some(region), company) };
                self.may_at(&place, resource, action)
            })
        })
    }

    pub fn grants(&self) -> &[RoleGrant] {
        self.actor.as_ref().map(|actor| actor.claims.roles.as_slice()).unwrap_or_default()
    }

    /// The companies that the caller's grants name, each once.
    pub fn companies(&self) -> Vec<CompanyId> {
        let mut companies: Vec<CompanyId> =
            self.grants().iter().filter_map(|grant| grant.company_id).collect();
        companies.sort_unstable();
        companies.dedup();
        companies
    }

    /// A right that the scoped `grant` gives, and that the caller does not have there.
    pub fn lacking(&self, grant: &RoleGrant, regions: &[RegionName]) -> Option<Right> {
        match self.authority.policy() {
            Some(policy) => scope::lacking(&policy, self.grants(), grant, regions),
            None => Some(("*", "*")),
        }
    }
}

impl<S: Send + Sync> FromRequestParts<S> for Authorized {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Problem> {
        parts
            .extensions
            .get::<Self>()
            .cloned()
            .ok_or_else(|| Problem::internal("the route has no authorization layer"))
    }
}

/// 403 for a missing right. It names the remedy if the token lacks roles until the account has a second factor.
fn forbidden(actor: Option<&Actor>) -> Problem {
    if !actor.is_some_and(|actor| actor.claims.needs_second_factor) {
        return Problem::forbidden();
    }
    let detail = "your roles in a company apply only with a second factor; set one up at /account or with \
                  POST /v1/me/second-factor";
    Problem { detail: detail.to_owned(), ..Problem::forbidden() }.with("needs_second_factor", true)
}

/// 403 for a session that opens one order, and not its account.
pub fn one_order_only() -> Problem {
    let detail = "this session was opened by a link for one order; sign out to do anything else".to_owned();
    Problem { detail, ..Problem::forbidden() }
}

/// 401 for a missing access token.
pub fn no_token() -> Problem {
    Problem::unauthorized("send an access token: `Authorization: Bearer …`")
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
        .or_else(|| path.as_ref().and_then(|p| other_method(permissions, p.as_str())))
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

/// For a method that the path does not support: public, since the handler only returns 405.
fn other_method(permissions: &Permissions, path: &str) -> Option<Permission> {
    permissions.table.keys().any(|(p, _)| *p == path).then_some(Permission::Public)
}

/// The token in the `Authorization` header.
pub fn bearer(headers: &http::HeaderMap) -> Option<&str> {
    let value = headers.get(header::AUTHORIZATION)?.to_str().ok()?;
    let (scheme, token) = value.split_once(' ')?;
    (scheme.eq_ignore_ascii_case("bearer")).then(|| token.trim())
}
