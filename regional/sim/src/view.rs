//! A node's copy of the registry: all records that the node has received. It may be out of date.

use std::collections::BTreeMap;

use raft::state::{Change, JournalRecord, RegionState, SessionRecord};

#[derive(Clone, Debug, Default)]
pub struct View {
    pub shows: BTreeMap<u8, JournalRecord>,
    pub states: BTreeMap<u8, RegionState>,
    pub incarnations: BTreeMap<u8, u64>,
    pub sessions: BTreeMap<u64, SessionRecord>,
    /// The number of the registry's changes that the copy includes.
    pub cursor: usize,
}

impl View {
    /// Applies the changes up to number `upto`, in their order.
    pub fn follow(&mut self, changes: &[Change], upto: usize, names: &Names) {
        for change in changes.get(self.cursor..upto).unwrap_or_default() {
            match change {
                Change::Platform(_) => {}
                Change::Region(region) => {
                    if let Some(no) = names.region(&region.name) {
                        self.states.insert(no, region.state);
                        self.incarnations.insert(no, region.incarnation);
                    }
                }
                Change::Session(session) => {
                    self.sessions.insert(session.no, session.clone());
                }
                Change::SessionClosed(no) => {
                    self.sessions.remove(no);
                }
                Change::Journal(show) => {
                    if let Some(no) = names.journal(show.id) {
                        self.learn(no, show);
                    }
                }
            }
        }
        self.cursor = self.cursor.max(upto);
    }

    /// Adds a record from another source, unless the known one is newer.
    pub fn learn(&mut self, no: u8, show: &JournalRecord) {
        let known = self.shows.get(&no).map_or(0, |known| known.epoch);
        if show.epoch >= known {
            self.shows.insert(no, show.clone());
        }
    }
}

/// Regions and journals by the numbers that the simulation uses for them.
#[derive(Clone, Debug, Default)]
pub struct Names {
    pub regions: Vec<types::RegionName>,
    pub journals: Vec<types::JournalId>,
}

impl Names {
    pub fn region(&self, name: &types::RegionName) -> Option<u8> {
        self.regions.iter().position(|known| known == name).and_then(|no| u8::try_from(no).ok())
    }

    pub fn journal(&self, id: types::JournalId) -> Option<u8> {
        self.journals.iter().position(|known| *known == id).and_then(|no| u8::try_from(no).ok())
    }

    pub fn regions_of(&self, names: &[types::RegionName]) -> std::collections::BTreeSet<u8> {
        names.iter().filter_map(|name| self.region(name)).collect()
    }
}

impl View {
    /// The process of a region that serves a show: each show prefers one of the region's open sessions.
    pub fn place(&self, names: &Names, region: u8, show: u8) -> Option<crate::event::ProcessPlace> {
        let name = names.regions.get(usize::from(region))?;
        let of_region = self.sessions.values().filter(|session| session.region == *name);
        let slots = of_region.filter_map(|session| session.http_url.rsplit('/').next()?.parse::<u8>().ok());
        let slot = slots.max_by_key(|slot| {
            crate::random::mix(u64::from(*slot) << 16 | u64::from(region) << 8 | u64::from(show))
        })?;
        Some(crate::event::ProcessPlace { region, slot })
    }
}
