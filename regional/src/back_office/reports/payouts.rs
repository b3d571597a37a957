//! Matches the provider's payouts with the movements that this region has recorded.

use std::collections::{BTreeSet, HashMap};

use axum::extract::State;
use axum::response::Response;
use common::http::{Page, Query};
use common::{CinemaId, JournalId, Money, PaymentId, Problem};
use jiff::civil::Date;
use jiff::tz::Offset;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

use super::output::{Format, ReportRow, respond};
use super::{catch_up, period};
use crate::runtime::app::App;
use crate::runtime::providers::payouts::{BalanceTransaction, Payout, TransactionKind};
use crate::runtime::sql;
use crate::sales::payments::payouts;

const MAX_LINES: usize = 200_000;

#[derive(Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(super) struct PayoutQuery {
    /// The first day of arrival at the bank, in UTC.
    #[param(value_type = String, format = Date, example = "2026-12-14")]
    from: Date,
    /// The last day. A report covers at most 366 days.
    #[param(value_type = String, format = Date, example = "2026-12-20")]
    to: Date,
    /// Only the payouts of this payment account.
    account: Option<String>,
    #[param(inline)]
    format: Option<Format>,
}

/// A transfer to a company's bank account. `net` = `gross` - `refunds` - `disputes` - `fee` + `unmatched`.
#[derive(Serialize, ToSchema)]
pub(super) struct MatchedPayout {
    /// The provider's id.
    id: String,
    account: String,
    #[schema(example = "2026-12-18")]
    arrival_date: String,
    /// The sum of the matched payments.
    gross: Money,
    refunds: Money,
    disputes: Money,
    fee: Money,
    /// The part of the payout that matches no payment.
    unmatched: Money,
    /// The number of lines without a match. Their amounts can add up to zero.
    unmatched_lines: usize,
    /// What the bank account received.
    net: Money,
}

impl ReportRow for MatchedPayout {
    const COLUMNS: &'static str =
        "id account arrival_date gross refunds disputes fee unmatched unmatched_lines net";
}

/// One transaction of a payout.
#[derive(Serialize, ToSchema)]
pub(super) struct PayoutLine {
    payout_id: String,
    /// The provider's id.
    id: String,
    kind: TransactionKind,
    payment_id: Option<PaymentId>,
    cinema_id: Option<CinemaId>,
    /// Whether the platform has recorded a payment or a refund of this amount, or the dispute.
    matched: bool,
    /// Negative if it reduces the payout.
    amount: Money,
    fee: Money,
    net: Money,
}

impl ReportRow for PayoutLine {
    const COLUMNS: &'static str = "payout_id id kind payment_id cinema_id matched amount fee net";
}

/// What the platform has recorded of a captured payment.
struct Recorded {
    cinema: CinemaId,
    amount: Money,
    refunds: Vec<i64>,
    is_disputed: bool,
    is_paid_out: bool,
}

impl Recorded {
    /// A payment or refund matches once, so that a second charge or refund stays unmatched.
    fn take(&mut self, transaction: &BalanceTransaction) -> bool {
        let original = transaction.original.filter(|original| original.currency == self.amount.currency);
        let Some(original) = original else { return false };
        match transaction.kind {
            TransactionKind::Payment => {
                original == self.amount && !std::mem::replace(&mut self.is_paid_out, true)
            }
            TransactionKind::Refund => {
                let signed = original.amount * transaction.amount.signum();
                let found = self.refunds.iter().position(|amount| *amount == signed);
                found.map(|index| self.refunds.swap_remove(index)).is_some()
            }
            TransactionKind::Dispute => self.is_disputed,
            TransactionKind::Other => false,
        }
    }
}

/// `refunds` has a negative amount for each refund, and a positive one for the reversal of each that failed.
/// A dispute matches from its opening on, when it has moved no money yet. $3 has each show of $1 once.
const RECORDED: &str = "
SELECT p.show_id, p.own, p.amount, p.dispute IS NOT NULL AS is_disputed, s.currency, s.cinema_id,
       coalesce(m.refunds, '{}') AS refunds
  FROM unnest($1::uuid[], $2::bytea[]) AS wanted (show_id, own)
  JOIN payments p ON p.show_id = wanted.show_id AND p.own = wanted.own
  JOIN shows s ON s.id = p.show_id
  LEFT JOIN (SELECT show_id, payment, array_agg(amount) AS refunds FROM movements
              WHERE show_id = ANY ($3) AND part = 0 AND kind IN ('refund', 'refund_failed')
              GROUP BY show_id, payment) m ON m.show_id = p.show_id AND m.payment = p.own
 WHERE p.status NOT IN ('pending', 'failed')";

fn payment_of(transaction: &BalanceTransaction) -> Option<PaymentId> {
    transaction.payment.as_deref()?.parse().ok()
}

