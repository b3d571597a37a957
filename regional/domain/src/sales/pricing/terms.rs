//! The terms of sale of a show: tax, categories of visitors, fees, food and drink, cancellations and cash.
//!
//! Journals and the API contain these types: never rename a field. Unknown fields are rejected in journals too, because a
//! program that ignored them would calculate other totals.

use jiff::SignedDuration;
use serde::{Deserialize, Serialize};
use types::Money;
use utoipa::ToSchema;

use super::tax;
use crate::journal::snapshot::packed;
use crate::versions::{MONEY, ORDERS, PAY_AT_COUNTER};
use crate::{Rate, Tax, TaxRate};

/// What an order costs beyond the prices of its seats. A reservation keeps the terms under which it was made.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Terms {
    /// The company on receipts. The default is the cinema.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seller: Option<Seller>,
    /// Whether tax is added to prices and fees. By default they include it.
    #[serde(default)]
    pub prices_exclude_tax: bool,
    /// The tax rate of tickets in parts per million: 70000 is 7%.
    #[serde(default)]
    #[schema(maximum = 1000000, example = 70000)]
    pub ticket_tax_ppm: u32,
    /// The taxes that make up `ticket_tax_ppm`, if there are several or it has a name. The rate must be their sum.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 4)]
    pub ticket_taxes: Vec<Tax>,
    /// Whether the rate of tickets was set for one show, and so does not follow the card. Ignored in a card.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub own_ticket_tax: bool,
    #[serde(default)]
    #[schema(max_items = 20)]
    pub categories: Vec<CategoryTerms>,
    #[serde(default)]
    #[schema(max_items = 10)]
    pub fees: Vec<Fee>,
    /// Food and drink.
    #[serde(default)]
    #[schema(max_items = 50)]
    pub items: Vec<MenuItem>,
    /// What customers get back if they cancel, earliest deadline first. After the last one they cannot cancel, and with
    /// an empty list never. The default is the whole price until two hours before the start.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_items = 10)]
    pub refund_tiers: Option<Vec<RefundTier>>,
    /// Cash is rounded to a multiple of this many minor units: 5 for Swiss francs. The default is no rounding.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 100000, example = 5)]
    pub cash_rounding: Option<u32>,
    /// By default only staff take such reservations, for half of the seats and until 30 minutes before the start.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pay_at_counter: Option<PayAtCounter>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Seller {
    #[schema(min_length = 1, max_length = 100, example = "Lichtburg GmbH")]
    pub name: String,
    #[schema(max_length = 300, example = "Main Street 1, Berlin")]
    pub address: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 32, example = "DE123456789")]
    pub tax_id: Option<String>,
}

/// The conditions of a category of the price list. A category without an entry has none.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CategoryTerms {
    #[schema(min_length = 1, max_length = 32, example = "student")]
    pub code: String,
    #[schema(min_length = 1, max_length = 100, example = "Student")]
    pub label: String,
    /// What the visitor must show at the door.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 100, example = "Student card")]
    pub proof: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 100)]
    pub max_per_order: Option<u32>,
    /// Where the category is sold. Empty means everywhere.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 3)]
    pub channels: Vec<SalesChannel>,
}

/// Free tickets have no fee, and neither has an order of only free tickets.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Fee {
    #[schema(min_length = 1, max_length = 32, example = "booking")]
    pub code: String,
    #[schema(min_length = 1, max_length = 100, example = "Booking fee")]
    pub label: String,
    pub amount: Money,
    pub per: FeeBasis,
    #[schema(min_items = 1, max_items = 3)]
    pub channels: Vec<SalesChannel>,
    /// Whether customers who cancel get the fee back. If the cinema cancels, they always do.
    pub refundable: bool,
    /// In parts per million.
    #[schema(maximum = 1000000, example = 190000)]
    pub tax_ppm: u32,
    /// The taxes that make up `tax_ppm`, if there are several or it has a name. The rate must be their sum.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 4)]
    pub taxes: Vec<Tax>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum FeeBasis {
    Ticket,
    Order,
}

/// Who made a reservation: the customer (`online`), staff for a guest (`counter`), or a partner for a guest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum SalesChannel {
    Online,
    Counter,
    Partner,
}

