//! The limits of the terms of sale, and the normal form of their texts.

use types::{Currency, FieldError, Money, text};

use super::tax::{MAX_TAXES, WHOLE_PPM};
use crate::{RefundTier, SalesChannel, Tax, TaxRate, Terms};

const MAX_CATEGORIES: usize = 20;
const MAX_FEES: usize = 10;
const MAX_ITEMS: usize = 50;
const MAX_CODE_CHARS: usize = 32;
const MAX_LABEL_CHARS: usize = 100;
const MAX_ADDRESS_CHARS: usize = 300;
const MAX_PER_ORDER: u32 = 100;
const MAX_TIERS: usize = 10;
const EARLIEST_RELEASE_MIN: u16 = 1_440;
const LONGEST_DEADLINE_SECS: i64 = 365 * 24 * 3600;
/// 1,000 units of a currency with two decimals.
const LARGEST_CASH_STEP: u32 = 100_000;

impl TaxRate {
    /// The rate with normalized texts, or all invalid fields. Their names begin with `prefix`.
    pub fn validated(mut self, prefix: &str) -> Result<Self, Vec<FieldError>> {
        let mut check = Check { path: prefix.to_owned(), errors: Vec::new() };
        check.taxes("", self.tax_ppm, &mut self.taxes);
        if check.errors.is_empty() { Ok(self) } else { Err(check.errors) }
    }
}

impl Terms {
    /// The terms with normalized texts, or all invalid fields. Their names begin with `prefix`, such as `terms.`.
    pub fn validated(mut self, currency: Currency, prefix: &str) -> Result<Self, Vec<FieldError>> {
        let mut check = Check { path: prefix.to_owned(), errors: Vec::new() };
        check.taxes("ticket_", self.ticket_tax_ppm, &mut self.ticket_taxes);
        if let Some(seller) = &mut self.seller {
            check.text("seller.name", &mut seller.name, MAX_LABEL_CHARS);
            check.text("seller.address", &mut seller.address, MAX_ADDRESS_CHARS);
            if let Some(tax_id) = &mut seller.tax_id {
                check.text("seller.tax_id", tax_id, MAX_CODE_CHARS);
            }
        }
        check.list("categories", &mut self.categories, MAX_CATEGORIES, "code", |check, category| {
            if let Some(proof) = &mut category.proof {
                check.text("proof", proof, MAX_LABEL_CHARS);
            }
            if category.max_per_order.is_some_and(|most| !(1..=MAX_PER_ORDER).contains(&most)) {
                check.fail("max_per_order", format!("must be between 1 and {MAX_PER_ORDER}"));
            }
            check.channels(&category.channels, 0);
            check.names(&mut category.code, &mut category.label)
        });
        check.list("fees", &mut self.fees, MAX_FEES, "code", |check, fee| {
            check.money("amount", fee.amount, currency);
            check.taxes("", fee.tax_ppm, &mut fee.taxes);
            check.channels(&fee.channels, 1);
            check.names(&mut fee.code, &mut fee.label)
        });
        check.list("items", &mut self.items, MAX_ITEMS, "code", |check, item| {
            check.money("price", item.price, currency);
            check.taxes("", item.tax_ppm, &mut item.taxes);
            check.names(&mut item.code, &mut item.label)
        });
        check.tiers(self.refund_tiers.as_deref().unwrap_or_default(), currency);
        if self.cash_rounding.is_some_and(|step| !(1..=LARGEST_CASH_STEP).contains(&step)) {
            check
                .fail("cash_rounding", format!("must be 1 to {LARGEST_CASH_STEP} minor units of {currency}"));
        }
        self.cash_rounding = self.cash_rounding.filter(|step| *step > 1);
        if self.pay_at_counter.is_some_and(|counter| counter.release_min > EARLIEST_RELEASE_MIN) {
            check.fail("pay_at_counter.release_min", format!("must be between 0 and {EARLIEST_RELEASE_MIN}"));
        }
        if self.pay_at_counter.is_some_and(|counter| counter.quota_percent > 100) {
            check.fail("pay_at_counter.quota_percent", "must be between 0 and 100".into());
        }
        if check.errors.is_empty() { Ok(self) } else { Err(check.errors) }
    }
}

/// Collects the invalid fields below `path`.
struct Check {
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

    /// The fields `tax_ppm` and `taxes`, whose names begin with `of`.
    fn taxes(&mut self, of: &str, ppm: u32, taxes: &mut [Tax]) {
        let (known, field) = (self.errors.len(), format!("{of}taxes"));
        self.rate(&format!("{of}tax_ppm"), ppm);
        self.list(&field, taxes, MAX_TAXES, "label", |check, tax| {
            check.text("label", &mut tax.label, MAX_CODE_CHARS);
            check.rate("tax_ppm", tax.tax_ppm);
            tax.label.clone()
        });
        if taxes.is_empty() || self.errors.len() > known {
            return;
        }
        let sum: u32 = taxes.iter().map(|tax| tax.tax_ppm).sum();
        if sum > WHOLE_PPM {
            self.fail(&field, "must add up to at most 100%".into());
        } else if sum != ppm {
            self.fail(&format!("{of}tax_ppm"), format!("must be {sum}, the sum of `{field}`"));
        }
    }

    fn channels(&mut self, channels: &[SalesChannel], least: usize) {
        if !(least..=3).contains(&channels.len()) {
            self.fail("channels", format!("must contain {least} to 3 channels"));
        }
    }

    fn tiers(&mut self, tiers: &[RefundTier], currency: Currency) {
        if tiers.len() > MAX_TIERS {
            return self.fail("refund_tiers", format!("must have at most {MAX_TIERS} entries"));
        }
        for (at, tier) in tiers.iter().enumerate() {
            let (secs, field) = (tier.until_secs_before_start, |name| format!("refund_tiers[{at}].{name}"));
            if !(0..=LONGEST_DEADLINE_SECS).contains(&secs) {
                self.fail(&field("until_secs_before_start"), "must be 0 to 365 days before the start".into());
            } else if tiers[..at].last().is_some_and(|before| before.until_secs_before_start <= secs) {
                // The first tier that fits applies, so this one never would.
                let message = "must be nearer to the start than the deadline before it";
                self.fail(&field("until_secs_before_start"), message.into());
            }
            if tier.percent > 100 {
                self.fail(&field("percent"), "must be at most 100".into());
            }
            if let Some(fee) = tier.fee_per_ticket {
                self.money(&field("fee_per_ticket"), fee, currency);
            }
        }
    }

    fn money(&mut self, field: &str, money: Money, currency: Currency) {
        let most = currency.highest_price();
        if money.currency != currency || !(0..=most).contains(&money.amount) {
            self.fail(field, format!("must be 0 to {most} minor units of {currency}"));
        }
    }

    /// `each` checks one entry and returns its field `key`, which must be unique.
    fn list<T>(
        &mut self,
        field: &str,
        list: &mut [T],
        most: usize,
        key: &str,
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
                self.fail(key, "is listed twice".into());
            }
            codes.push(code);
        }
        self.path = parent;
    }
}
