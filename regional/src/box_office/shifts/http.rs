//! Opens, corrects and closes shifts. All calls can be repeated without an idempotency key.

use axum::extract::State;
use common::authz::Authorized;
use common::http::{Json, Path};
use common::money::MAX_AMOUNT;
use common::{Amount, CinemaId, Currency, Problem, ShiftId, UserId, clock};
use http::StatusCode;
use jiff::Timestamp;
use serde::Deserialize;
use serde_json::json;
use utoipa::ToSchema;

use super::drawer::Drawer;
use super::model::Shift;
use super::records::{Closing, ShiftRecord};
use super::totals::{self, Moved};
use super::{lookup, till};
use crate::back_office::reports::catch_up;
use crate::catalogue::cinemas::till::CashMode;
use crate::runtime::app::App;
use crate::runtime::audit::Line;
use crate::runtime::commands::CallerContext;
use crate::runtime::records::{self, Change, audit_line};
use crate::runtime::{journals, sagas};
use crate::sales::business_day::BusinessDay;
use crate::sales::till::cash_is_off;

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"opening_float": 15000})))]
pub(super) struct NewShift {
    /// The cash in the drawer.
    opening_float: Amount,
}

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"counted": 48250})))]
pub(super) struct ShiftClosing {
    /// The cash in the drawer, including the float.
    counted: Amount,
    /// The card terminal's own total for the shift, less its refunds. It can be negative.
    terminal_counted: Option<Amount>,
}

pub(super) fn minor(field: &str, amount: Amount, currency: Currency) -> Result<i64, Problem> {
    let minor = amount.minor(currency).filter(|minor| (0..=MAX_AMOUNT).contains(minor));
    minor.ok_or_else(|| {
        Problem::invalid(field, format!("must be 0 to {MAX_AMOUNT} minor units of {currency}"))
    })
}

fn terminal_total(app: &App, amount: Amount, currency: Currency) -> Result<i64, Problem> {
    app.require_version(journals::VERSION)?;
    let minor = amount.minor(currency).filter(|minor| (-MAX_AMOUNT..=MAX_AMOUNT).contains(minor));
    minor.ok_or_else(|| {
        Problem::invalid("terminal_counted", format!("must be within {MAX_AMOUNT} minor units of {currency}"))
    })
}

/// The present time as the table stores it.
pub(super) fn now() -> Result<Timestamp, Problem> {
    Timestamp::from_microsecond(clock::now().as_microsecond()).map_err(Problem::internal)
}

/// The beginning of a new shift. The region that closed the cashier's last one may have a clock that is ahead, and cash
/// must not count for both.
async fn opening_time(app: &App, cinema: CinemaId, cashier: UserId) -> Result<Timestamp, Problem> {
    let select = "SELECT greatest($3, max(closed_at)) FROM shifts
                   WHERE cinema_id = $1 AND cashier = $2 AND closed_at > $3";
    let now = now()?;
    let row = app.query_one(select, &[&cinema.0, &cashier.0, &now]).await?;
    Ok(row.get(0))
}

/// Stores the shift with its audit line.
fn write(cinema: CinemaId, record: ShiftRecord, line: Line) -> (Change, Shift) {
    let shift = Shift::of(cinema, record);
    (Change::default().put(record).audit(line.after(json!(shift))), shift)
}

pub(super) async fn current(app: &App, id: ShiftId) -> Result<ShiftRecord, Problem> {
    lookup::local(app, id).await?.ok_or_else(|| Problem::not_found("shift"))
}

/// Open a shift
///
/// The cash that the caller takes and refunds in this cinema counts for the shift until it is closed.
#[utoipa::path(
    post, path = "/v1/cinemas/{id}/shifts", tag = "shifts", operation_id = "open_shift",
    params(("id" = CinemaId, Path)),
    request_body = NewShift,
    responses(
        (status = 200, description = "The caller already has this open shift with the same float", body = Shift),
        (status = 201, description = "The new shift", body = Shift),
        (status = 409, description = "`cash-not-accepted`. `wrong-state`: the caller has an open shift with another float"),
    )
)]
pub(super) async fn open(
    State(app): State<App>,
    caller: CallerContext,
    Path(cinema): Path<CinemaId>,
    Json(body): Json<NewShift>,
) -> Result<(StatusCode, Json<Shift>), Problem> {
    let cashier = caller.by.ok_or_else(Problem::forbidden)?;
    let id = lookup::new_id(cinema);
    let line = audit_line(&app, cinema, &caller, "shift.open", id)?;
    let decide = || async {
        let till::Till { cash, currency, shift, .. } = till::get(&app, cinema, Some(cashier)).await?;
        let opening_float = minor("opening_float", body.opening_float, currency)?;
        match shift {
            _ if cash == CashMode::Off => Err(cash_is_off()),
            Some(open) if open.opening_float.amount == opening_float => Ok((Change::default(), open)),
            Some(_) => Err(Problem::wrong_state("shift-open", "close your open shift first")),
            None => {
                let opened_at = opening_time(&app, cinema, cashier).await?;
                let new = ShiftRecord { id, cashier, currency, opening_float, opened_at, closing: None };
                Ok(write(cinema, new, line.clone()))
            }
        }
    };
    let shift = records::change(&app, cinema, decide).await?;
    Ok((if shift.id == id { StatusCode::CREATED } else { StatusCode::OK }, Json(shift)))
}

