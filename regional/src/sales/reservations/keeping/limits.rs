//! The limits on unpaid seats across a cinema's shows. Pure.

use std::collections::BTreeSet;

use common::{ShowId, UserId};

const SHOWS_OF_PERSON: usize = 5;
/// Only other shows count, so a rush from a mobile network on one show meets only that show's limits.
const OPEN_AT_NETWORK: usize = 40;
/// Addresses that nobody confirms cost nothing, so a network gets as much as two persons.
const OPEN_AT_NETWORK_UNCONFIRMED: usize = 2 * SHOWS_OF_PERSON;

/// What a person and their network have in a cinema.
#[derive(Default)]
pub struct Known {
    pub is_confirmed: bool,
    /// The person's.
    pub accounts: BTreeSet<UserId>,
    /// Who has asked for which show from this network, open or not.
    pub from_network: BTreeSet<(ShowId, UserId)>,
    /// Who has a reservation for the counter, an entry or an offer in which show.
    pub open: BTreeSet<(ShowId, UserId)>,
}

impl Known {
    pub fn allows(&self, show: ShowId) -> bool {
        let own = self.open.iter().filter(|(_, account)| self.accounts.contains(account));
        let shows: BTreeSet<ShowId> = own.map(|(show, _)| *show).collect();
        let at_network = self.open.intersection(&self.from_network).filter(|(other, _)| *other != show);
        let most = if self.is_confirmed { OPEN_AT_NETWORK } else { OPEN_AT_NETWORK_UNCONFIRMED };
        shows.contains(&show) || (shows.len() < SHOWS_OF_PERSON && at_network.count() < most)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_network_is_limited_by_what_it_has_open_in_other_shows() {
        let [premiere, other] = [(); 2].map(|()| ShowId::new(&crate::testing::region("eu")));
        for (is_confirmed, most) in [(true, 40), (false, 10)] {
            let open: BTreeSet<_> = (0..most).map(|_| (premiere, UserId::new())).collect();
            let mut known = Known { is_confirmed, from_network: open.clone(), open, ..Known::default() };
            assert!(known.allows(premiere) && !known.allows(other));
            known.open.pop_first();
            assert!(known.allows(other));
        }
    }
}
