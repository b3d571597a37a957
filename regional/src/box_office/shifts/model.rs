//! A shift, and the cash that belongs to it.

use common::{CinemaId, Money, Problem, ShiftId, UserId};
use jiff::Timestamp;
use serde::Serialize;
use tokio_postgres::Row;
use utoipa::ToSchema;

use super::records::ShiftRecord;
use crate::back_office::reports::movements::MoneyMovement;

/// A period in which one cashier is responsible for a drawer. The fields from `closed_at` on are null while it is open.
#[derive(Serialize, ToSchema)]
pub struct Shift {
    pub id: ShiftId,
    pub cinema_id: CinemaId,
    pub cashier: UserId,
    pub opened_at: Timestamp,
    /// The cash in the drawer at the beginning.
    pub opening_float: Money,
    pub closed_at: Option<Timestamp>,
    pub closed_by: Option<UserId>,
    /// The float, plus the cash that the cashier took or put in, less the cash that was refunded or taken out.
    pub expected: Option<Money>,
    /// What rounding to the smallest coin has added to the cash. It is part of `expected`.
    pub rounding: Option<Money>,
    pub counted: Option<Money>,
    /// `counted` less `expected`: negative if cash is missing.
    pub difference: Option<Money>,
}

impl Shift {
    pub(super) fn of(cinema_id: CinemaId, record: ShiftRecord) -> Self {
        let ShiftRecord { id, cashier, currency, opening_float, opened_at, closing } = record;
        let money = |amount: i64| Money::new(amount, currency);
        Self {
            id,
            cinema_id,
            cashier,
            opened_at,
            opening_float: money(opening_float),
            closed_at: closing.map(|closing| closing.at),
            closed_by: closing.map(|closing| closing.by),
            expected: closing.map(|closing| money(closing.expected)),
            rounding: closing.map(|closing| money(closing.rounding)),
            counted: closing.map(|closing| money(closing.counted)),
            difference: closing.map(|closing| money(closing.counted - closing.expected)),
        }
    }

    pub fn stored(row: &Row) -> Result<Self, Problem> {
        Ok(Self::of(CinemaId(row.get("cinema_id")), ShiftRecord::stored(row)?))
    }

    pub fn contains(&self, moved: &MoneyMovement) -> bool {
        moved.cashier == Some(self.cashier)
            && moved.amount.currency == self.opening_float.currency
            && self.is_open_at(moved.at)
    }

    pub fn is_open_at(&self, at: Timestamp) -> bool {
        self.opened_at <= at && self.closed_at.is_none_or(|closed_at| at < closed_at)
    }
}
