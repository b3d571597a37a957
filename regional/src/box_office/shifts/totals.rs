//! Sums the money that a cashier moved during a shift, in cash and on the card terminal.

use common::{JournalId, Problem};
use domain::Goods;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use tokio_postgres::Row;
use tokio_postgres::types::ToSql;

use super::model::Shift;
use crate::legacy::days::implied_goods;
use crate::runtime::app::App;
use crate::runtime::outage::db_failed;

/// What a cashier ($2) moved in one currency ($3) from $4 until $5. A cancellation can refund by both methods, and counts once.
const MOVED: &str = "
WITH own AS (
    SELECT *, kind = 'payment' OR (kind = 'gift_card_sale' AND amount > 0) AS is_sale FROM movements
     WHERE cinema_id = $1 AND cashier = $2 AND currency = $3 AND at >= $4 AND at < $5)
SELECT show_id, method = 'cash' AS is_cash, kind, is_sale, sum(amount)::bigint AS amount,
       coalesce(sum(rounding), 0)::bigint AS rounding,
       (SELECT count(DISTINCT (show_id, reference, at)) FROM own
         WHERE kind IN ('refund', 'gift_card_sale') AND NOT is_sale) AS cancellations
  FROM own GROUP BY 1, 2, 3, 4";

/// In minor units. What left the drawer is positive too. It is part of a stored record.
#[derive(Clone, Copy, Default, Serialize, Deserialize)]
pub(super) struct Totals {
    pub cash_sales: i64,
    pub cash_refunds: i64,
    pub owed_cash_handed_out: i64,
    pub terminal_sales: i64,
    pub terminal_refunds: i64,
    pub sales_without_tickets: i64,
    pub gift_card_sales: i64,
    pub cancellations: i64,
}

#[derive(Clone, Copy, Default)]
pub(super) struct Moved {
    pub totals: Totals,
    pub rounding: i64,
}

impl Totals {
    /// What sales and refunds have added to the drawer.
    pub fn cash(&self) -> i64 {
        self.cash_sales - self.cash_refunds - self.owed_cash_handed_out
    }

    pub fn terminal(&self) -> i64 {
        self.terminal_sales - self.terminal_refunds
    }

    fn add(&mut self, row: &Row) {
        let (kind, amount): (&str, i64) = (row.get("kind"), row.get("amount"));
        match (row.get("is_cash"), row.get("is_sale")) {
            (true, true) => self.cash_sales += amount,
            (true, false) if kind == "manual_refund" => self.owed_cash_handed_out -= amount,
            (true, false) => self.cash_refunds -= amount,
            (false, true) => self.terminal_sales += amount,
            (false, false) => self.terminal_refunds -= amount,
        }
        if kind == "gift_card_sale" {
            self.gift_card_sales += amount;
        } else if implied_goods(JournalId(row.get("show_id")), None) != Goods::Tickets {
            self.sales_without_tickets += amount;
        }
        self.cancellations = row.get("cancellations");
    }
}

/// The money of the shift until this time. The caller waits for the movements.
pub(super) async fn moved(app: &App, shift: &Shift, until: Timestamp) -> Result<Moved, Problem> {
    let (client, currency) = (app.db().await?, shift.opening_float.currency);
    let parameters: [&(dyn ToSql + Sync); 5] =
        [&shift.cinema_id.0, &shift.cashier.0, &currency.as_str(), &shift.opened_at, &until];
    let mut moved = Moved::default();
    for row in client.query(MOVED, &parameters).await.map_err(db_failed)? {
        moved.totals.add(&row);
        moved.rounding += row.get::<_, i64>("rounding");
    }
    Ok(moved)
}
