//! What a cinema allows at its tills: the highest value of a new gift card, and the time after which an idle till locks.

use common::{Amount, Currency, Money, Problem};
use domain::gift_orders::Amounts;
use serde::{Deserialize, Serialize};

use crate::catalogue::cinemas::model::Cinema;
use crate::runtime::app::App;
use crate::runtime::outage::db_failed;
use crate::runtime::records::{Record, Tables};
use crate::runtime::sql;

/// The platform version that introduced the record.
pub const VERSION: u32 = 4;
const USUAL_LOCK_MIN: u16 = 5;
const MAX_LOCK_MIN: u16 = 240;

#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct TillLimits {
    pub max_gift_card: Money,
    /// 0: never.
    pub lock_after_min: u16,
}

impl TillLimits {
    /// An amount in the cinema's former currency does not count.
    pub fn in_force(stored: Option<Self>, currency: Currency, version: u32) -> Self {
        let highest = currency.highest_price();
        // Both are 1,000 euros, and each knows currencies that the other does not.
        let usual = (4 * Amounts::of(currency).max).max(highest / 1_000).min(highest);
        // During an upgrade, a cinema could not raise the limit.
        let default = Money::new(if version >= VERSION { usual } else { highest }, currency);
        let own = stored.map(|limits| limits.max_gift_card).filter(|most| most.currency == currency);
        let lock_after_min = stored.map_or(USUAL_LOCK_MIN, |limits| limits.lock_after_min);
        Self { max_gift_card: own.unwrap_or(default), lock_after_min }
    }

    pub fn changed(
        mut self,
        max_gift_card: Option<Amount>,
        lock_after_min: Option<u16>,
    ) -> Result<Self, Problem> {
        if let Some(amount) = max_gift_card {
            let currency = self.max_gift_card.currency;
            let (least, most) = (Amounts::of(currency).min, currency.highest_price());
            let valid = amount.minor(currency).filter(|amount| (least..=most).contains(amount));
            self.max_gift_card.amount = valid.ok_or_else(|| {
                Problem::invalid(
                    "max_gift_card",
                    format!("must be {least} to {most} minor units of {currency}"),
                )
            })?;
        }
        self.lock_after_min = lock_after_min.unwrap_or(self.lock_after_min);
        if self.lock_after_min > MAX_LOCK_MIN {
            return Err(Problem::invalid("lock_after_min", format!("must be between 0 and {MAX_LOCK_MIN}")));
        }
        Ok(self)
    }
}

/// The highest value of a new gift card in a cinema.
#[derive(Clone, Copy)]
pub struct GiftCardLimit(pub Money);

impl GiftCardLimit {
    pub async fn of(app: &App, cinema: &Cinema) -> Result<Self, Problem> {
        let select = "SELECT limits FROM till_limits WHERE cinema_id = $1";
        let row = app.query_opt(select, &[&cinema.id.0]).await?;
        let stored = row.map_or(Ok(None), |row| sql::json_or_default(&row, "limits")).map_err(db_failed)?;
        Ok(Self(TillLimits::in_force(stored, cinema.currency, app.view.version()).max_gift_card))
    }

    pub fn check(self, field: &str, amount: i64) -> Result<(), Problem> {
        let Money { amount: most, currency } = self.0;
        if amount <= most {
            return Ok(());
        }
        let message = format!("must not exceed the cinema's limit of {most} minor units of {currency}");
        Err(Problem::invalid(field, message).with("max_gift_card", self.0))
    }
}

impl Record for TillLimits {
    const KIND: &'static str = "till_limits";
    const TABLE: &'static str = "till_limits";

    async fn write(&self, tables: &Tables<'_>) -> anyhow::Result<()> {
        let upsert = "INSERT INTO till_limits (cinema_id, limits) VALUES ($1, $2)
                      ON CONFLICT (cinema_id) DO UPDATE SET limits = excluded.limits";
        tables.execute(upsert, &[&tables.owner.cinema()?.0, &serde_json::to_value(self)?]).await
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_default_for_gift_cards_follows_the_currency_and_waits_for_the_upgrade() {
        let stored =
            serde_json::json!({"max_gift_card": {"amount": 5_000, "currency": "GBP"}, "lock_after_min": 0});
        let stored = serde_json::from_value(stored).unwrap();
        for (currency, version, most) in
            [("GBP", 4, 5_000), ("EUR", 4, 100_000), ("SEK", 4, 1_000_000), ("EUR", 3, 100_000_000)]
        {
            let limits = TillLimits::in_force(stored, currency.parse().unwrap(), version);
            assert_eq!((limits.max_gift_card.amount, limits.lock_after_min), (most, 0), "{currency}");
        }
    }
}
