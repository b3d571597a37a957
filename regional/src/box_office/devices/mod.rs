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
use common::{CinemaId, CompanyId, Problem};

pub use self::access::Enrolled;
use crate::runtime::app::App;
use crate::runtime::feature::{Feature, router};
use crate::runtime::records::kind;

pub const FEATURE: Feature = Feature {
    routes: router![
        [enrolment::list, enrolment::add],
        [enrolment::revoke],
        [enrolment::enrol],
        [pins::set],
        [pins::list],
        [pins::remove],
        [sessions::list_cashiers],
        [sessions::sign_in],
        [sessions::sign_out]
    ],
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

async fn company_of(app: &App, cinema: CinemaId) -> Result<CompanyId, Problem> {
    crate::catalogue::rights::company_of(app, cinema).await?.ok_or_else(|| Problem::not_found("cinema"))
}
