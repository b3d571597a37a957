//! The table in which a service states the permission of each route. [`Permissions::check_covers`] prevents a
//! service from starting while a route is missing from it.

use std::collections::BTreeMap;
use std::sync::Arc;

use axum::extract::RawPathParams;
use http::Method;

use super::authority::{Authority, TokenFault};
use super::claims::{Actor, RoleGrant};
use super::device::Devices;
use super::refusals::refused;
use super::scope::{self, Locator, Place};
use crate::region::KnownRegions;
use crate::{CompanyId, Problem, RegionName};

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
    /// ([`super::Authorized::require_owner`]); everyone else gets 404, not 403, which would reveal that the resource
    /// exists.
    OwnerOr(&'static str, &'static str),
    /// A role in at least one region, company or cinema. The handler reads the place from the body and must call
    /// [`super::Authorized::require_at`], or return only what [`super::Authorized::may_at`] allows.
    RoleInBody(&'static str, &'static str),
    /// As `RoleInBody`, with either of two resources. The handler must decide by [`super::Authorized::may_at`].
    EitherRoleInBody([&'static str; 2], &'static str),
}

/// One service's routes with their permissions.
pub struct Permissions {
    pub(super) service_region: Option<RegionName>,
    regions: KnownRegions,
    table: BTreeMap<(&'static str, &'static str), Permission>,
    /// The method and path of the `SignedIn` routes that a session for one order may call.
    pub(super) for_one_order: &'static [(&'static str, &'static str)],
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

    /// Opens `SignedIn` routes to sessions for one order. Their handlers must heed [`super::Authorized::only_order`].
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

    pub(super) fn of(&self, method: &Method, path: &str) -> Option<Permission> {
        let method = if *method == Method::HEAD { "GET" } else { method.as_str() };
        self.stated(method, path)
    }

    /// For a method that the path does not support: public, since the handler only returns 405.
    pub(super) fn of_other_method(&self, path: &str) -> Option<Permission> {
        self.table.keys().any(|(p, _)| *p == path).then_some(Permission::Public)
    }

    /// The account or the device whose token this is.
    pub(super) async fn actor(&self, authority: &Authority, token: &str) -> Result<Actor, Problem> {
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

    pub(super) fn is_closed_to_device(&self, actor: &Actor, method: &Method, path: &str) -> bool {
        let at_device = actor.station.zip(self.devices.as_ref());
        at_device.is_some_and(|(station, devices)| !devices.opens(station.job, method.as_str(), path))
    }

    pub(super) fn region_of(&self, params: &RawPathParams) -> Option<RegionName> {
        let tag = ids(params).find_map(crate::ids::home_tag_in);
        let home = tag.and_then(|tag| (self.regions)().into_iter().find(|r| r.tag() == tag));
        home.or_else(|| self.service_region.clone())
    }

    /// The place of the id in the path. Its cinema and company are looked up only if they can change a decision, so
    /// never for a customer.
    pub(super) async fn place_of(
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