async fn lines_of(app: &App, payout: &Payout) -> Result<Vec<PayoutLine>, Problem> {
    let transactions = payouts::transactions(app, payout).await?;
    let (shows, own): (Vec<Uuid>, Vec<Vec<u8>>) =
        transactions.iter().filter_map(payment_of).map(|id| (id.journal().0, id.own().to_vec())).unzip();
    let distinct: Vec<Uuid> = shows.iter().copied().collect::<BTreeSet<_>>().into_iter().collect();
    catch_up::for_shows(app, &distinct).await?;
    let mut recorded = HashMap::new();
    for row in app.query(RECORDED, &[&shows, &own, &distinct]).await? {
        let payment = Recorded {
            cinema: CinemaId(row.get("cinema_id")),
            amount: sql::money(&row, "amount")?,
            refunds: row.get("refunds"),
            is_disputed: row.get("is_disputed"),
            is_paid_out: false,
        };
        if let Some(id) = PaymentId::of(JournalId(row.get("show_id")), row.get("own")) {
            recorded.insert(id, payment);
        }
    }
    let money = |amount| Money::new(amount, payout.amount.currency);
    let mut lines = Vec::new();
    for transaction in transactions {
        let payment_id = payment_of(&transaction);
        let payment = payment_id.and_then(|id| recorded.get_mut(&id));
        lines.push(PayoutLine {
            payout_id: payout.id.clone(),
            kind: transaction.kind,
            payment_id,
            cinema_id: payment.as_ref().map(|payment| payment.cinema),
            matched: payment.is_some_and(|payment| payment.take(&transaction)),
            amount: money(transaction.amount),
            fee: money(transaction.fee),
            net: money(transaction.amount - transaction.fee),
            id: transaction.id,
        });
    }
    Ok(lines)
}

impl MatchedPayout {
    fn of(payout: Payout, lines: &[PayoutLine]) -> Self {
        let sum = |kind: TransactionKind| -> i64 {
            lines.iter().filter(|line| line.matched && line.kind == kind).map(|line| line.amount.amount).sum()
        };
        let [gross, refunds, disputes] =
            [TransactionKind::Payment, TransactionKind::Refund, TransactionKind::Dispute].map(sum);
        let fee: i64 = lines.iter().map(|line| line.fee.amount).sum();
        let net = payout.amount;
        let money = |amount| Money::new(amount, net.currency);
        Self {
            id: payout.id,
            account: payout.account,
            arrival_date: Offset::UTC.to_datetime(payout.arrived_at).date().to_string(),
            gross: money(gross),
            refunds: money(-refunds),
            disputes: money(-disputes),
            fee: money(fee),
            unmatched: money(net.amount - (gross + refunds + disputes - fee)),
            unmatched_lines: lines.iter().filter(|line| !line.matched).count(),
            net,
        }
    }
}

impl PayoutQuery {
    async fn payouts(&self, app: &App) -> Result<Vec<Payout>, Problem> {
        let days = period::days(self.from, self.to)?;
        let midnight = |day: Date| Offset::UTC.to_timestamp(day.at(0, 0, 0, 0)).map_err(Problem::internal);
        let span = midnight(self.from)?..midnight(days[days.len() - 1])?;
        let mut found = app.provider.payouts(span).await.map_err(payouts::unavailable)?;
        found.retain(|payout| self.account.as_ref().is_none_or(|account| *account == payout.account));
        found.sort_by_key(|payout| payout.arrived_at);
        Ok(found)
    }
}

/// List payouts
///
/// The provider's transfers to the bank, matched with payments by their ids. The first request for a large payout can
/// get 503 `provider-unavailable` while the region imports it.
#[utoipa::path(
    get, path = "/v1/payouts", tag = "reports", operation_id = "list_payouts",
    params(PayoutQuery),
    responses((status = 200, description = "All payouts, the oldest first", content((Page<MatchedPayout> = "application/json"), (String = "text/csv"))),
              (status = 503, description = "`provider-unavailable`, `report-rebuilding`"))
)]
pub(super) async fn list(
    State(app): State<App>,
    Query(query): Query<PayoutQuery>,
) -> Result<Response, Problem> {
    let mut items = Vec::new();
    for payout in query.payouts(&app).await? {
        let lines = lines_of(&app, &payout).await?;
        items.push(MatchedPayout::of(payout, &lines));
    }
    respond(items, query.format, &format!("payouts-{}-{}", query.from, query.to))
}

/// List the lines of payouts
///
/// Each payment, refund, dispute and other transaction in the payouts of a period.
#[utoipa::path(
    get, path = "/v1/payout-lines", tag = "reports", operation_id = "list_payout_lines",
    params(PayoutQuery),
    responses((status = 200, description = "All lines", content((Page<PayoutLine> = "application/json"), (String = "text/csv"))),
              (status = 503, description = "`provider-unavailable`, `report-rebuilding`"))
)]
pub(super) async fn list_lines(
    State(app): State<App>,
    Query(query): Query<PayoutQuery>,
) -> Result<Response, Problem> {
    let mut items = Vec::new();
    for payout in query.payouts(&app).await? {
        if items.len() > MAX_LINES {
            return Err(Problem::invalid("to", "the report is too large; choose fewer days or one account"));
        }
        items.extend(lines_of(&app, &payout).await?);
    }
    respond(items, query.format, &format!("payout-lines-{}-{}", query.from, query.to))
}
