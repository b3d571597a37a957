//! The money that a cinema received and returned: each movement, and the sums by method of payment.

use std::collections::BTreeMap;
use std::ops::Range;

use axum::extract::State;
use axum::response::Response;
use common::http::{Page, Path, Query};
use common::{CinemaId, Money, PaymentId, Problem, UserId};
use jiff::Timestamp;
use serde::Serialize;
use show::Method;
use show::movements::{MovementKind, Movements};
use utoipa::ToSchema;

use super::journals::JournalReader;
use super::output::{ReportRow, respond};
use super::period::Period;
use super::scope::{self, ReportedCinema};
use crate::app::App;
use crate::shows::view::{business_date, local_text};

/// Money that the cinema received or returned.
#[derive(Serialize, ToSchema)]
pub struct MoneyMovement {
    cinema_id: CinemaId,
    cinema_name: String,
    #[schema(example = "2026-12-18")]
    business_date: String,
    pub at: Timestamp,
    #[schema(example = "2026-12-18T20:15:00+01:00")]
    at_local: String,
    kind: MovementKind,
    pub method: Method,
    payment_id: Option<PaymentId>,
    /// The reference of the reservation, or the id of the gift card that was sold.
    reference: String,
    /// The account that took or refunded cash.
    pub cashier: Option<UserId>,
    /// Negative if the money left the cinema.
    pub amount: Money,
}

impl ReportRow for MoneyMovement {
    const COLUMNS: &'static str =
        "cinema_name business_date at_local kind method payment_id reference cashier amount";
}

/// A cinema's movements within `span`, the oldest first.
pub async fn read(
    reader: &mut JournalReader<'_>,
    cinema: &ReportedCinema,
    span: &Range<Timestamp>,
) -> Result<Vec<MoneyMovement>, Problem> {
    let mut rows = Vec::new();
    for position in reader.active_journals(cinema.id, span).await? {
        let mut found = Movements::default();
        reader.fold(position, |show, record| found.add(show, record)).await?;
        rows.extend(found.all.into_iter().filter(|moved| span.contains(&moved.at)).map(|moved| {
            MoneyMovement {
                cinema_id: cinema.id,
                cinema_name: cinema.name.clone(),
                business_date: business_date(moved.at, &cinema.zone),
                at: moved.at,
                at_local: local_text(moved.at, &cinema.zone),
                kind: moved.kind,
                method: moved.method,
                payment_id: moved.payment,
                reference: moved.reference.into(),
                cashier: moved.by.filter(|_| moved.method == Method::Cash),
                amount: moved.amount,
            }
        }));
    }
    rows.sort_by_key(|row| row.at);
    Ok(rows)
}

async fn of_period(app: &App, id: CinemaId, period: Period) -> Result<Vec<MoneyMovement>, Problem> {
    let (mut reader, mut rows) = (JournalReader::new(app).await, Vec::new());
    for cinema in scope::cinemas(app, id, period.company).await? {
        rows.extend(read(&mut reader, &cinema, &period.span(&cinema.zone)?).await?);
    }
    Ok(rows)
}

/// Report payments and refunds
///
/// Every movement of money in the period, by cinema and time. A row never changes: a correction is a new row.
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/reports/movements", tag = "reports", operation_id = "report_movements",
    params(("id" = CinemaId, Path), Period),
    responses((status = 200, description = "All rows", content((Page<MoneyMovement> = "application/json"), (String = "text/csv"))))
)]
pub(super) async fn movements(
    State(app): State<App>,
    Path(id): Path<CinemaId>,
    Query(period): Query<Period>,
) -> Result<Response, Problem> {
    respond(of_period(&app, id, period).await?, period.format, &period.file("movements"))
}

/// The movements of one cinema, business day, method of payment and currency.
#[derive(Serialize, ToSchema)]
pub(super) struct MethodTotal {
    cinema_id: CinemaId,
    cinema_name: String,
    #[schema(example = "2026-12-18")]
    business_date: String,
    method: Method,
    paid: Money,
    /// The refunds that began on this day, less those that failed on it.
    refunded: Money,
    refunded_manually: Money,
    charged_back: Money,
    /// `paid` less the three other amounts.
    total: Money,
    /// Not part of `total`, because the money counts as `paid` when the card is spent.
    gift_cards_sold: Money,
}

impl ReportRow for MethodTotal {
    const COLUMNS: &'static str =
        "cinema_name business_date method paid refunded refunded_manually charged_back total gift_cards_sold";
}

/// Report money by method of payment
///
/// Money counts for the business day on which it moved, so later refunds do not change a day.
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/reports/methods", tag = "reports", operation_id = "report_methods",
    params(("id" = CinemaId, Path), Period),
    responses((status = 200, description = "All rows", content((Page<MethodTotal> = "application/json"), (String = "text/csv"))))
)]
pub(super) async fn methods(
    State(app): State<App>,
    Path(id): Path<CinemaId>,
    Query(period): Query<Period>,
) -> Result<Response, Problem> {
    let mut totals = BTreeMap::new();
    for moved in of_period(&app, id, period).await? {
        let Money { amount, currency } = moved.amount;
        let zero = Money::new(0, currency);
        let key = (moved.cinema_id, moved.business_date.clone(), moved.method as u8, currency);
        let sum = totals.entry(key).or_insert(MethodTotal {
            cinema_id: moved.cinema_id,
            cinema_name: moved.cinema_name,
            business_date: moved.business_date,
            method: moved.method,
            paid: zero,
            refunded: zero,
            refunded_manually: zero,
            charged_back: zero,
            total: zero,
            gift_cards_sold: zero,
        });
        match moved.kind {
            MovementKind::GiftCardSale => sum.gift_cards_sold.amount += amount,
            MovementKind::Payment => sum.paid.amount += amount,
            MovementKind::Refund | MovementKind::RefundFailed => sum.refunded.amount -= amount,
            MovementKind::ManualRefund => sum.refunded_manually.amount -= amount,
            MovementKind::Chargeback => sum.charged_back.amount -= amount,
        }
        if moved.kind != MovementKind::GiftCardSale {
            sum.total.amount += amount;
        }
    }
    respond(totals.into_values().collect(), period.format, &period.file("methods"))
}
