//! Lists the movements of money. A list has no limit, so it is read and sent in parts.

use std::ops::Range;

use axum::response::Response;
use common::http::{Page, Query};
use common::{CinemaId, JournalId, Money, PaymentId, Problem, UserId};
use domain::movements::MovementKind;
use domain::{Method, SalesChannel};
use futures::{Stream, StreamExt, stream};
use jiff::Timestamp;
use serde::Serialize;
use tokio_postgres::Row;
use utoipa::ToSchema;
use uuid::Uuid;

use super::output::{ReportRow, respond_in_parts};
use super::period::Period;
use super::query;
use super::request::ReportRequest;
use super::scope::ReportedCinema;
use crate::catalogue::shows::view::{business_date, local_text};
use crate::runtime::app::App;
use crate::runtime::outage::db_failed;
use crate::runtime::sql::named;

/// The number of rows that are read at once.
pub const PART: u16 = 2_000;

/// The rows that follow ($2, $3, $4), up to the time $5. $6: only cash.
const NEXT_PART: &str = "
SELECT * FROM movements
 WHERE cinema_id = $1 AND at >= $2 AND (at, show_id, number) > ($2, $3, $4) AND at < $5
   AND part = 0 AND (method = 'cash' OR NOT $6)
 ORDER BY at, show_id, number LIMIT $7";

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
    method: Method,
    /// Where the order was made; null for a gift card.
    channel: Option<SalesChannel>,
    payment_id: Option<PaymentId>,
    /// The reference of the reservation, or the id of the gift card that was sold.
    reference: String,
    /// The account that took or refunded cash, or used the terminal.
    pub cashier: Option<UserId>,
    /// Negative if the money left the cinema.
    pub amount: Money,
    /// What rounding to the smallest coin has added to cash. It is part of `amount`.
    rounding: Money,
}

impl ReportRow for MoneyMovement {
    const COLUMNS: &'static str =
        "cinema_name business_date at_local kind method payment_id reference cashier amount";
    const LATER_COLUMNS: &'static str = "channel rounding";
}

impl MoneyMovement {
    fn stored(cinema: &ReportedCinema, row: &Row) -> Result<Self, Problem> {
        let (at, show) = (row.get("at"), JournalId(row.get("show_id")));
        let currency = row.get::<_, &str>("currency").parse().map_err(db_failed)?;
        Ok(Self {
            cinema_id: cinema.id,
            cinema_name: cinema.name.clone(),
            business_date: business_date(at, &cinema.zone),
            at,
            at_local: local_text(at, &cinema.zone),
            kind: named(row, "kind")?,
            method: named(row, "method")?,
            channel: named(row, "channel")?,
            payment_id: row.get::<_, Option<&[u8]>>("payment").and_then(|own| PaymentId::of(show, own)),
            reference: row.get("reference"),
            cashier: row.get::<_, Option<Uuid>>("cashier").map(UserId),
            amount: Money::new(row.get("amount"), currency),
            rounding: Money::new(row.get::<_, Option<i64>>("rounding").unwrap_or(0), currency),
        })
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Selection {
    All,
    Cash,
}

/// A cinema's movements within `span`, the oldest first. Between two parts it holds no connection.
pub fn parts(
    app: App,
    cinema: ReportedCinema,
    span: Range<Timestamp>,
    selection: Selection,
) -> impl Stream<Item = Result<Vec<MoneyMovement>, Problem>> + Send + 'static {
    let end = span.end;
    stream::try_unfold(
        (app, cinema, Some((span.start, Uuid::nil(), 0_i32))),
        move |(app, cinema, after)| async move {
            let Some((at, show, number)) = after else { return Ok(None) };
            let (only_cash, limit) = (selection == Selection::Cash, i64::from(PART));
            let rows = query(&app, NEXT_PART, &[&cinema.id.0, &at, &show, &number, &end, &only_cash, &limit])
                .await?;
            let last = rows.get(usize::from(PART) - 1);
            let after = last.map(|row| (row.get("at"), row.get("show_id"), row.get("number")));
            let part =
                rows.iter().map(|row| MoneyMovement::stored(&cinema, row)).collect::<Result<_, _>>()?;
            Ok(Some((part, (app, cinema, after))))
        },
    )
}

/// Report payments and refunds
///
/// Every movement of money in the period, by cinema and time. A row never changes: a correction is a new row.
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/reports/movements", tag = "reports", operation_id = "report_movements",
    params(("id" = CinemaId, Path), Period),
    responses((status = 200, description = "All rows", content((Page<MoneyMovement> = "application/json"), (String = "text/csv"))),
              (status = 503, description = "`report-rebuilding`"))
)]
pub(super) async fn movements(
    report: ReportRequest,
    Query(period): Query<Period>,
) -> Result<Response, Problem> {
    let mut lists = Vec::new();
    for cinema in report.complete_cinemas(period).await? {
        let span = period.span(&cinema.zone)?;
        lists.push(parts(report.app.clone(), cinema, span, Selection::All));
    }
    let parts = stream::iter(lists).flatten().boxed();
    Ok(report.mark(respond_in_parts(parts, period.format, &period.file("movements")).await?))
}
