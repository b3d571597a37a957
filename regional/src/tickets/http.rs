//! The API for tickets and check-in.

use axum::extract::State;
use axum::response::Response;
use common::authz::Authorized;
use common::authz::jwt::JwkSet;
use common::http::{Json, Path};
use common::problem::ProblemDetails;
use common::{Problem, ReservationId, ShowId, TicketId, UserId, qr};
use engine::leaders::{CommandResult, ShowHandle};
use http::{HeaderMap, StatusCode, header};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use show::imports::Barcode;
use show::{CheckIn, Command, Exit, Refusal, Reservation, ScanPurpose, Show, Ticket, TicketStatus, UndoScan};
use utoipa::ToSchema;

use super::{TicketKeys, pdf};
use crate::app::App;
use crate::commands::{CallerContext, ErrorResponse, RequestOrigin, mark_replayed, with_show_headers};
use crate::reservations::view::ShowBrief;
use crate::sales::access;

/// Read the keys for verifying tickets
///
/// A ticket's `token` is a JWT (EdDSA, `typ` `ticket+jwt`, `aud` `marquee-ticket`) that is signed with one of
/// these keys. With them, a scanner can verify tickets offline.
#[utoipa::path(
    get, path = "/v1/tickets/keys", tag = "tickets", operation_id = "get_ticket_keys",
    responses((status = 200, description = "RFC 7517", body = JwkSet))
)]
pub(super) async fn keys(State(app): State<App>) -> Json<JwkSet> {
    Json(app.state::<TicketKeys>().public())
}

#[derive(Debug, Serialize, ToSchema)]
pub(super) struct TicketView {
    pub id: TicketId,
    pub reservation_id: ReservationId,
    /// The short code of the reservation.
    #[schema(example = "K7QM2XPD")]
    pub reference: String,
    pub show_id: ShowId,
    #[schema(example = "A1")]
    pub seat: String,
    #[schema(example = "adult")]
    pub category: String,
    /// The cinema's name for the category, if it has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub category_label: Option<String>,
    /// What the visitor must show at the door for this category.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proof: Option<String>,
    pub status: TicketStatus,
    /// The text for the QR code.
    pub token: String,
    pub admitted_at: Option<Timestamp>,
    /// Whether the visitor left and may enter again.
    pub outside: bool,
    pub show: ShowBrief,
    /// The cinema's, for the printed ticket.
    #[serde(skip)]
    pub address: String,
}

/// Read a ticket
///
/// `{id}.svg` and `{id}.png` return its QR code, `{id}.pdf` a page to print, in the language that `Accept-Language` prefers.
/// The page of a canceled or refunded ticket is marked as void, and has no code.
#[utoipa::path(
    get, path = "/v1/tickets/{id}", tag = "tickets", operation_id = "get_ticket",
    params(("id" = TicketId, Path)),
    responses((status = 200, description = "The ticket", content(
        (TicketView = "application/json"), (String = "image/svg+xml"), (Vec<u8> = "image/png"),
        (Vec<u8> = "application/pdf"))))
)]
pub(super) async fn read(
    State(app): State<App>,
    authorized: Authorized,
    headers: HeaderMap,
    Path(name): Path<String>,
) -> Result<Response, Problem> {
    let (id, form) = name.split_once('.').map_or((name.as_str(), None), |(id, form)| (id, Some(form)));
    let missing = || Problem::not_found("ticket");
    let id: TicketId = id.parse().map_err(|_| missing())?;
    let handle = app.show_handle(id.show(), "ticket").await?;
    let found = handle.read(|show| view(&app, &authorized, show, id));
    let Some((view, owner)) = found else { return Err(handle.if_current(missing()).await) };
    authorized.require_owner(owner, "ticket")?;
    match form {
        None => Ok(with_show_headers(&handle, Json(view))),
        Some("svg") => {
            let image = qr::svg(&view.token).map_err(Problem::internal)?;
            Ok(with_show_headers(&handle, ([(header::CONTENT_TYPE, "image/svg+xml")], image)))
        }
        Some("png") => {
            let image = qr::png(&view.token).map_err(Problem::internal)?;
            Ok(with_show_headers(&handle, ([(header::CONTENT_TYPE, "image/png")], image)))
        }
        Some("pdf") => {
            let languages = headers.get(header::ACCEPT_LANGUAGE).and_then(|value| value.to_str().ok());
            let languages = languages.unwrap_or_default().to_owned();
            let page = tokio::task::spawn_blocking(move || pdf::pdf(&view, &languages)).await;
            let page = page.map_err(Problem::internal)?.map_err(Problem::internal)?;
            Ok(with_show_headers(&handle, ([(header::CONTENT_TYPE, "application/pdf")], page)))
        }
        Some(_) => Err(missing()),
    }
}

