//! The terms of sale of a show: tax, categories of visitors, fees, and food and drink.
//!
//! Journals and the API contain these types: never rename a field. Unknown fields are rejected in journals too, because a
//! program that ignored them would calculate other totals.

use common::{Currency, FieldError, Money, text};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::tax::WHOLE_PPM;

const MAX_CATEGORIES: usize = 20;
const MAX_FEES: usize = 10;
const MAX_ITEMS: usize = 50;
const MAX_CODE_CHARS: usize = 32;
const MAX_LABEL_CHARS: usize = 100;
const MAX_ADDRESS_CHARS: usize = 300;
const MAX_PER_ORDER: u32 = 100;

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
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Seller {
    #[schema(min_length = 1, example = "Lichtburg GmbH")]
    pub name: String,
    #[schema(example = "Main Street 1, Berlin")]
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
}

impl Terms {
    pub fn category(&self, code: &str) -> Option<&CategoryTerms> {
        self.categories.iter().find(|category| category.code == code)
    }

    pub fn item(&self, code: &str) -> Option<&MenuItem> {
        self.items.iter().find(|item| item.code == code)
    }

    /// The form in which a show stores the terms: none if they state nothing.
    pub fn stored(self) -> Option<Box<Self>> {
        (self != Self::default()).then(|| Box::new(self))
    }

    /// The terms with normalized texts, or all invalid fields. Their names begin with `prefix`, such as `terms.`.
    pub fn validated(mut self, currency: Currency, prefix: &str) -> Result<Self, Vec<FieldError>> {
        let mut check = Check { currency, path: prefix.to_owned(), errors: Vec::new() };
        check.rate("ticket_tax_ppm", self.ticket_tax_ppm);
        if let Some(seller) = &mut self.seller {
            check.text("seller.name", &mut seller.name, MAX_LABEL_CHARS);
            check.text("seller.address", &mut seller.address, MAX_ADDRESS_CHARS);
            if let Some(tax_id) = &mut seller.tax_id {
                check.text("seller.tax_id", tax_id, MAX_CODE_CHARS);
            }
        }
        check.list("categories", &mut self.categories, MAX_CATEGORIES, |check, category| {
            if let Some(proof) = &mut category.proof {
                check.text("proof", proof, MAX_LABEL_CHARS);
            }
            if category.max_per_order.is_some_and(|most| !(1..=MAX_PER_ORDER).contains(&most)) {
                check.fail("max_per_order", format!("must be between 1 and {MAX_PER_ORDER}"));
            }
            check.names(&mut category.code, &mut category.label)
        });
        check.list("fees", &mut self.fees, MAX_FEES, |check, fee| {
            check.money("amount", fee.amount);
            check.rate("tax_ppm", fee.tax_ppm);
            if !(1..=3).contains(&fee.channels.len()) {
                check.fail("channels", "must contain 1 to 3 channels".into());
            }
            check.names(&mut fee.code, &mut fee.label)
        });
        check.list("items", &mut self.items, MAX_ITEMS, |check, item| {
            check.money("price", item.price);
            check.rate("tax_ppm", item.tax_ppm);
            check.names(&mut item.code, &mut item.label)
        });
        if check.errors.is_empty() { Ok(self) } else { Err(check.errors) }
    }
}

/// Collects the invalid fields below `path`.
struct Check {
    currency: Currency,
    path: String,
    errors: Vec<FieldError>,
}

impl Check {
    fn fail(&mut self, field: &str, message: String) {
        self.errors.push(FieldError { field: format!("{}{field}", self.path), message });
    }

    fn text(&mut self, field: &str, value: &mut String, most: usize) {
        *value = text::clean(value);
        if !text::is_within(value, most) || text::has_control(value) {
            self.fail(field, format!("must be 1 to {most} characters in one line"));
        }
    }

    /// Returns the normalized code.
    fn names(&mut self, code: &mut String, label: &mut String) -> String {
        self.text("code", code, MAX_CODE_CHARS);
        self.text("label", label, MAX_LABEL_CHARS);
        code.clone()
    }

    fn rate(&mut self, field: &str, ppm: u32) {
        if ppm > WHOLE_PPM {
            self.fail(field, format!("must be at most {WHOLE_PPM}"));
        }
    }

    fn money(&mut self, field: &str, money: Money) {
        let (currency, most) = (self.currency, self.currency.highest_price());
        if money.currency != currency || !(0..=most).contains(&money.amount) {
            self.fail(field, format!("must be 0 to {most} minor units of {currency}"));
        }
    }

    /// `each` checks one entry and returns its code, which must be unique.
    fn list<T>(
        &mut self,
        field: &str,
        list: &mut [T],
        most: usize,
        each: impl Fn(&mut Self, &mut T) -> String,
    ) {
        if list.len() > most {
            return self.fail(field, format!("must have at most {most} entries"));
        }
        let (parent, mut codes) = (self.path.clone(), Vec::new());
        for (at, entry) in list.iter_mut().enumerate() {
            self.path = format!("{parent}{field}[{at}].");
            let code = each(self, entry);
            if codes.contains(&code) {
                self.fail("code", "is listed twice".into());
            }
            codes.push(code);
        }
        self.path = parent;
    }
}
