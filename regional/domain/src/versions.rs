//! The platform versions that events need ([`crate::EventFacts`]). Until an upgrade is finished, a leader writes only
//! events that the previous release reads with the same meaning. A new field counts as much as a new kind of event: the
//! previous release would ignore it, and compute another state.

use crate::{Decision, Refusal};

/// The version that introduced terms of sale, price cards, exchanges, gift cards and vouchers.
pub const ORDERS: u32 = 2;
/// The version that introduced refunds by line, owed cash, vouchers that follow their order, and more terms of sale.
pub const MONEY: u32 = 3;
/// The version that introduced payments with the gift cards of other cinemas.
pub const COMPANY_CARDS: u32 = 3;
/// The version that introduced journals of records.
pub const RECORDS: u32 = 3;
/// The version that introduced gift cards and tickets of other systems.
pub const IMPORTS: u32 = 3;
/// The version that introduced the details of a show, its age rating, and changes of its film.
pub const PROGRAMME: u32 = 3;

/// The version that introduced baskets, journals of business days, and payments on a separate terminal.
pub const BASKETS: u32 = 3;
/// The version that introduced reservations that are paid at the counter.
pub const PAY_AT_COUNTER: u32 = 3;
/// The version that introduced delays of shows.
pub const DELAYS: u32 = 3;
/// The version that introduced waiting lists.
pub const WAITING: u32 = 3;
/// The version whose leaders compare a file's void tickets with the imported ones.
pub const VOID_IMPORTS: u32 = 4;
/// The version that introduced limits for all accounts of a person.
pub const PERSONS: u32 = 4;
/// The version that introduced new codes after a corrected address.
pub const REISSUES: u32 = 4;
/// The version that introduced what follows a cinema's move to another company: copies of films, and paused schedules.
pub const MOVES: u32 = 4;

/// `version` if a field that it introduced is used, and otherwise the first version.
pub(crate) fn version_if(is_used: bool, version: u32) -> u32 {
    if is_used { version } else { 1 }
}

impl Decision {
    /// This decision, or a refusal if it has an event that `version` does not allow.
    #[must_use]
    pub fn within_version(self, version: u32) -> Self {
        match &self {
            Self::Do(events) if events.iter().any(|event| event.facts().version > version) => {
                Self::Refuse(Refusal::UpgradeNotFinished)
            }
            _ => self,
        }
    }
}
