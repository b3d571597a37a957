//! Records cash that enters or leaves a drawer without a sale.

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use common::authz::Authorized;
use common::http::{Json, Path, RequiredIdempotencyKey};
use common::{Amount, Currency, Money, Problem, ShiftId, UserId, text};
use data_encoding::HEXLOWER;
use http::StatusCode;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use serde_json::json;
use utoipa::ToSchema;

use super::drawer::{CashMovementKind, Drawer, Entry};
use super::http::{current, minor, now};
use super::model::Shift;
use super::{lookup, totals};
use crate::back_office::reports::catch_up;
use crate::runtime::app::App;
use crate::runtime::commands::{CallerContext, digest, mark_replayed};
use crate::runtime::journals;
use crate::runtime::records::{self, Change, audit_line};

const MAX_MOVEMENTS: usize = 100;

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"kind": "taken_out", "amount": 10000, "note": "To the safe"})))]
pub(super) struct NewCashMovement {
    kind: CashMovementKind,
    /// More than 0.
    amount: Amount,
    #[schema(max_length = 200)]
    note: Option<String>,
    /// Refuse to take out more than the drawer should have. Without it, the audit log notes such a movement.
    #[serde(default)]
    check_drawer: bool,
}

/// Cash that entered or left a drawer without a sale.
#[derive(Serialize, ToSchema)]
pub(super) struct CashMovement {
    /// Within the shift, from 1.
    number: usize,
    at: Timestamp,
    by: UserId,
    kind: CashMovementKind,
    /// Positive for both kinds.
    amount: Money,
    note: Option<String>,
}

impl CashMovement {
    pub fn of(drawer: &Drawer, index: usize, currency: Currency) -> Self {
        let Entry { at, by, kind, amount, note, .. } = drawer.entries[index].clone();
        Self { number: index + 1, at, by, kind, amount: Money::new(amount, currency), note }
    }
}

impl NewCashMovement {
    fn checked(self, by: UserId, key: &str, currency: Currency) -> Result<Entry, Problem> {
        let amount = minor("amount", self.amount, currency)?;
        if amount == 0 {
            return Err(Problem::invalid("amount", "must be more than 0"));
        }
        let note = self.note.as_deref().map(text::clean).filter(|note| !note.is_empty());
        if note.as_deref().is_some_and(text::has_control) {
            return Err(Problem::invalid("note", "must be one line"));
        }
        let key = HEXLOWER.encode(&digest(&[by.0.as_bytes(), key.as_bytes()]));
        Ok(Entry { key, at: now()?, by, kind: self.kind, amount, note })
    }
}

/// Put cash in or take it out
///
/// Changes the cash that the closing expects. Cashiers record it for their own shift, and managers for any. To correct a
/// mistake, record the opposite.
#[utoipa::path(
    post, path = "/v1/shifts/{id}/cash-movements", tag = "shifts", operation_id = "move_cash",
    params(("id" = ShiftId, Path), ("Idempotency-Key" = String, Header, description = "Choose a new key for each movement, and send the same key when you retry")),
    request_body = NewCashMovement,
    responses(
        (status = 201, description = "The movement", body = CashMovement),
        (status = 409, description = "`more-than-in-drawer`, `upgrade-not-finished`. `wrong-state`: the shift is closed, or has 100 movements"),
    )
)]
pub(super) async fn record(
    State(app): State<App>,
    authorized: Authorized,
    caller: CallerContext,
    Path(id): Path<ShiftId>,
    RequiredIdempotencyKey(key): RequiredIdempotencyKey,
    Json(body): Json<NewCashMovement>,
) -> Result<Response, Problem> {
    app.require_version(journals::VERSION)?;
    let by = caller.by.ok_or_else(Problem::forbidden)?;
    let (cinema, shift) = lookup::find_for(&app, &authorized, id).await?;
    let checks_drawer = body.check_drawer;
    let new = body.checked(by, &key, shift.currency)?;
    let action = match new.kind {
        CashMovementKind::PutIn => "shift.put_in",
        CashMovementKind::TakenOut => "shift.take_out",
    };
    let line = audit_line(&app, cinema, &caller, action, id)?;
    // The sum can take seconds, so it stands outside the decision.
    let sales = match new.kind {
        CashMovementKind::TakenOut if shift.closing.is_none() => {
            Some(sales_before(&app, &Shift::of(cinema, shift), &new).await?)
        }
        _ => None,
    };
    let decide = || async {
        let mut drawer = Drawer::of(&app, id).await?;
        if let Some((index, earlier)) = drawer.entries.iter().enumerate().find(|(_, one)| one.key == new.key)
        {
            if (earlier.kind, earlier.amount, &earlier.note) != (new.kind, new.amount, &new.note) {
                return Err(domain::Refusal::KeyReused.into());
            }
            return Ok((Change::default(), (CashMovement::of(&drawer, index, shift.currency), true)));
        }
        let present = current(&app, id).await?;
        if present.closing.is_some() {
            return Err(Problem::wrong_state("shift-closed", "the shift is already closed"));
        }
        if drawer.entries.len() >= MAX_MOVEMENTS {
            return Err(Problem::wrong_state(
                "limit-reached",
                format!("a shift has at most {MAX_MOVEMENTS} movements"),
            ));
        }
        let mut noted = json!({ "amount": Money::new(new.amount, shift.currency), "note": new.note });
        if sales.is_some_and(|sales| new.amount > drawer.expected(present.opening_float, &sales)) {
            if checks_drawer {
                // Without the amount, because the cashier counts blind.
                return Err(Problem::conflict(
                    "more-than-in-drawer",
                    "the drawer should have less than that",
                ));
            }
            noted["more_than_in_drawer"] = true.into();
        }
        drawer.entries.push(new.clone());
        let movement = CashMovement::of(&drawer, drawer.entries.len() - 1, shift.currency);
        Ok((Change::default().put(drawer).audit(line.clone().after(noted)), (movement, false)))
    };
    let (movement, is_repeated) = records::change(&app, cinema, decide).await?;
    let response = (StatusCode::CREATED, Json(movement)).into_response();
    Ok(if is_repeated { mark_replayed(response) } else { response })
}

/// The shift's sales and refunds. Waits for those of other regions only if the known ones do not cover the amount.
async fn sales_before(app: &App, shift: &Shift, taken: &Entry) -> Result<totals::Totals, Problem> {
    let until = taken.at.max(shift.opened_at);
    app.projection_queue.caught_up().await;
    let known = totals::moved(app, shift, until).await?.totals;
    let is_covered =
        taken.amount <= Drawer::of(app, shift.id).await?.expected(shift.opening_float.amount, &known);
    // If some are missing, the cashier is asked once too often, and can still confirm.
    if is_covered || catch_up::for_closing(app, shift.cinema_id, &(shift.opened_at..until)).await.is_err() {
        return Ok(known);
    }
    Ok(totals::moved(app, shift, until).await?.totals)
}
