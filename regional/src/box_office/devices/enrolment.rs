//! Adds, enrols, lists and revokes devices.

use axum::extract::State;
use common::authz::Authorized;
use common::authz::device::Job;
use common::http::{Json, Page, Path};
use common::{CinemaId, CompanyId, DeviceId, Problem, clock, text};
use data_encoding::BASE64URL_NOPAD;
use http::StatusCode;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use utoipa::ToSchema;

use super::company_of;
use super::device::{self, DeviceRecord, DeviceStatus};
use crate::runtime::app::App;
use crate::runtime::audit::Line;
use crate::runtime::commands::CallerContext;
use crate::runtime::creators::{self, Creator};
use crate::runtime::journals;
use crate::runtime::records::{self, Change, audit_line};
use crate::sales::gift_codes::Code;

const MAX_DEVICES: usize = 100;
const MAX_NAME_CHARS: usize = 60;

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"name": "Till 1", "job": "till"})))]
pub(super) struct NewDevice {
    #[schema(max_length = 60)]
    name: String,
    job: Job,
}

/// A till or a scanner of a cinema.
#[derive(Serialize, ToSchema)]
pub(super) struct Device {
    id: DeviceId,
    #[schema(example = "Till 1")]
    name: String,
    job: Job,
    status: DeviceStatus,
    created_at: Timestamp,
    enrolled_at: Option<Timestamp>,
    #[serde(flatten)]
    creator: Creator,
}

#[derive(Serialize, ToSchema)]
pub(super) struct AddedDevice {
    #[serde(flatten)]
    device: Device,
    /// It works once, within an hour, and cannot be read again.
    #[schema(example = "7GQM-2XKD-9TBA-4WZE")]
    code: String,
}

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct DeviceEnrolment {
    #[schema(max_length = 32, example = "7GQM-2XKD-9TBA-4WZE")]
    code: String,
}

#[derive(Serialize, ToSchema)]
pub(super) struct EnrolledDevice {
    id: DeviceId,
    cinema_id: CinemaId,
    #[schema(example = "Till 1")]
    name: String,
    job: Job,
    /// The device keeps it for signing in. It cannot be read again.
    secret: String,
}

impl Device {
    fn of(record: DeviceRecord, creator: Creator, company: CompanyId) -> Self {
        let status = record.status(company, clock::now());
        let DeviceRecord { id, name, job, created_at, enrolled_at, .. } = record;
        Self { id, name, job, status, created_at, enrolled_at, creator }
    }
}

fn audited(device: &DeviceRecord) -> Value {
    json!({ "name": device.name, "job": device.job })
}

/// List a cinema's devices
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/devices", tag = "devices", operation_id = "list_devices",
    params(("id" = CinemaId, Path)),
    responses((status = 200, description = "All devices, the oldest first", body = Page<Device>))
)]
pub(super) async fn list(
    State(app): State<App>,
    Path(cinema): Path<CinemaId>,
) -> Result<Json<Page<Device>>, Problem> {
    let company = company_of(&app, cinema).await?;
    let devices = device::of_cinema(&app, cinema).await?;
    let stored = devices.iter().map(|one| (one.id.to_string(), one.created_by)).collect();
    let creators = creators::of(&app, stored).await;
    let items = devices.into_iter().zip(creators).map(|(one, by)| Device::of(one, by, company)).collect();
    Ok(Json(Page { items, next_cursor: None }))
}