fn view(
    app: &App,
    authorized: &Authorized,
    show: &Show,
    id: TicketId,
) -> Option<(TicketView, Option<UserId>)> {
    let (reservation, ticket) = show.ticket(id)?;
    let seat = show.plan.place(ticket.seat).name.to_owned();
    let conditions = show.category_terms(&reservation, ticket.seat);
    let view = TicketView {
        id,
        reservation_id: reservation.id,
        reference: reservation.reference.to_string(),
        show_id: show.plan.facts.show,
        token: app.state::<TicketKeys>().token(id, &seat),
        seat,
        category: category(show, &reservation, &ticket),
        category_label: conditions.map(|conditions| conditions.label.clone()),
        proof: conditions.and_then(|conditions| conditions.proof.clone()),
        status: ticket.status,
        admitted_at: show.admission(&ticket).map(|admission| admission.at.time()),
        outside: ticket.is_outside(),
        show: ShowBrief::of(show),
        address: show.plan.facts.address.clone(),
    };
    Some((view, access::owner(authorized, id.show(), &reservation)))
}

#[derive(Debug, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({ "ticket": "eyJ0eXAiOiJ0aWNrZXQrand0In0.eyJzZWF0IjoiQTEifQ.c2lnbmF0dXJl", "nonce": "door-1-000042" }))]
pub(super) struct Scan {
    /// The text of the QR code, or the barcode of an imported ticket. Whitespace and control characters, which some scanners add, are ignored.
    // Any QR code fits, so that a foreign one gets `not-a-ticket`.
    #[schema(max_length = 8192)]
    ticket: String,
    /// Identifies this scan. A repeated request with the same value returns the same response.
    #[schema(min_length = 1, max_length = 64)]
    nonce: String,
    /// The time of the scan, if the scanner was offline. A time before the ticket was issued or in the future is
    /// replaced by the server's time.
    #[schema(value_type = Option<String>, format = DateTime)]
    at: Option<Timestamp>,
    /// Record the admission in any state of the ticket, because the visitor has already entered.
    force: Option<bool>,
    /// The default is `entry`. Send `exit` when a visitor leaves and wants to return, if the show allows `re_entry`,
    /// and `undo` with a `reason` if the last scan of the ticket was a mistake.
    purpose: Option<ScanPurpose>,
    /// Required for `undo`. It appears in the audit log.
    #[schema(min_length = 1, max_length = 200, example = "scanned the ticket of the next visitor")]
    reason: Option<String>,
}

#[derive(Debug, Serialize, ToSchema)]
pub(super) struct Scanned {
    /// `admitted`, `left` or `undone`.
    #[schema(example = "admitted")]
    result: &'static str,
    ticket_id: TicketId,
    reservation_id: ReservationId,
    seat: String,
    category: String,
    /// The cinema's name for the category, if it has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    category_label: Option<String>,
    /// What the visitor must show at the door for this category.
    #[serde(skip_serializing_if = "Option::is_none")]
    proof: Option<String>,
    /// The first admission, by the scanner's clock if it was offline.
    admitted_at: Option<Timestamp>,
    /// When the server recorded that admission.
    recorded_at: Option<Timestamp>,
}

