//! What the token of a device is worth now. Nothing is cached, so a revocation counts as soon as the region has it.

use common::authz::device::{DeviceClaims, Devices, Job};
use common::authz::{Actor, Place, RoleGrant};
use common::{CinemaId, CompanyId, Problem};

use super::device::{self, DeviceRecord, Session};
use super::pin;
use crate::box_office::cashiers::{self, Cashier};
use crate::catalogue::rights;
use crate::runtime::app::App;
use crate::runtime::records;

/// A scanner has this role, as far as its job allows.
const SCANNER_ROLE: &str = "employee";

pub struct Enrolled(pub App);

#[tonic::async_trait]
impl Devices for Enrolled {
    async fn confirm(&self, claims: DeviceClaims) -> Result<Option<Actor>, Problem> {
        let (app, cinema) = (&self.0, claims.cinema);
        let Some(company) = rights::company_of(app, cinema).await? else { return Ok(None) };
        let has_session = |device: &DeviceRecord| match device.job {
            Job::Till => device.session == Some(Session { id: claims.sid, cashier: claims.sub }),
            Job::Door => device.enrolled_at.is_some() && device.as_user() == claims.sub,
        };
        let local = || async { Ok(device::get(app, cinema, claims.device).await?.filter(has_session)) };
        let found = records::find(app, cinema, local).await?;
        let Some(device) = found.filter(|device| device.company == company) else { return Ok(None) };
        let roles = match device.job {
            Job::Till => {
                let cashier = cashiers::get(app, claims.sub).await?;
                let pin = pin::get(app, cinema, claims.sub).await?;
                let valid = pin.filter(|pin| !pin.has_ended(cashier.pins_ended_at_ms));
                valid.and_then(|_| roles_in(app, (company, cinema), &cashier))
            }
            Job::Door => Some(vec![grant_in((company, cinema), SCANNER_ROLE)]),
        };
        Ok(roles.map(|roles| claims.into_actor(device.job, roles)))
    }

    fn opens(&self, job: Job, method: &str, path: &str) -> bool {
        match (method, path) {
            ("GET", "/v1/cinemas/{id}/shows") => true,
            ("GET", "/v1/reservations" | "/v1/owed-money") | ("POST", "/v1/gift-codes/lookup") => {
                job == Job::Till
            }
            _ => false,
        }
    }
}

fn grant_in((company, cinema): (CompanyId, CinemaId), role: &str) -> RoleGrant {
    RoleGrant { company_id: Some(company), cinema_id: Some(cinema), ..RoleGrant::new(role, None) }
}

/// The account's roles that apply in the cinema, narrowed to it. `None` unless they allow taking cash.
pub(super) fn roles_in(
    app: &App,
    (company, cinema): (CompanyId, CinemaId),
    cashier: &Cashier,
) -> Option<Vec<RoleGrant>> {
    let applies = |grant: &&RoleGrant| {
        grant.region.as_ref().is_none_or(|region| cinema.is_home(region))
            && (!grant.is_scoped() || grant.company_id == Some(company))
            && grant.cinema_id.is_none_or(|own| own == cinema)
    };
    let roles: Vec<RoleGrant> =
        cashier.roles.iter().filter(applies).map(|grant| grant_in((company, cinema), &grant.role)).collect();
    let place = Place::of_cinema(app.home_region(cinema.records()).as_ref(), company, cinema);
    app.authority.grants_allow(&roles, &place, "payment", "cash").then_some(roles)
}
