//! The record of a shift's drawer: the cash that was put in and taken out, and the totals of the closing. It stands apart from
//! the shift's own record, whose table release 2 reads too.

use common::{Problem, ShiftId, UserId};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use tokio_postgres::types::Json;
use utoipa::ToSchema;

use super::totals::Totals;
use crate::runtime::app::App;
use crate::runtime::outage::db_failed;
use crate::runtime::records::{Owner, Record, Tables};

/// `put_in`: change from the safe, for instance. `taken_out`: to the safe, or for an expense.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(super) enum CashMovementKind {
    PutIn,
    TakenOut,
}

#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Entry {
    /// A digest of the caller and the idempotency key.
    pub key: String,
    pub at: Timestamp,
    pub by: UserId,
    pub kind: CashMovementKind,
    pub amount: i64,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
}

#[derive(Serialize, Deserialize)]
pub(super) struct Drawer {
    pub shift: ShiftId,
    /// Only ever appended to.
    pub entries: Vec<Entry>,
    /// Stored with the closing, from platform version 3 on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub totals: Option<Totals>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub terminal_counted: Option<i64>,
}

impl Drawer {
    /// As the local table has it.
    pub async fn of(app: &App, shift: ShiftId) -> Result<Self, Problem> {
        let select = "SELECT drawer FROM drawers WHERE shift_id = $1";
        match app.query_opt(select, &[&shift.0]).await? {
            Some(row) => Ok(row.try_get::<_, Json<Self>>(0).map_err(db_failed)?.0),
            None => Ok(Self { shift, entries: Vec::new(), totals: None, terminal_counted: None }),
        }
    }

    pub fn sum(&self, kind: CashMovementKind) -> i64 {
        self.entries.iter().filter(|entry| entry.kind == kind).map(|entry| entry.amount).sum()
    }

    /// The cash that should be there.
    pub fn expected(&self, opening_float: i64, totals: &Totals) -> i64 {
        opening_float + totals.cash() + self.sum(CashMovementKind::PutIn)
            - self.sum(CashMovementKind::TakenOut)
    }
}

impl Record for Drawer {
    const KIND: &'static str = "drawer";
    const TABLE: &'static str = "drawers";

    fn key(&self, _: &Owner) -> String {
        self.shift.to_string()
    }

    async fn write(&self, tables: &Tables<'_>) -> anyhow::Result<()> {
        let upsert = "INSERT INTO drawers (shift_id, cinema_id, drawer) VALUES ($1, $2, $3)
                      ON CONFLICT (shift_id) DO UPDATE SET drawer = excluded.drawer";
        tables
            .execute(upsert, &[&self.shift.0, &tables.owner.cinema()?.0, &serde_json::to_value(self)?])
            .await
    }
}
