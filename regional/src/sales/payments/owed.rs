//! Owed money: what the provider did not refund, and cash that nobody has handed out. It stays on a list until staff
//! refund it again or record a manual refund.
//!
//! Most of it belongs to payments, whose journals record it. The table `stray_charges` has the rest: charges at the
//! provider that no journal contains.

use std::time::Duration;

use anyhow::Context;
use axum::extract::State;
use axum::response::Response;
use common::authz::Authorized;
use common::http::{Json, Page, Paging, Path, Query, RequiredIdempotencyKey};
use common::tasks::Task;
use common::{Amount, CinemaId, Currency, JournalId, Money, PaymentId, Problem, RegionName, ReservationId};
use domain::{Event, ManualRefund, Method, SalesCommand};
use http::StatusCode;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use serde_json::json;
use tokio_postgres::Row;
use utoipa::ToSchema;

use crate::catalogue::rights::Reach;
use crate::legacy::gift_cards::check_payout;
use crate::runtime::app::App;
use crate::runtime::audit::{self, Line};
use crate::runtime::commands::{CallerContext, ErrorResponse, mark_replayed, send_command};
use crate::runtime::outage::db_failed;
use crate::sales::gift_codes::lookup;
use crate::sales::list::{self, ListPosition, named};

/// Money that the payment provider did not refund, or cash that waits for its customer.
#[derive(Debug, Serialize, ToSchema)]
pub struct OwedMoney {
    /// The payment that the money belongs to.
    id: PaymentId,
    show_id: JournalId,
    /// Absent if the platform has lost all records of the payment except the provider's.
    reservation_id: Option<ReservationId>,
    /// The reference of the reservation. It, `cinema_id` and `method` are absent together with `reservation_id`.
    reference: Option<String>,
    cinema_id: Option<CinemaId>,
    /// How the customer paid.
    method: Option<Method>,
    amount: Money,
    /// `cash_not_collected`, `terminal_refund_due`, `sold_after_backup`, or why the provider did not refund it.
    reason: Option<String>,
    /// When the payment started.
    created_at: Timestamp,
}

#[derive(Clone, Debug, Default, Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(super) struct OwedListing {
    /// Only this region's payments.
    region: Option<RegionName>,
    #[param(minimum = 1, maximum = 200)]
    limit: Option<u32>,
    /// The `next_cursor` of the previous page.
    cursor: Option<String>,
}

const OWED: &str = "
SELECT o.* FROM (
    SELECT p.show_id, p.own, p.reservation, p.owed AS amount, s.currency, s.home, p.reason, p.created_at,
           r.reference, s.cinema_id, p.method, s.cinema_id AS owed_by
      FROM payments p JOIN shows s ON s.id = p.show_id
      LEFT JOIN reservations r ON r.show_id = p.show_id AND r.own = p.reservation WHERE p.owed > 0
    UNION ALL
    SELECT c.show_id, c.own, NULL::bytea, c.amount, c.currency, c.home, c.reason, c.found_at, NULL, NULL, NULL,
           (SELECT s.cinema_id FROM shows s WHERE s.id = c.show_id)
      FROM stray_charges c WHERE c.refunded_at IS NULL
       AND NOT EXISTS (SELECT FROM payments p WHERE p.show_id = c.show_id AND p.own = c.own)) o
 WHERE (o.home = ANY ($1) OR o.owed_by = ANY ($2))
   AND ($3::timestamptz IS NULL OR (o.created_at, o.own, o.show_id) < ($3, $4::bytea, $5::uuid))
 ORDER BY o.created_at DESC, o.own DESC, o.show_id DESC LIMIT $6";

/// List owed money
///
/// For staff: money that the payment provider did not refund, and cash that nobody has handed out. A refund
/// or a manual refund settles it. Newest payment first.
#[utoipa::path(
    get, path = "/v1/owed-money", tag = "payments", operation_id = "list_owed_money",
    params(OwedListing),
    responses((status = 200, description = "A page of owed money", body = Page<OwedMoney>))
)]
pub(super) async fn list_owed(
    State(app): State<App>,
    authorized: Authorized,
    Query(query): Query<OwedListing>,
) -> Result<Json<Page<OwedMoney>>, Problem> {
    if let Some(region) = query.region.filter(|region| region != app.region()) {
        return Err(app.not_here(region.tag(), "region"));
    }
    let paging = Paging { limit: query.limit, cursor: query.cursor };
    let (limit, after) = (paging.limit()?, paging.after()?);
    let after =
        list::position::<PaymentId>(after)?.map(|(at, id)| ListPosition::of(at, id.own(), id.journal()));
    let reach = Reach::of(&app, &authorized, "payment", &["read"]).await?;
    // A company may have no cinema yet.
    if reach.is_empty() && !authorized.may_somewhere("payment", "read") {
        return Err(Problem::forbidden());
    }
    let (homes, cinemas) = reach.columns();
    app.projection_queue.caught_up().await;
    let rows = list::owned(&app, OWED, &[&homes, &cinemas], limit, after, |_| true).await?;
    let items = rows.iter().map(owed_money).collect::<anyhow::Result<Vec<_>>>().map_err(db_failed)?;
    Ok(Json(Page::of(items, limit, |owed| format!("{} {}", owed.created_at, owed.id))))
}

