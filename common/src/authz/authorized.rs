//! What a handler knows about its caller, and the further rights that it can ask for.

use std::sync::Arc;

use axum::extract::FromRequestParts;
use http::request::Parts;

use super::authority::Authority;
use super::claims::{Actor, RoleGrant};
use super::layer::bearer;
use super::permissions::Permission;
use super::refusals::refused;
use super::scope::{self, Place, Right};
use crate::{CompanyId, Problem, RegionName, ReservationId, UserId};

/// Proof that the route's permission was checked. Only [`super::enforce`] creates it.
#[derive(Clone)]
pub struct Authorized {
    pub(super) actor: Option<Actor>,
    /// The account of a caller with an operator's certificate instead of a token.
    pub(super) operator: Option<UserId>,
    pub(super) by_role: bool,
    /// What the id in the path belongs to, as far as it matters for this caller.
    pub(super) place: Place,
    pub(super) permission: Permission,
    pub(super) authority: Arc<Authority>,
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
pub(super) fn forbidden(actor: Option<&Actor>) -> Problem {
    if !actor.is_some_and(|actor| actor.claims.needs_second_factor) {
        return Problem::forbidden();
    }
    let detail = "your roles in a company apply only with a second factor; set one up at /account or with \
                  POST /v1/me/second-factor";
    Problem { detail: detail.to_owned(), ..Problem::forbidden() }.with("needs_second_factor", true)
}

/// 401 for a missing access token.
pub fn no_token() -> Problem {
    Problem::unauthorized("send an access token: `Authorization: Bearer …`")
}