/// Add a till or a scanner
///
/// Returns the code with which the device enrols. It replaces a device of the same name that is not enrolled.
/// The company's owners get a mail.
#[utoipa::path(
    post, path = "/v1/cinemas/{id}/devices", tag = "devices", operation_id = "add_device",
    params(("id" = CinemaId, Path)),
    request_body = NewDevice,
    responses(
        (status = 201, description = "The device with its code", body = AddedDevice),
        (status = 409, description = "`upgrade-not-finished`. `wrong-state`: the cinema has 100 devices"),
    )
)]
pub(super) async fn add(
    State(app): State<App>,
    authorized: Authorized,
    caller: CallerContext,
    Path(cinema): Path<CinemaId>,
    Json(NewDevice { name, job }): Json<NewDevice>,
) -> Result<(StatusCode, Json<AddedDevice>), Problem> {
    app.require_version(journals::VERSION)?;
    let name = text::clean(&name);
    if !text::is_within(&name, MAX_NAME_CHARS) || text::has_control(&name) {
        return Err(Problem::invalid(
            "name",
            format!("must be one line of 1 to {MAX_NAME_CHARS} characters"),
        ));
    }
    // A scanner has this right without any account, and nobody can grant more than they have.
    if job == Job::Door && !authorized.may_here("check_in", "create") {
        return Err(Problem::forbidden());
    }
    let (company, code) = (company_of(&app, cinema).await?, Code::random().reveal());
    let (id, created_at, digest) = (DeviceId::new(), clock::now(), device::digest(&code));
    let created_by = creators::to_store(&app, &authorized);
    let new = DeviceRecord {
        id,
        name,
        job,
        company,
        created_at,
        created_by,
        digest,
        enrolled_at: None,
        session: None,
    };
    let line = audit_line(&app, cinema, &caller, "device.add", id)?;
    let decide = || async {
        let mut others = device::of_cinema(&app, cinema).await?;
        others.retain(|other| other.id != id);
        let change = Change::default().put(new.clone()).audit(line.clone().after(audited(&new)));
        match others.iter().find(|other| other.name == new.name) {
            Some(same) if same.status(company, created_at) == DeviceStatus::Enrolled => {
                Err(Problem::invalid("name", "an enrolled device has this name"))
            }
            Some(same) => Ok((change.delete::<DeviceRecord>(same.id.to_string()), ())),
            None if others.len() < MAX_DEVICES => Ok((change, ())),
            None => Err(Problem::wrong_state(
                "limit-reached",
                format!("a cinema has at most {MAX_DEVICES} devices"),
            )),
        }
    };
    records::change(&app, cinema, decide).await?;
    let creator = creators::of_one(&app, id.to_string(), caller.by).await;
    Ok((StatusCode::CREATED, Json(AddedDevice { device: Device::of(new, creator, company), code })))
}

/// Revoke a device
///
/// Its code, its secret and its tokens stop working in all regions within seconds.
#[utoipa::path(
    delete, path = "/v1/cinemas/{id}/devices/{device}", tag = "devices", operation_id = "revoke_device",
    params(("id" = CinemaId, Path), ("device" = DeviceId, Path)),
    responses((status = 204, description = "The cinema has no such device any more"))
)]
pub(super) async fn revoke(
    State(app): State<App>,
    caller: CallerContext,
    Path((cinema, id)): Path<(CinemaId, DeviceId)>,
) -> Result<StatusCode, Problem> {
    company_of(&app, cinema).await?;
    let line = audit_line(&app, cinema, &caller, "device.revoke", id)?;
    let deletion = |found: DeviceRecord| {
        Change::default().delete::<DeviceRecord>(id.to_string()).audit(line.clone().before(audited(&found)))
    };
    let decide =
        || async { Ok((device::get(&app, cinema, id).await?.map(deletion).unwrap_or_default(), ())) };
    records::change(&app, cinema, decide).await?;
    Ok(StatusCode::NO_CONTENT)
}

fn unknown_code() -> Problem {
    Problem::new(StatusCode::NOT_FOUND, "unknown-enrolment-code", "the code is wrong, used or expired")
}

async fn waiting_for(app: &App, code: &str) -> Result<(CinemaId, DeviceRecord), Problem> {
    let (cinema, found) = device::with_secret(app, code).await?.ok_or_else(unknown_code)?;
    let status = found.status(company_of(app, cinema).await?, clock::now());
    if status == DeviceStatus::Waiting { Ok((cinema, found)) } else { Err(unknown_code()) }
}

/// Enrol a device
///
/// Exchanges the code for the device's secret. Regions other than the cinema's home know a new code after a moment.
#[utoipa::path(
    post, path = "/v1/devices/enrol", tag = "devices", operation_id = "enrol_device",
    request_body = DeviceEnrolment,
    responses(
        (status = 200, description = "The device with its secret", body = EnrolledDevice),
        (status = 404, description = "`unknown-enrolment-code`"),
    )
)]
pub(super) async fn enrol(
    State(app): State<App>,
    caller: CallerContext,
    Json(body): Json<DeviceEnrolment>,
) -> Result<Json<EnrolledDevice>, Problem> {
    let code = Code::parse(&body.code).ok_or_else(unknown_code)?.reveal();
    let (cinema, found) = waiting_for(&app, &code).await?;
    let secret = BASE64URL_NOPAD.encode(&rand::random::<[u8; 32]>());
    let line = Line { actor: None, ..audit_line(&app, cinema, &caller, "device.enrol", found.id)? };
    let decide = || async {
        let (_, waiting) = waiting_for(&app, &code).await?;
        let enrolled =
            DeviceRecord { digest: device::digest(&secret), enrolled_at: Some(clock::now()), ..waiting };
        Ok((Change::default().audit(line.clone().after(audited(&enrolled))).put(enrolled), ()))
    };
    records::change(&app, cinema, decide).await?;
    Ok(Json(EnrolledDevice { id: found.id, cinema_id: cinema, name: found.name, job: found.job, secret }))
}