/// Correct the float of a shift
///
/// For managers, while the shift is open. The audit log keeps both amounts.
#[utoipa::path(
    patch, path = "/v1/shifts/{id}", tag = "shifts", operation_id = "correct_shift",
    params(("id" = ShiftId, Path)),
    request_body = NewShift,
    responses(
        (status = 200, description = "The shift", body = Shift),
        (status = 409, description = "`wrong-state`: the shift is closed"),
    )
)]
pub(super) async fn correct(
    State(app): State<App>,
    caller: CallerContext,
    Path(id): Path<ShiftId>,
    Json(body): Json<NewShift>,
) -> Result<Json<Shift>, Problem> {
    let (cinema, found) = lookup::find(&app, id).await?;
    let opening_float = minor("opening_float", body.opening_float, found.currency)?;
    let line = audit_line(&app, cinema, &caller, "shift.correct", id)?;
    let decide = || async {
        let record = current(&app, id).await?;
        let before = Shift::of(cinema, record);
        if record.opening_float == opening_float {
            Ok((Change::default(), before))
        } else if record.closing.is_some() {
            Err(Problem::wrong_state("shift-closed", "the shift is already closed"))
        } else {
            Ok(write(cinema, ShiftRecord { opening_float, ..record }, line.clone().before(json!(before))))
        }
    };
    Ok(Json(records::change(&app, cinema, decide).await?))
}

/// Close a shift
///
/// Records the expected and the counted cash, which cannot be changed afterwards. Cashiers close their own shifts, and
/// managers any. A repetition with the same amounts returns the same result.
#[utoipa::path(
    post, path = "/v1/shifts/{id}/close", tag = "shifts", operation_id = "close_shift",
    params(("id" = ShiftId, Path)),
    request_body = ShiftClosing,
    responses(
        (status = 200, description = "The closed shift", body = Shift),
        (status = 409, description = "`wrong-state`: the shift was closed with another amount"),
        (status = 503, description = "`report-rebuilding`, `basket-pending`"),
    )
)]
pub(super) async fn close(
    State(app): State<App>,
    authorized: Authorized,
    caller: CallerContext,
    Path(id): Path<ShiftId>,
    Json(body): Json<ShiftClosing>,
) -> Result<Json<Shift>, Problem> {
    let by = caller.by.ok_or_else(Problem::forbidden)?;
    let (cinema, found) = lookup::find_for(&app, &authorized, id).await?;
    let terminal_counted =
        body.terminal_counted.map(|total| terminal_total(&app, total, found.currency)).transpose()?;
    let counted = minor("counted", body.counted, found.currency)?;
    let mut shift = Shift::of(cinema, found);
    if found.closing.is_none() {
        // The cash of an interrupted basket may be in the drawer already.
        let today = BusinessDay::today(&app, cinema).await?.id();
        sagas::baskets::settle_of(&app, today, found.cashier).await?;
        // The sum can take seconds, so it stands outside the decision, which other changes of the cinema repeat.
        let at = now()?.max(found.opened_at);
        catch_up::for_closing(&app, cinema, &(found.opened_at..at)).await?;
        let Moved { totals, rounding } = totals::moved(&app, &shift, at).await?;
        let line = audit_line(&app, cinema, &caller, "shift.close", id)?;
        let keeps_drawer = records::are_replicated(&app);
        let decide = || async {
            let record = current(&app, id).await?;
            if record.closing.is_some() {
                return Ok((Change::default(), Shift::of(cinema, record)));
            }
            let drawer = Drawer { totals: Some(totals), terminal_counted, ..Drawer::of(&app, id).await? };
            let expected = drawer.expected(record.opening_float, &totals);
            let closing = Some(Closing { at, by, expected, counted, rounding });
            let (change, shift) = write(cinema, ShiftRecord { closing, ..record }, line.clone());
            Ok((if keeps_drawer { change.put(drawer) } else { change }, shift))
        };
        shift = records::change(&app, cinema, decide).await?;
    }
    if shift.counted.is_some_and(|recorded| recorded.amount == counted)
        && Drawer::of(&app, id).await?.terminal_counted == terminal_counted
    {
        Ok(Json(shift))
    } else {
        Err(Problem::wrong_state("shift-closed", "the shift is already closed"))
    }
}