/// Scan a ticket
///
/// Each ticket admits once, unless the visitor left in between and the show allows `re_entry`.
#[utoipa::path(
    post, path = "/v1/shows/{id}/check-ins", tag = "tickets", operation_id = "create_check_in",
    params(("id" = ShowId, Path)), request_body = Scan,
    responses(
        (status = 200, description = "The scan is recorded. After an `entry` the visitor may enter", body = Scanned,
         headers(("Idempotent-Replayed" = Option<bool>, description = "`true` for the repeated response to an earlier request with this nonce"))),
        (status = 409, description = "`already-admitted` with `admitted_at`, `recorded_at`, `admitted_by` and `admitted_where`; `wrong-show`, `canceled`, `refunded`, `nonce-reused`, `wrong-state`",
         body = ProblemDetails, content_type = "application/problem+json"),
        (status = 403, description = "`forbidden`: staff cannot undo the scan of their own tickets",
         body = ProblemDetails, content_type = "application/problem+json"),
        (status = 422, description = "`not-a-ticket`, or a field is not valid",
         body = ProblemDetails, content_type = "application/problem+json"),
    )
)]
pub(super) async fn check_in(
    State(app): State<App>,
    authorized: Authorized,
    origin: RequestOrigin,
    Path(show): Path<ShowId>,
    Json(body): Json<Scan>,
) -> Result<Response, ErrorResponse> {
    check(&body)?;
    // First determines whether the show exists and belongs to this region, and only then looks at the ticket.
    let handle = app.engine.leaders.get(show).await?;
    let answer = record_scan(&app, &authorized, origin, show, &body).await;
    app.metrics.check_in(match &answer {
        Ok(_) => "admitted",
        Err(response) if response.status().is_server_error() => "failed",
        Err(_) => "refused",
    });
    answer.map_err(|failed| with_show_headers(&handle, failed).into())
}

fn check(body: &Scan) -> Result<(), Problem> {
    if body.nonce.is_empty() || body.nonce.chars().count() > 64 {
        return Err(Problem::invalid("nonce", "must be 1 to 64 characters"));
    }
    let reason = body.reason.as_deref().unwrap_or_default();
    match body.purpose.unwrap_or_default() {
        ScanPurpose::Undo if !common::text::is_within(reason, 200) => {
            Err(Problem::invalid("reason", "must be 1 to 200 characters"))
        }
        ScanPurpose::Entry | ScanPurpose::Exit if body.reason.is_some() => {
            Err(Problem::invalid("reason", "must be absent unless `purpose` is `undo`"))
        }
        ScanPurpose::Exit | ScanPurpose::Undo if body.force == Some(true) => {
            Err(Problem::invalid("force", "must be absent unless `purpose` is `entry`"))
        }
        _ => Ok(()),
    }
}

/// The token in the text from a scanner. Scanners add line breaks and control characters, and some are set to begin with
/// the type of the code, such as `]Q1`. A token contains none of these.
fn token_in(scanned: &str) -> String {
    let text: String = scanned.chars().filter(char::is_ascii_graphic).collect();
    match text.strip_prefix(']') {
        Some(typed) => typed.chars().skip(2).collect(),
        None => text,
    }
}

/// The ticket of this show that a token names, or else the barcode of another system.
async fn ticket_in(app: &App, show: ShowId, scan: &Scan) -> Result<TicketId, Problem> {
    let text = token_in(&scan.ticket);
    let Ok(claims) = app.state::<TicketKeys>().verify(&text) else {
        let (handle, purpose) = (app.engine.leaders.get(show).await?, scan.purpose.unwrap_or_default());
        let found = Barcode::new(&text)
            .and_then(|barcode| handle.read(|show| show.ticket_of_barcode(&barcode, &scan.nonce, purpose)));
        return match found {
            Some(ticket) => Ok(ticket),
            None => Err(handle.if_current(Problem::from(Refusal::UnknownTicket)).await),
        };
    };
    if claims.show != show || claims.sub.show() != show {
        return Err(
            Problem::conflict("wrong-show", "this ticket is for another show").with("show_id", claims.show)
        );
    }
    Ok(claims.sub)
}