fn owed_money(row: &Row) -> anyhow::Result<OwedMoney> {
    let journal = JournalId(row.get("show_id"));
    let reservation = row.get::<_, Option<&[u8]>>("reservation").map(|own| ReservationId::of(journal, own));
    Ok(OwedMoney {
        id: PaymentId::of(journal, row.get("own")).context("an id has the wrong length")?,
        show_id: journal,
        reservation_id: reservation.flatten(),
        reference: row.get("reference"),
        cinema_id: row.get::<_, Option<uuid::Uuid>>("cinema_id").map(CinemaId),
        method: row.get::<_, Option<&str>>("method").map(named).transpose()?,
        amount: Money::new(row.get("amount"), row.get::<_, &str>("currency").parse()?),
        reason: row.get("reason"),
        created_at: row.get("created_at"),
    })
}

#[derive(Debug, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct NewManualRefund {
    /// By default everything that is owed.
    amount: Option<Amount>,
    /// How the customer got the money. The audit log keeps it, so it must not contain names.
    #[schema(min_length = 1, max_length = 500, example = "in cash at the box office")]
    reason: String,
    /// The money leaves the caller's drawer, and counts in the caller's shift. For a payment in cash it always does.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    in_cash: bool,
}

#[derive(Debug, Serialize, ToSchema)]
pub(super) struct ManualRefundView {
    payment_id: PaymentId,
    refunded: Money,
    /// What is still owed for the payment.
    owed: Money,
}

/// Record a manual refund
///
/// Staff have handed out owed cash, or returned money that the payment provider did not refund. This settles owed
/// money; the provider is not called. Cash counts in the caller's shift.
#[utoipa::path(
    post, path = "/v1/payments/{id}/manual-refunds", tag = "payments", operation_id = "create_manual_refund",
    params(("id" = PaymentId, Path), ("Idempotency-Key" = String, Header, description = "Choose a new key for each refund, and send the same key when you retry")),
    request_body = NewManualRefund,
    responses(
        (status = 201, description = "The refund is recorded", body = ManualRefundView,
         headers(("Idempotent-Replayed" = Option<bool>, description = "`true` for the repeated response to an earlier request"))),
        (status = 409, description = "`refund-exceeds-payment` with `remainder`: less is owed. `no-open-shift`. `wrong-state`: nothing is owed, or a free gift card paid"),
    )
)]
pub(super) async fn refund_manually(
    State(app): State<App>,
    caller: CallerContext,
    Path(payment): Path<PaymentId>,
    RequiredIdempotencyKey(key): RequiredIdempotencyKey,
    Json(body): Json<NewManualRefund>,
) -> Result<Response, ErrorResponse> {
    let reason = reason(&body.reason)?;
    let line = caller.line(app.region(), "payment.refund_manually", payment);
    let refund = ManualRefund { payment, amount: None, reason, in_cash: body.in_cash };
    let operation = format!("POST /v1/payments/{payment}/manual-refunds");
    let mut request = caller.request(refund, Some(&key), &operation, &body)?;
    // Stray charges have no journal that could remember the key.
    let digest = request.key.map(|key| [key.id, key.body].concat()).unwrap_or_default();
    if let Some(response) = refund_stray(&app, payment, &body, &digest, line).await? {
        return Ok(response);
    }
    let handle = app.sales(payment.journal(), "payment").await?;
    let currency = handle.read(|sales| sales.heading.currency);
    if !request.key.is_some_and(|key| lookup::has_executed(&handle, key)) {
        check_payout(&app, &handle, payment).await?;
    }
    request.command.amount = minor(body.amount, currency)?;
    let done = send_command(&app, payment.journal(), request.map(SalesCommand::RefundManually)).await?;
    let refunded = done.group.iter().flat_map(|group| &group.events).find_map(|event| match event {
        Event::RefundedManually { amount, cash, .. } => Some(cash.unwrap_or(*amount)),
        _ => None,
    });
    let refunded = refunded.ok_or_else(|| Problem::internal("a manual refund left no event"))?;
    let view = done.handle.read(|sales| ManualRefundView {
        payment_id: payment,
        refunded: sales.money(refunded),
        owed: sales.money(sales.payments.get(&payment).map_or(0, |payment| payment.rounded().owed)),
    });
    Ok(done.respond((StatusCode::CREATED, Json(view))))
}

