//! The records of a cinema's journal that state its shifts, and their table.

use common::{Currency, Problem, ShiftId, UserId};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use tokio_postgres::Row;
use tokio_postgres::types::ToSql;

use crate::runtime::app::App;
use crate::runtime::outage::db_failed;
use crate::runtime::records::{Owner, Record, Tables};

/// Amounts are in minor units, and times in whole microseconds, as the table has them.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub(super) struct ShiftRecord {
    pub id: ShiftId,
    pub cashier: UserId,
    pub currency: Currency,
    pub opening_float: i64,
    pub opened_at: Timestamp,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub closing: Option<Closing>,
}

#[derive(Clone, Copy, Serialize, Deserialize)]
pub(super) struct Closing {
    pub at: Timestamp,
    pub by: UserId,
    pub expected: i64,
    pub counted: i64,
    pub rounding: i64,
}

impl ShiftRecord {
    pub fn stored(row: &Row) -> Result<Self, Problem> {
        let closing = |at| Closing {
            at,
            by: UserId(row.get("closed_by")),
            expected: row.get("expected"),
            counted: row.get("counted"),
            rounding: row.get("rounding"),
        };
        Ok(Self {
            id: ShiftId(row.get("id")),
            cashier: UserId(row.get("cashier")),
            currency: row.get::<_, &str>("currency").parse().map_err(db_failed)?,
            opening_float: row.get("opening_float"),
            opened_at: row.get("opened_at"),
            closing: row.get::<_, Option<Timestamp>>("closed_at").map(closing),
        })
    }
}

/// The condition keeps a closing that a process of release 2 has written meanwhile.
const WRITE_SHIFT: &str = "
INSERT INTO shifts (id, cinema_id, cashier, currency, opening_float, opened_at, closed_at, closed_by, expected, counted,
                    rounding)
VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11)
    ON CONFLICT (id) DO UPDATE SET opening_float = $5, closed_at = $7, closed_by = $8, expected = $9, counted = $10,
                                   rounding = $11
 WHERE shifts.closed_at IS NULL";

impl Record for ShiftRecord {
    const KIND: &'static str = "shift";
    const TABLE: &'static str = "shifts";

    fn key(&self, _: &Owner) -> String {
        self.id.to_string()
    }

    async fn write(&self, tables: &Tables<'_>) -> anyhow::Result<()> {
        let (cinema, closing) = (tables.owner.cinema()?, self.closing);
        let parameters: [&(dyn ToSql + Sync); 11] = [
            &self.id.0,
            &cinema.0,
            &self.cashier.0,
            &self.currency.as_str(),
            &self.opening_float,
            &self.opened_at,
            &closing.map(|closing| closing.at),
            &closing.map(|closing| closing.by.0),
            &closing.map(|closing| closing.expected),
            &closing.map(|closing| closing.counted),
            &closing.map_or(0, |closing| closing.rounding),
        ];
        tables.execute(WRITE_SHIFT, &parameters).await
    }

    async fn existing(app: &App, owner: &Owner) -> anyhow::Result<Vec<Self>> {
        let (client, cinema) = (app.pool.get().await?, owner.cinema()?);
        let select = "SELECT * FROM shifts WHERE cinema_id = $1 ORDER BY closed_at NULLS LAST, id";
        let rows = client.query(select, &[&cinema.0]).await?;
        let shifts: Result<_, Problem> = rows.iter().map(Self::stored).collect();
        shifts.map_err(|problem| anyhow::anyhow!("{problem:?}"))
    }
}
