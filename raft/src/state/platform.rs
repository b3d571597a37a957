//! Commands that change the platform as a whole: its version, and its regions.
//!
//! Invariant: a region is removed only when no journal has it in its replica set or its prior set. So the remaining regions
//! have everything that was acknowledged.

use common::RegionName;
use common::region::check_distinct_tags;

use super::ownership::unknown_region;
use super::{Answer, Change, PlatformRecord, Refusal, RegionAddress, RegionState, Registry};

/// The most regions in a replica set.
pub const REPLICAS_MAX: usize = 16;

impl Registry {
    pub fn platform(&self) -> &PlatformRecord {
        &self.platform
    }

    pub(super) fn raise_version(&mut self, version: u32, changes: &mut Vec<Change>) -> Answer {
        let mut platform = self.platform.clone();
        platform.version = platform.version.max(version);
        self.set_platform(platform, changes)
    }

    pub fn is_leaving(&self, region: &RegionName) -> bool {
        self.platform.leaving.contains(region)
    }

    pub fn is_removed(&self, region: &RegionName) -> bool {
        self.platform.removed.contains(region)
    }

    /// The added regions that should replicate every journal.
    pub fn added_replicas(&self) -> impl Iterator<Item = &RegionName> {
        let added = self.platform.added.iter().map(|address| &address.name);
        added.filter(|name| !self.is_leaving(name) && !self.is_given_up(name))
    }

    pub(super) fn add_region(&mut self, address: &RegionAddress, changes: &mut Vec<Change>) -> Answer {
        let name = &address.name;
        if !self.knows_region(name) {
            return unknown_region(name);
        }
        if self.is_removed(name) {
            return removed(name);
        }
        for other in self.regions.keys().filter(|other| *other != name) {
            if let Err(reason) = check_distinct_tags(&[other.clone(), name.clone()]) {
                return Answer::refused(Refusal::Unfit, reason);
            }
        }
        if self.regions.len() - self.platform.removed.len() > REPLICAS_MAX {
            return Answer::refused(Refusal::Unfit, format!("a platform has at most {REPLICAS_MAX} regions"));
        }
        let mut platform = self.platform.clone();
        platform.leaving.retain(|leaving| leaving != name);
        match platform.added.iter().position(|known| known.name == *name) {
            Some(at) => platform.added[at] = address.clone(),
            None => platform.added.push(address.clone()),
        }
        self.set_platform(platform, changes)
    }

    pub(super) fn remove_region(&mut self, name: &RegionName, changes: &mut Vec<Change>) -> Answer {
        let Some(mut region) = self.regions.get(name).cloned() else { return unknown_region(name) };
        let mut platform = self.platform.clone();
        if self.is_removed(name) {
            return Answer::Platform(platform);
        }
        if region.state == RegionState::Up {
            return Answer::refused(Refusal::RegionNotDrained, format!("`{name}` is up; drain it first"));
        }
        if !self.is_leaving(name) {
            if self.regions.keys().filter(|other| self.is_up(other)).count() < 2 {
                let reason = "fewer than two other regions are up, so journals would have a single copy; add a region first";
                return Answer::refused(Refusal::TooFewRegions, reason);
            }
            platform.leaving.push(name.clone());
        }
        if self.journals.replica_counts(name).replicated > 0 {
            // A region that returns meanwhile must get no journals.
            region.drains = region.state == RegionState::Down;
            self.regions.insert(name.clone(), region);
            return self.set_platform(platform, changes);
        }
        (region.state, region.drains, region.given_up) = (RegionState::Down, false, true);
        changes.push(Change::Region(region.clone()));
        self.regions.insert(name.clone(), region);
        let sessions: Vec<u64> = self.sessions().filter(|s| s.region == *name).map(|s| s.no).collect();
        for no in sessions {
            self.close_session(no, changes);
        }
        platform.added.retain(|address| address.name != *name);
        platform.leaving.retain(|leaving| leaving != name);
        platform.removed.push(name.clone());
        self.set_platform(platform, changes)
    }

    pub(super) fn set_platform(&mut self, platform: PlatformRecord, changes: &mut Vec<Change>) -> Answer {
        if platform != self.platform {
            self.platform = platform.clone();
            changes.push(Change::Platform(platform.clone()));
        }
        Answer::Platform(platform)
    }
}

pub(super) fn removed(region: &RegionName) -> Answer {
    Answer::refused(Refusal::RegionRemoved, format!("the region `{region}` was removed, or is being removed"))
}
