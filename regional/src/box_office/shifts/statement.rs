//! A shift with all that its printed closing and the report show.

use axum::extract::State;
use common::authz::Authorized;
use common::http::{Json, Path};
use common::{Money, Problem, ShiftId};
use serde::Serialize;
use utoipa::ToSchema;

use super::cash_movements::CashMovement;
use super::drawer::{CashMovementKind, Drawer};
use super::model::Shift;
use super::totals::{self, Totals};
use super::{http, lookup};
use crate::back_office::reports::scope::{self, ReportedCinema};
use crate::box_office::cashiers;
use crate::catalogue::shows::view::{business_date, local_text};
use crate::runtime::app::App;
use crate::runtime::records;

/// The fields from `cash_sales` on are null while the shift is open, so that the cashier counts without knowing the result.
/// `expected` = `opening_float` + `cash_sales` - `cash_refunds` - `owed_cash_handed_out` + `put_in` - `taken_out`.
#[derive(Serialize, ToSchema)]
pub(super) struct ShiftStatement {
    #[serde(flatten)]
    shift: Shift,
    cinema_name: String,
    /// Null for a deleted account or an API key, and for an account without a PIN while the global service is away.
    cashier_name: Option<String>,
    /// The business day on which the shift was opened.
    #[schema(example = "2026-12-18")]
    business_date: String,
    #[schema(example = "2026-12-18T16:00:00+01:00")]
    opened_at_local: String,
    closed_at_local: Option<String>,
    cash_movements: Vec<CashMovement>,
    cash_sales: Option<Money>,
    /// Cancellations and refunds, less those that were not paid out.
    cash_refunds: Option<Money>,
    owed_cash_handed_out: Option<Money>,
    put_in: Option<Money>,
    taken_out: Option<Money>,
    terminal_sales: Option<Money>,
    terminal_refunds: Option<Money>,
    /// `terminal_sales` less `terminal_refunds`.
    terminal_expected: Option<Money>,
    /// The terminal's own total, if it was entered.
    terminal_counted: Option<Money>,
    /// `terminal_counted` less `terminal_expected`.
    terminal_difference: Option<Money>,
    /// The part of cash and terminal that paid for food and drink in baskets, less its refunds.
    sales_without_tickets: Option<Money>,
    /// The part of cash and terminal that paid for new gift cards, less reversals.
    gift_card_sales: Option<Money>,
    /// How often the cashier refunded a booking, food or a gift card in cash or on the terminal.
    cancellations: Option<i64>,
    /// Cash of the shift that `expected` lacks, because its record arrived from another region after the closing.
    late: Option<Money>,
}

impl ShiftStatement {
    pub async fn of(
        app: &App,
        cinema: &ReportedCinema,
        shift: Shift,
        cashier_name: Option<String>,
    ) -> Result<Self, Problem> {
        let (drawer, Money { amount: float, currency }) =
            (Drawer::of(app, shift.id).await?, shift.opening_float);
        let present = match shift.closed_at {
            Some(at) => Some(totals::moved(app, &shift, at).await?.totals),
            None => None,
        };
        let closed = present.map(|present| drawer.totals.unwrap_or(present));
        let money = |amount: i64| Money::new(amount, currency);
        let total = |of: fn(&Totals) -> i64| closed.as_ref().map(of).map(money);
        let terminal = drawer.terminal_counted.zip(closed);
        Ok(Self {
            cinema_name: cinema.name.clone(),
            cashier_name,
            business_date: business_date(shift.opened_at, &cinema.zone),
            opened_at_local: local_text(shift.opened_at, &cinema.zone),
            closed_at_local: shift.closed_at.map(|at| local_text(at, &cinema.zone)),
            cash_movements: (0..drawer.entries.len())
                .map(|at| CashMovement::of(&drawer, at, currency))
                .collect(),
            cash_sales: total(|all| all.cash_sales),
            cash_refunds: total(|all| all.cash_refunds),
            owed_cash_handed_out: total(|all| all.owed_cash_handed_out),
            put_in: closed.map(|_| money(drawer.sum(CashMovementKind::PutIn))),
            taken_out: closed.map(|_| money(drawer.sum(CashMovementKind::TakenOut))),
            terminal_sales: total(|all| all.terminal_sales),
            terminal_refunds: total(|all| all.terminal_refunds),
            terminal_expected: total(Totals::terminal),
            terminal_counted: terminal.map(|(counted, _)| money(counted)),
            terminal_difference: terminal.map(|(counted, all)| money(counted - all.terminal())),
            sales_without_tickets: total(|all| all.sales_without_tickets),
            gift_card_sales: total(|all| all.gift_card_sales),
            cancellations: closed.map(|all| all.cancellations),
            late: present
                .zip(shift.expected)
                .map(|(all, then)| money(drawer.expected(float, &all) - then.amount)),
            shift,
        })
    }
}

/// Read a shift
///
/// With the figures of its closing. Cashiers read their own shifts, and managers any.
#[utoipa::path(
    get, path = "/v1/shifts/{id}", tag = "shifts", operation_id = "get_shift",
    params(("id" = ShiftId, Path)),
    responses((status = 200, description = "The shift", body = ShiftStatement))
)]
pub(super) async fn read(
    State(app): State<App>,
    authorized: Authorized,
    Path(id): Path<ShiftId>,
) -> Result<Json<ShiftStatement>, Problem> {
    let (cinema, mut record) = lookup::find_for(&app, &authorized, id).await?;
    // Another region may just have closed it.
    if record.closing.is_none() && records::catch_up(&app, cinema).await.is_ok() {
        record = http::current(&app, id).await?;
    }
    let name = cashiers::names(&app, &[record.cashier]).await?.remove(&record.cashier);
    let cinemas = scope::cinemas(&app, &authorized, cinema, None).await?;
    Ok(Json(ShiftStatement::of(&app, &cinemas[0], Shift::of(cinema, record), name).await?))
}
