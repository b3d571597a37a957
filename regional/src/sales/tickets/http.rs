//! The API for tickets.

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use common::authz::Authorized;
use common::authz::jwt::JwkSet;
use common::http::{Json, Path, Query};
use common::{Problem, ReservationId, ShowId, TicketId, UserId, qr};
use domain::{Reservation, Show, Ticket, TicketStatus};
use engine::leaders::LeaderError;
use http::{HeaderMap, header};
use jiff::Timestamp;
use papers::Order;
use papers::pdf::Sheet;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::look::{Look, draw};
use super::{TicketKeys, content};
use crate::runtime::app::App;
use crate::runtime::commands::with_show_headers;
use crate::sales::access;
use crate::sales::reservations::view::ShowBrief;

/// Read the keys for verifying tickets
///
/// A ticket's `token` is a JWT (EdDSA, `typ` `ticket+jwt`, `aud` `marquee-ticket`) that is signed with one of
/// these keys, and so are short codes. With them, a scanner can verify tickets offline.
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
    /// A shorter text for the QR code, which fits narrow paper. Until an upgrade from version 2 is finished, it is the token.
    pub code: String,
    pub admitted_at: Option<Timestamp>,
    /// Whether the visitor left and may enter again.
    pub outside: bool,
    pub show: ShowBrief,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum CodeKind {
    Token,
    Short,
}

#[derive(Debug, Deserialize, utoipa::IntoParams)]
#[into_params(parameter_in = Query)]
pub(super) struct TicketQuery {
    /// What the QR code contains: the ticket's `token`, which is the default, or its short `code`.
    #[param(inline)]
    code: Option<CodeKind>,
}

/// Read a ticket
///
/// `{id}.svg` and `{id}.png` return its QR code, `{id}.pdf` a page to print, in the language that `Accept-Language` prefers.
/// The page of a canceled or refunded ticket is marked as void, and has no code.
#[utoipa::path(
    get, path = "/v1/tickets/{id}", tag = "tickets", operation_id = "get_ticket",
    params(("id" = TicketId, Path), TicketQuery),
    responses((status = 200, description = "The ticket", content(
        (TicketView = "application/json"), (String = "image/svg+xml"), (Vec<u8> = "image/png"),
        (Vec<u8> = "application/pdf"))))
)]
pub(super) async fn read(
    State(app): State<App>,
    authorized: Authorized,
    headers: HeaderMap,
    Path(name): Path<String>,
    Query(query): Query<TicketQuery>,
) -> Result<Response, Problem> {
    let (id, form) = name.split_once('.').map_or((name.as_str(), None), |(id, form)| (id, Some(form)));
    let missing = || Problem::not_found("ticket");
    let id: TicketId = id.parse().map_err(|_| missing())?;
    let handle = app.engine.leaders.get(id.show()).await.map_err(|error| match error {
        LeaderError::NoJournal => missing(),
        other => other.into(),
    })?;
    let found = handle.read(|show| view(&authorized, show, id));
    let Some((mut view, owner)) = found else { return Err(handle.if_current(missing()).await) };
    authorized.require_owner(owner, "ticket")?;
    // Signing would delay the show's task, so it follows the read. A picture needs only one signature.
    let keys = app.state::<TicketKeys>();
    let is_short = form.is_some() && query.code == Some(CodeKind::Short);
    view.token = if is_short { keys.short_code(id, &view.seat) } else { keys.token(id, &view.seat) };
    match form {
        None => {
            Ok(with_show_headers(&handle, Json(TicketView { code: keys.short_code(id, &view.seat), ..view })))
        }
        Some("svg") => Ok(with_show_headers(&handle, svg(&view.token)?)),
        Some("png") => Ok(with_show_headers(&handle, png(&view.token)?)),
        Some("pdf") => {
            let found = handle.read(|show| {
                let (reservation, ticket) = show.sales.ticket(id)?;
                let seats = [(ticket.seat, reservation.category_of(ticket.seat))].into_iter();
                let code = if ticket.is_void() { String::new() } else { view.token.clone() };
                Some((Order { code, ..content::order(show, reservation, seats, &[]) }, show.plan.clone()))
            });
            let (order, plan) = found.ok_or_else(missing)?;
            Ok(with_show_headers(
                &handle,
                pdf(order, Look::of(&app, &plan.facts).await, languages(&headers)).await?,
            ))
        }
        Some(_) => Err(missing()),
    }
}

/// Without its token and its code.
fn view(authorized: &Authorized, show: &Show, id: TicketId) -> Option<(TicketView, Option<UserId>)> {
    let (reservation, ticket) = show.sales.ticket(id)?;
    let seat = show.plan.place(ticket.seat).name.to_owned();
    let conditions = show.sales.category_terms(&reservation, ticket.seat);
    let view = TicketView {
        id,
        reservation_id: reservation.id,
        reference: reservation.reference.to_string(),
        show_id: show.plan.facts.show,
        token: String::new(),
        code: String::new(),
        seat,
        category: category(show, &reservation, &ticket),
        category_label: conditions.map(|conditions| conditions.label.clone()),
        proof: conditions.and_then(|conditions| conditions.proof.clone()),
        status: ticket.status,
        admitted_at: show.admission(&ticket).map(|admission| admission.at.time()),
        outside: ticket.is_outside(),
        show: ShowBrief::of(show),
    };
    Some((view, access::owner(authorized, id.journal(), &reservation)))
}

/// The price category of the ticket's seat.
pub fn category(show: &Show, reservation: &Reservation, ticket: &Ticket) -> String {
    reservation
        .category_of(ticket.seat)
        .map(|category| show.sales.category(category).to_owned())
        .unwrap_or_default()
}

pub(super) fn languages(headers: &HeaderMap) -> String {
    headers.get(header::ACCEPT_LANGUAGE).and_then(|value| value.to_str().ok()).unwrap_or_default().to_owned()
}

pub(super) async fn pdf(order: Order, look: Look, languages: String) -> Result<Response, Problem> {
    let file = draw(move || Sheet::new(&order, &look.brand, look.poster.as_deref())?.pdf(&languages)).await?;
    Ok(([(header::CONTENT_TYPE, "application/pdf")], file.map_err(Problem::internal)?).into_response())
}

pub(super) fn svg(text: &str) -> Result<Response, Problem> {
    Ok(([(header::CONTENT_TYPE, "image/svg+xml")], qr::svg(text).map_err(Problem::internal)?).into_response())
}

pub(super) fn png(text: &str) -> Result<Response, Problem> {
    Ok(([(header::CONTENT_TYPE, "image/png")], qr::png(text).map_err(Problem::internal)?).into_response())
}
