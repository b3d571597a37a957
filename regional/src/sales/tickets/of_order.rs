//! The one ticket for a whole order: its facts, its PDF, its calendar file and its passes.

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use common::authz::Authorized;
use common::http::{Json, Path, Query};
use common::{Problem, ReservationId};
use domain::{Obstacle, Refusal};
use http::{HeaderMap, header};
use jiff::Timestamp;
use papers::{Formats, Order, calendar};
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};

use super::http::{languages, pdf};
use super::keys::{SHORT_CODES, TicketKeys};
use super::look::{Look, draw};
use super::{Wallets, content};
use crate::runtime::app::App;
use crate::runtime::commands::with_show_headers;
use crate::sales::access;
use crate::sales::access::read_with_seats;

#[derive(Clone, Copy, Debug, Default, PartialEq, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum TicketFormat {
    #[default]
    Json,
    Pdf,
    Ics,
    Pkpass,
    Google,
}

#[derive(Debug, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(super) struct OrderTicketQuery {
    /// `pdf`: the ticket and the receipts; `ics`: a calendar file; `pkpass`: a pass for Apple Wallet; `google`: the JSON with
    /// `google_wallet_url`.
    #[param(inline)]
    format: Option<TicketFormat>,
}

#[derive(Debug, Serialize, ToSchema)]
struct OrderTicket {
    /// The cinema's.
    address: String,
    /// How much later than planned the show begins.
    delay_min: u16,
    ends_at: Timestamp,
    /// Null unless all seats are in one row.
    #[schema(required = true, example = "J")]
    row: Option<String>,
    /// The seats' numbers in that row.
    numbers: Vec<String>,
    /// Empty if there is none.
    #[schema(example = "2 × Popcorn")]
    food: String,
    /// The calendar file, for clients that keep it offline.
    calendar: String,
    /// Whether the format `pkpass` is available.
    apple_wallet: bool,
    /// Whether the format `google` is available.
    google_wallet: bool,
    /// The link that saves the pass.
    #[serde(skip_serializing_if = "Option::is_none")]
    google_wallet_url: Option<String>,
}

/// Read the ticket of a whole reservation
///
/// The PDF and the passes have the group's code. Words are in the language that `Accept-Language` prefers, and times and
/// amounts in the formats of the cinema's country. The pass of a wallet that is not set up is not found.
#[utoipa::path(
    get, path = "/v1/reservations/{id}/ticket", tag = "tickets", operation_id = "get_order_ticket",
    params(("id" = ReservationId, Path), OrderTicketQuery),
    responses(
        (status = 200, description = "The ticket", content(
            (OrderTicket = "application/json"), (Vec<u8> = "application/pdf"), (String = "text/calendar"),
            (Vec<u8> = "application/vnd.apple.pkpass"))),
        (status = 409, description = "`wrong-state`: it is not paid, or all its tickets are void; `upgrade-not-finished`"),
    )
)]
pub(super) async fn read(
    State(app): State<App>,
    authorized: Authorized,
    headers: HeaderMap,
    Path(id): Path<ReservationId>,
    Query(query): Query<OrderTicketQuery>,
) -> Result<Response, Problem> {
    let handle = app.sales(id.journal(), "reservation").await?;
    let found = read_with_seats(&handle, |sales, show| {
        let reservation = sales.reservations.get(&id)?;
        let seats = reservation
            .tickets()
            .filter(|ticket| !ticket.is_void())
            .map(|ticket| (ticket.seat, reservation.category_of(ticket.seat)));
        let content = show.map(|show| {
            let order = content::order(show, reservation, seats, &sales.receipts_of(&reservation));
            (order, show.plan.clone(), show.edition(id))
        });
        Some((access::owner(&authorized, id.journal(), &reservation), content))
    });
    let Some((owner, content)) = found else {
        return Err(handle.if_current(Problem::not_found("reservation")).await);
    };
    authorized.require_owner(owner, "reservation")?;
    let Some((mut order, plan, edition)) = content.filter(|(order, ..)| !order.seats.is_empty()) else {
        return Err(handle.if_current(Refusal::WrongState(Obstacle::NoValidTicket)).await);
    };
    let (format, languages) = (query.format.unwrap_or_default(), languages(&headers));
    let formats = Formats::new(&languages, &order.country);
    let response = match format {
        TicketFormat::Json => Json(view(&app, &order, formats)?).into_response(),
        TicketFormat::Ics => {
            let file = calendar::file(&order, formats).map_err(Problem::internal)?;
            ([(header::CONTENT_TYPE, "text/calendar; charset=utf-8")], file).into_response()
        }
        TicketFormat::Pdf | TicketFormat::Pkpass | TicketFormat::Google => {
            app.require_version(SHORT_CODES)?;
            order.code = app.state::<TicketKeys>().group_code(id, order.seats.len(), edition);
            let (look, app) = (Look::of(&app, &plan.facts).await, app.clone());
            match format {
                TicketFormat::Pkpass => draw(move || apple(&app, &order, &look, formats)).await??,
                TicketFormat::Google => draw(move || google(&app, &order, &look, formats)).await??,
                _ => pdf(order, look, languages).await?,
            }
        }
    };
    Ok(with_show_headers(&handle, response))
}

fn view(app: &App, order: &Order, formats: Formats) -> Result<OrderTicket, Problem> {
    let (wallets, (row, numbers)) = (app.state::<Wallets>(), order.row().unzip());
    Ok(OrderTicket {
        address: order.address.clone(),
        delay_min: order.delay_min,
        ends_at: order.ends_at,
        row: row.map(str::to_owned),
        numbers: numbers.into_iter().flatten().map(str::to_owned).collect(),
        food: order.food_line(),
        calendar: calendar::file(order, formats).map_err(Problem::internal)?,
        apple_wallet: wallets.apple().is_some(),
        google_wallet: wallets.google.is_some(),
        google_wallet_url: None,
    })
}

fn apple(app: &App, order: &Order, look: &Look, formats: Formats) -> Result<Response, Problem> {
    let wallet = app.state::<Wallets>().apple().ok_or_else(|| Problem::not_found("wallet"))?;
    let pass = wallet.pass(order, &look.brand, look.poster.as_deref(), formats, common::clock::now());
    Ok(([(header::CONTENT_TYPE, "application/vnd.apple.pkpass")], pass.map_err(Problem::internal)?)
        .into_response())
}

fn google(app: &App, order: &Order, look: &Look, formats: Formats) -> Result<Response, Problem> {
    let wallet = app.state::<Wallets>().google.as_ref().ok_or_else(|| Problem::not_found("wallet"))?;
    let link = wallet.link(order, &look.brand, formats, common::clock::now()).map_err(Problem::internal)?;
    Ok(Json(OrderTicket { google_wallet_url: Some(link), ..view(app, order, formats)? }).into_response())
}
