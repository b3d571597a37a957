//! A shift, and the cash that belongs to it.

use common::{CinemaId, Currency, Money, Problem, ShiftId, UserId};
use jiff::Timestamp;
use serde::Serialize;
use tokio_postgres::Row;
use utoipa::ToSchema;

use crate::app::db_failed;
use crate::reports::money::MoneyMovement;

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
    /// The float, plus the cash that the cashier took, less the cash that the cashier refunded.
    pub expected: Option<Money>,
    pub counted: Option<Money>,
    /// `counted` less `expected`: negative if cash is missing.
    pub difference: Option<Money>,
}

impl Shift {
    pub fn stored(row: &Row) -> Result<Self, Problem> {
        let currency: Currency = row.get::<_, &str>("currency").parse().map_err(db_failed)?;
        let money = |amount: i64| Money::new(amount, currency);
        let (expected, counted): (Option<i64>, Option<i64>) = (row.get("expected"), row.get("counted"));
        Ok(Self {
            id: ShiftId(row.get("id")),
            cinema_id: CinemaId(row.get("cinema_id")),
            cashier: UserId(row.get("cashier")),
            opened_at: row.get("opened_at"),
            opening_float: money(row.get("opening_float")),
            closed_at: row.get("closed_at"),
            closed_by: row.get::<_, Option<uuid::Uuid>>("closed_by").map(UserId),
            expected: expected.map(money),
            counted: counted.map(money),
            difference: counted.zip(expected).map(|(counted, expected)| money(counted - expected)),
        })
    }

    pub fn contains(&self, moved: &MoneyMovement) -> bool {
        moved.cashier == Some(self.cashier)
            && moved.amount.currency == self.opening_float.currency
            && self.opened_at <= moved.at
            && self.closed_at.is_none_or(|closed_at| moved.at < closed_at)
    }

    /// What the drawer should contain after these movements of the cinema, in minor units.
    pub fn balance(&self, movements: &[MoneyMovement]) -> i64 {
        let own = movements.iter().filter(|moved| self.contains(moved));
        self.opening_float.amount + own.map(|moved| moved.amount.amount).sum::<i64>()
    }
}