/// Food or drink that can be ordered with tickets.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct MenuItem {
    #[schema(min_length = 1, max_length = 32, example = "popcorn")]
    pub code: String,
    #[schema(min_length = 1, max_length = 100, example = "Popcorn")]
    pub label: String,
    pub price: Money,
    /// In parts per million.
    #[schema(maximum = 1000000, example = 70000)]
    pub tax_ppm: u32,
    /// The taxes that make up `tax_ppm`, if there are several or it has a name. The rate must be their sum.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 4)]
    pub taxes: Vec<Tax>,
}

impl Terms {
    pub fn category(&self, code: &str) -> Option<&CategoryTerms> {
        self.categories.iter().find(|category| category.code == code)
    }

    pub fn item(&self, code: &str) -> Option<&MenuItem> {
        self.items.iter().find(|item| item.code == code)
    }

    pub fn ticket_rate(&self) -> Rate<'_> {
        Rate::new(self.ticket_tax_ppm, &self.ticket_taxes, self.prices_exclude_tax)
    }

    pub fn fee_rate<'a>(&self, fee: &'a Fee) -> Rate<'a> {
        Rate::new(fee.tax_ppm, &fee.taxes, self.prices_exclude_tax)
    }

    pub fn item_rate<'a>(&self, item: &'a MenuItem) -> Rate<'a> {
        Rate::new(item.tax_ppm, &item.taxes, self.prices_exclude_tax)
    }

    /// The rate of tickets, if it was set for the show.
    pub fn own_ticket_rate(&self) -> Option<TaxRate> {
        self.own_ticket_tax
            .then(|| TaxRate { tax_ppm: self.ticket_tax_ppm, taxes: self.ticket_taxes.clone() })
    }

    /// These terms for a show with or without a rate of its own.
    #[must_use]
    pub fn with_own_ticket_rate(mut self, rate: Option<TaxRate>) -> Self {
        self.own_ticket_tax = rate.is_some();
        if let Some(rate) = rate {
            (self.ticket_tax_ppm, self.ticket_taxes) = (rate.tax_ppm, rate.taxes);
        }
        self
    }

    /// The lowest platform version that knows the fields in use.
    pub fn version(&self) -> u32 {
        if self.pay_at_counter.is_some() {
            return PAY_AT_COUNTER;
        }
        let is_newer = !self.ticket_taxes.is_empty()
            || self.own_ticket_tax
            || self.refund_tiers.is_some()
            || self.cash_rounding.is_some()
            || self.categories.iter().any(|category| !category.channels.is_empty())
            || self.fees.iter().any(|fee| !fee.taxes.is_empty())
            || self.items.iter().any(|item| !item.taxes.is_empty());
        if is_newer { MONEY } else { ORDERS }
    }

    /// The form in which a show stores the terms: none if they state nothing.
    pub fn stored(self) -> Option<Box<Self>> {
        (self != Self::default()).then(|| Box::new(self))
    }
}

/// The conditions for reserving now and paying at the counter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PayAtCounter {
    /// Whether customers with a confirmed email address can choose it. Staff always can, and so can the customers of
    /// a cinema that takes no payments online.
    pub online: bool,
    /// Unpaid seats return to sale this many minutes before the start.
    #[schema(maximum = 1440, example = 30)]
    pub release_min: u16,
    /// The share of a show's seats that can wait for such a payment, unless the show has a `counter_quota`.
    #[schema(maximum = 100, example = 50)]
    pub quota_percent: u8,
}

impl Default for PayAtCounter {
    fn default() -> Self {
        Self { online: false, release_min: 30, quota_percent: 50 }
    }
}

/// What a customer gets back for tickets that are canceled by a deadline.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RefundTier {
    #[schema(minimum = 0, maximum = 31536000, example = 7200)]
    pub until_secs_before_start: i64,
    /// The share of the tickets' price that is refunded.
    #[schema(maximum = 100, example = 100)]
    pub percent: u8,
    /// Taken off that share, including tax. Never more than the ticket's price.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fee_per_ticket: Option<Money>,
}

impl RefundTier {
    pub fn fits(&self, left: SignedDuration) -> bool {
        left.as_secs() >= self.until_secs_before_start
    }

    /// What the cinema keeps of canceled tickets that have these prices and are worth `gross` together. Rounding favours
    /// the customer.
    pub fn kept(&self, gross: i64, prices: impl IntoIterator<Item = i64>) -> i64 {
        let share = gross.saturating_mul(i64::from(100 - self.percent.min(100))) / 100;
        let fee = self.fee_per_ticket.map_or(0, |fee| fee.amount);
        share.saturating_add(tax::sum(prices.into_iter().map(|price| price.min(fee)))).min(gross)
    }
}

packed!(enum SalesChannel);