pub(super) fn reason(typed: &str) -> Result<String, Problem> {
    if !common::text::is_within(typed, 500) {
        return Err(Problem::invalid("reason", "must be 1 to 500 characters"));
    }
    Ok(common::text::clean(typed))
}

/// The requested amount in minor units of the payment's currency.
pub(super) fn minor(amount: Option<Amount>, currency: Currency) -> Result<Option<i64>, Problem> {
    let Some(amount) = amount else { return Ok(None) };
    let minor = amount.minor(currency);
    let minor =
        minor.ok_or_else(|| Problem::invalid("amount.currency", format!("the payment was in {currency}")))?;
    if (1..=common::money::MAX_AMOUNT).contains(&minor) {
        Ok(Some(minor))
    } else {
        Err(Problem::invalid("amount", "must be a positive number of minor units"))
    }
}

const STRAY: &str = "
SELECT amount, currency, refund_key FROM stray_charges c
 WHERE show_id = $1 AND own = $2
   AND NOT EXISTS (SELECT FROM payments p WHERE p.show_id = c.show_id AND p.own = c.own)
   FOR UPDATE";

/// Records the refund of a charge that no journal contains. Only the whole amount can be refunded. `None` if there is no
/// such charge.
async fn refund_stray(
    app: &App,
    payment: PaymentId,
    body: &NewManualRefund,
    key: &[u8],
    line: Line,
) -> Result<Option<Response>, Problem> {
    let mut db = app.db().await?;
    let transaction = db.transaction().await.map_err(db_failed)?;
    let (journal, own) = (payment.journal().0, payment.own().to_vec());
    let row = transaction.query_opt(STRAY, &[&journal, &own]).await.map_err(db_failed)?;
    let Some(row) = row else { return Ok(None) };
    let currency: Currency = row.get::<_, &str>("currency").parse().map_err(db_failed)?;
    let money = |amount| Money::new(amount, currency);
    let owed: i64 = row.get("amount");
    let amount = minor(body.amount, currency)?.unwrap_or(owed);
    let view = ManualRefundView { payment_id: payment, refunded: money(amount), owed: money(0) };
    let response = axum::response::IntoResponse::into_response((StatusCode::CREATED, Json(view)));
    match row.get::<_, Option<&[u8]>>("refund_key") {
        Some(before) if before == key => return Ok(Some(mark_replayed(response))),
        Some(_) => return Err(Problem::wrong_state("nothing-owed", "no money is owed for this payment")),
        None if body.in_cash => {
            return Err(Problem::invalid(
                "in_cash",
                "must not be set for a charge that belongs to no cinema",
            ));
        }
        None if amount > owed => {
            let detail = "less is owed for this payment than that";
            return Err(Problem::conflict("refund-exceeds-payment", detail).with("remainder", owed));
        }
        None if amount < owed => {
            return Err(Problem::invalid("amount", format!("must be everything that is owed, {owed}")));
        }
        None => {}
    }
    let settle =
        "UPDATE stray_charges SET refunded_at = now(), refund_key = $3 WHERE show_id = $1 AND own = $2";
    transaction.execute(settle, &[&journal, &own, &key]).await.map_err(db_failed)?;
    let after = json!({ "amount": money(amount), "reason": common::text::clean(&body.reason) });
    audit::put(&transaction, &[line.after(after)]).await.map_err(db_failed)?;
    transaction.commit().await.map_err(db_failed)?;
    app.audit_sender.wake();
    Ok(Some(response))
}

pub(super) async fn count_regularly(app: App) {
    Task::every("owed_money", Duration::from_secs(30)).run(&app.stop, || count(&app)).await;
}

/// Updates the metric of owed money. Every region has the payments of the shows that it replicates, and counts those of
/// the shows that it owns.
async fn count(app: &App) -> anyhow::Result<()> {
    let client = app.pool.get().await?;
    for (kind, select) in [
        ("refund_failed", "SELECT show_id FROM payments WHERE owed > 0 AND method <> 'cash'"),
        ("cash", "SELECT show_id FROM payments WHERE owed > 0 AND method = 'cash'"),
        ("stray", "SELECT show_id FROM stray_charges WHERE refunded_at IS NULL"),
    ] {
        let rows = client.query(select, &[]).await?;
        let own = rows.iter().filter(|row| app.engine.owns(JournalId(row.get(0)))).count();
        app.metrics.owed(kind, own);
    }
    Ok(())
}