async fn record_scan(
    app: &App,
    authorized: &Authorized,
    origin: RequestOrigin,
    show: ShowId,
    body: &Scan,
) -> Result<Response, ErrorResponse> {
    let (ticket, nonce, at) = (ticket_in(app, show, body).await?, body.nonce.clone(), body.at);
    let purpose = body.purpose.unwrap_or_default();
    let command = match purpose {
        ScanPurpose::Entry => {
            Command::CheckIn(CheckIn { ticket, nonce, at, force: body.force.unwrap_or(false) })
        }
        ScanPurpose::Exit => Command::Exit(Exit { ticket, nonce, at }),
        ScanPurpose::Undo => {
            let reason = common::text::clean(body.reason.as_deref().unwrap_or_default());
            Command::UndoScan(UndoScan { ticket, nonce, reason })
        }
    };
    let caller = CallerContext::new(authorized, origin.clone(), true);
    let request = caller.request(command, None, "", &())?;
    let (handle, answer) = app.engine.leaders.execute(show, request).await?;
    let repeated = match answer {
        CommandResult::Done { repeated, .. } => repeated,
        CommandResult::Already => true,
        // Another scanner has just used this ticket of a shared barcode.
        CommandResult::Refused { refusal: Refusal::AlreadyAdmitted { .. }, .. }
            if ticket_in(app, show, body).await? != ticket =>
        {
            return Box::pin(record_scan(app, authorized, origin, show, body)).await;
        }
        CommandResult::Refused { refusal, .. } => {
            return Err(with_admission_place(&handle, refusal.into()).into());
        }
    };
    let view = handle.read(|show| scanned(show, ticket, purpose));
    let view = view.ok_or_else(|| Problem::internal("a scanned ticket is not in its show"))?;
    let response = with_show_headers(&handle, (StatusCode::OK, Json(view)));
    Ok(if repeated { mark_replayed(response) } else { response })
}

/// The price category of the ticket's seat.
fn category(show: &Show, reservation: &Reservation, ticket: &Ticket) -> String {
    reservation
        .category_of(ticket.seat)
        .map(|category| show.category(category).to_owned())
        .unwrap_or_default()
}

fn scanned(show: &Show, id: TicketId, purpose: ScanPurpose) -> Option<Scanned> {
    let (reservation, ticket) = show.ticket(id)?;
    let admission = show.admission(&ticket);
    let conditions = show.category_terms(&reservation, ticket.seat);
    Some(Scanned {
        result: match purpose {
            ScanPurpose::Entry => "admitted",
            ScanPurpose::Exit => "left",
            ScanPurpose::Undo => "undone",
        },
        ticket_id: id,
        reservation_id: reservation.id,
        seat: show.plan.place(ticket.seat).name.to_owned(),
        category: category(show, &reservation, &ticket),
        category_label: conditions.map(|conditions| conditions.label.clone()),
        proof: conditions.and_then(|conditions| conditions.proof.clone()),
        admitted_at: admission.map(|admission| admission.at.time()),
        recorded_at: admission.map(|admission| admission.recorded_at.time()),
    })
}

/// Adds the place of the earlier admission to `already-admitted`: this show's hall.
fn with_admission_place(handle: &ShowHandle, problem: Problem) -> Response {
    let problem = if problem.code == "already-admitted" {
        let place = handle.read(|show| {
            let facts = &show.plan.facts;
            serde_json::json!({ "cinema_id": facts.cinema, "cinema_name": facts.cinema_name,
                                "hall_id": facts.hall, "hall_name": facts.hall_name })
        });
        problem.with("admitted_where", place)
    } else {
        problem
    };
    with_show_headers(handle, problem)
}
