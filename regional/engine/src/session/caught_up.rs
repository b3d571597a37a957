//! Whether this region's journals have caught up with the other regions. Until then the registry does not count a
//! region that was down as up, and does not move its journals back to it.
//!
//! Every region compares its journals with the others' replicas ([`crate::compare`]), which tells each
//! replica how many journals lack entries. Results from before a region was down do not count: they miss the entries
//! committed meanwhile.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard};

use common::RegionName;
use raft::client::{RegionState, RegistryView};

/// The results of the other regions' comparisons. Pure.
#[derive(Debug, Default)]
struct Comparisons {
    /// How often all earlier results were discarded.
    doubts: u64,
    was_down: bool,
    /// The number of journals that lack entries here, by each region's last comparison.
    lacking: BTreeMap<RegionName, usize>,
}

impl Comparisons {
    /// Discards all results, because this region was down or may have been.
    fn invalidate(&mut self) {
        self.doubts += 1;
        self.lacking.clear();
    }

    /// Records the region's state in the registry. Only the change to down discards the results: the other regions
    /// repeat their comparisons while this one is down.
    fn is_down(&mut self, is_down: bool) {
        if is_down && !self.was_down {
            self.invalidate();
        }
        self.was_down = is_down;
    }

    /// Records the result of a comparison that began when `doubts` had this value; ignored if results were discarded
    /// since.
    fn compared(&mut self, by: &RegionName, doubts: u64, lacking: usize) {
        if doubts == self.doubts {
            self.lacking.insert(by.clone(), lacking);
        }
    }

    /// Whether each of `others` has compared its journals and found no missing entries.
    fn is_complete(&self, mut others: impl Iterator<Item = RegionName>) -> bool {
        others.all(|other| self.lacking.get(&other) == Some(&0))
    }
}

/// Cheap to clone; all clones share their state.
#[derive(Clone)]
pub struct CaughtUp(Arc<Inner>);

struct Inner {
    /// Everything that the store lost has been recovered (R5).
    is_whole: AtomicBool,
    comparisons: Mutex<Comparisons>,
    /// This region and the registry's view. `None`: there are no other regions.
    others: Option<(RegionName, RegistryView)>,
}

impl Default for CaughtUp {
    /// For a platform of one region.
    fn default() -> Self {
        Self::of(None)
    }
}

impl CaughtUp {
    /// For the region `own` among those in the registry.
    pub fn among(own: RegionName, view: RegistryView) -> Self {
        Self::of(Some((own, view)))
    }

    fn of(others: Option<(RegionName, RegistryView)>) -> Self {
        Self(Arc::new(Inner { is_whole: AtomicBool::new(true), comparisons: Mutex::default(), others }))
    }

    pub fn set_whole(&self, is_whole: bool) {
        self.0.is_whole.store(is_whole, Ordering::Relaxed);
    }

    /// Records the region's state that the registry sent.
    pub fn record_state(&self, state: RegionState) {
        self.comparisons().is_down(state == RegionState::Down);
    }

    /// Discards all results, after the registry has received no heartbeat of this process for long.
    pub fn invalidate(&self) {
        self.comparisons().invalidate();
    }

    /// Begins a comparison. The returned number goes to [`Self::compared`] at its end.
    pub fn begin(&self) -> u64 {
        self.comparisons().doubts
    }

    pub fn compared(&self, by: &RegionName, begun: u64, lacking: usize) {
        self.comparisons().compared(by, begun, lacking);
    }

    pub fn get(&self) -> bool {
        let others = self.0.others.as_ref().map(|(own, view)| {
            let regions = view.regions().into_iter().filter(|r| r.state != RegionState::Down);
            regions.map(|region| region.name).filter(|name| name != own).collect::<Vec<_>>()
        });
        let others = others.unwrap_or_default();
        self.0.is_whole.load(Ordering::Relaxed) && self.comparisons().is_complete(others.into_iter())
    }

    fn comparisons(&self) -> MutexGuard<'_, Comparisons> {
        self.0.comparisons.lock().expect("no code panics while holding it")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::region;

    #[test]
    fn a_lost_region_has_caught_up_when_all_peers_confirm_it_afterwards() {
        let [eu, us] = ["eu", "us"].map(region);
        let mut comparisons = Comparisons::default();
        let has = |comparisons: &Comparisons, others: &[&RegionName]| {
            comparisons.is_complete(others.iter().map(|other| (*other).clone()))
        };
        assert!(has(&comparisons, &[]) && !has(&comparisons, &[&eu]), "eu has not compared yet");
        comparisons.compared(&eu, 0, 0);
        assert!(has(&comparisons, &[&eu]) && !has(&comparisons, &[&eu, &us]));
        comparisons.compared(&us, 0, 3);
        assert!(!has(&comparisons, &[&eu, &us]));
        comparisons.compared(&us, 0, 0);
        assert!(has(&comparisons, &[&eu, &us]));

        // The region goes down. A comparison that began before ends only now.
        let begun = comparisons.doubts;
        comparisons.is_down(true);
        comparisons.compared(&us, begun, 0);
        assert!(!has(&comparisons, &[&us]));
        let begun = comparisons.doubts;
        comparisons.is_down(true);
        comparisons.compared(&us, begun, 0);
        assert!(has(&comparisons, &[&us]), "the registry repeats the state; it is still one outage");
        comparisons.is_down(false);
        assert!(has(&comparisons, &[&us]));
        comparisons.invalidate();
        assert!(!has(&comparisons, &[&us]));
    }

    #[test]
    fn a_single_region_is_behind_only_by_its_own_data_loss() {
        let caught_up = CaughtUp::default();
        assert!(caught_up.get());
        caught_up.set_whole(false);
        assert!(!caught_up.clone().get());
    }
}
