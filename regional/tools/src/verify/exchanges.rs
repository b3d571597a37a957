//! Compares the two shows of each exchange.
//!
//! Invariant: the old show is read again after all shows. It commits its decision before the new show records it, so
//! exchanges during the run cause no breach.

use std::collections::{BTreeMap, BTreeSet};

use domain::exchange::TransferClaim;
use engine::journal::JournalError;

use super::books::newest;
use super::{Breach, Rule, Store};

pub(super) async fn compare(
    claims: BTreeSet<TransferClaim>,
    stores: &[Store],
) -> anyhow::Result<Vec<Breach>> {
    let mut by_show: BTreeMap<_, Vec<TransferClaim>> = BTreeMap::new();
    for claim in claims {
        by_show.entry(claim.old_show).or_default().push(claim);
    }
    let mut breaches = Vec::new();
    for (show, claims) in by_show {
        // The show may be archived, or stored in other regions. A journal that does not fold is reported already.
        let Some((store, seq)) = newest(stores, show).await? else { continue };
        let old = match store.journals().fold(show, seq).await {
            Err(JournalError::Corrupt { .. }) => continue,
            state => state?,
        };
        let old = old.as_ref().and_then(domain::JournalState::sales);
        for claim in claims.into_iter().filter(|claim| !old.is_some_and(|old| claim.holds(old))) {
            let detail = format!("the show contradicts {claim:?}");
            breaches.push(store.breach(show, Rule::Payment, detail));
        }
    }
    Ok(breaches)
}
