//! Enrolled tills and scanners, and the PINs of cashiers. Both are records of the cinema's journal, so every region signs
//! staff in at a device, without `global`.
//!
//! Invariants: a PIN works only together with the secret of a till of its cinema. A till has at most one session, which ends
//! with its PIN.

mod access;
mod device;
mod enrolment;
mod pin;
mod pins;
mod problems;
mod sessions;
#[cfg(test)]
mod tests;

use common::authz::Permission;
use common::routes;
use common::{CinemaId, CompanyId, Problem, UserId};
use utoipa_axum::router::OpenApiRouter;

pub use self::access::Enrolled;
use crate::runtime::app::App;
use crate::runtime::audit::Line;
use crate::runtime::commands::RequestOrigin;
use crate::runtime::feature::Feature;
use crate::runtime::records::{self, kind};

pub const FEATURE: Feature = Feature {
    routes,
    permissions: PERMISSIONS,
    problems: problems::CODES,
    records: &[kind::<device::DeviceRecord>(), kind::<pin::PinRecord>()],
    ..Feature::NONE
};

const PERMISSIONS: &[(&str, &str, Permission)] = &[
    ("GET", "/v1/cinemas/{id}/devices", Permission::Role("cinema", "write")),
    ("POST", "/v1/cinemas/{id}/devices", Permission::Role("cinema", "write")),
    ("DELETE", "/v1/cinemas/{id}/devices/{device}", Permission::Role("cinema", "write")),
    ("PUT", "/v1/cinemas/{id}/pin", Permission::Role("payment", "cash")),
    ("GET", "/v1/cinemas/{id}/pins", Permission::Role("payment", "cash")),
    ("DELETE", "/v1/cinemas/{id}/pins/{user}", Permission::Role("payment", "cash")),
    // The body has the code, or the device's secret.
    ("POST", "/v1/devices/enrol", Permission::Public),
    ("POST", "/v1/cinemas/{id}/device/cashiers", Permission::Public),
    ("POST", "/v1/cinemas/{id}/device/sign-in", Permission::Public),
    ("POST", "/v1/cinemas/{id}/device/sign-out", Permission::Public),
];

fn routes() -> OpenApiRouter<App> {
    OpenApiRouter::new()
        .routes(routes!(enrolment::list, enrolment::add))
        .routes(routes!(enrolment::revoke))
        .routes(routes!(enrolment::enrol))
        .routes(routes!(pins::set))
        .routes(routes!(pins::list))
        .routes(routes!(pins::remove))
        .routes(routes!(sessions::list_cashiers))
        .routes(routes!(sessions::sign_in))
        .routes(routes!(sessions::sign_out))
}

async fn company_of(app: &App, cinema: CinemaId) -> Result<CompanyId, Problem> {
    crate::catalogue::rights::company_of(app, cinema).await?.ok_or_else(|| Problem::not_found("cinema"))
}

fn audit_line(
    app: &App,
    cinema: CinemaId,
    (actor, origin): (Option<UserId>, &RequestOrigin),
    action: &'static str,
    target: String,
) -> Result<Line, Problem> {
    let home = records::home_of(app, cinema.home_tag(), "cinema")?;
    Ok(Line::new(&home, actor, origin.address_text(), action, target))
}
