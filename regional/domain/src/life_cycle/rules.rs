//! The rules that a cinema chooses for one show.
//!
//! Invariant: a rule that is added later defaults to the behaviour without it, and is not written while it has that
//! value. So old journals keep their meaning, and the previous release can read a show that does not use the rule.

use jiff::SignedDuration;
use serde::{Deserialize, Serialize};
use types::Money;

use crate::pricing::tax;
use crate::versions::{MONEY, PROGRAMME, version_if};
use crate::{Reservation, Show};

/// Code that builds it ends with `..Rules::default()`, so that a new rule needs no change there.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Rules {
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub max_seats_per_customer: Option<u32>,
    #[serde(default)]
    pub single_gap_rule: bool,
    /// Whether visitors may leave and enter again with the same ticket.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub re_entry: bool,
    /// Whether the seats are anonymous, and visitors sit where they like.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub free_seating: bool,
    /// For orders whose terms state none. [`Show::refund_tiers`] chooses.
    pub refund_tiers: Vec<RefundTier>,
    pub hold_secs: u32,
}

impl Default for Rules {
    fn default() -> Self {
        Self {
            max_seats_per_customer: None,
            single_gap_rule: false,
            re_entry: false,
            free_seating: false,
            // The whole price until two hours before the start.
            refund_tiers: vec![RefundTier {
                until_secs_before_start: 2 * 3600,
                percent: 100,
                fee_per_ticket: None,
            }],
            hold_secs: 600,
        }
    }
}

impl Rules {
    /// The lowest platform version that knows the rules in use.
    pub(crate) fn version(&self) -> u32 {
        // Without `..`, so that a new rule does not compile until it states its version, with `version_if`.
        let Self {
            max_seats_per_customer: _,
            single_gap_rule: _,
            re_entry: _,
            free_seating,
            refund_tiers,
            hold_secs: _,
        } = self;
        version_if(refund_tiers.iter().any(|tier| tier.fee_per_ticket.is_some()), MONEY)
            .max(version_if(*free_seating, PROGRAMME))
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

impl Show {
    /// The tiers under which a reservation was made. The first that fits applies.
    pub fn refund_tiers<'a>(&'a self, reservation: &'a Reservation) -> &'a [RefundTier] {
        let stated = reservation.terms().and_then(|terms| terms.refund_tiers.as_deref());
        stated.unwrap_or(&self.plan.facts.rules.refund_tiers)
    }
}
