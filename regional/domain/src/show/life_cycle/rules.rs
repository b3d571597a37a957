//! The rules that a cinema chooses for one show.
//!
//! Invariant: a rule that is added later defaults to the behaviour without it, and is not written while it has that
//! value. So old journals keep their meaning, and the previous release can read a show that does not use the rule.

use serde::{Deserialize, Serialize};

use crate::versions::{MONEY, PROGRAMME, version_if};
use crate::{RefundTier, Reservation, Show};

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

impl Show {
    /// The tiers under which a reservation was made. The first that fits applies.
    pub fn refund_tiers<'a>(&'a self, reservation: &'a Reservation) -> &'a [RefundTier] {
        let stated = reservation.terms().and_then(|terms| terms.refund_tiers.as_deref());
        stated.unwrap_or(&self.plan.facts.rules.refund_tiers)
    }
}
