//! Restores what a lost or outdated registry lacks, from what the regions' stores have seen.
//!
//! Invariant: no epoch, incarnation, version or session number decreases. So a step can be repeated, can arrive late, and
//! can be applied to a registry that lacks nothing.

use serde::{Deserialize, Serialize};

use super::{
    Answer, Change, JournalRecord, PlatformRecord, Refusal, RegionRecord, RegionState, Registry,
    TooManyRegions,
};

/// One step. Regions precede the journals, because watchers must know an incarnation before the epochs that follow it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Rebuild {
    /// Above every epoch and session number that may have been used. It becomes the epoch of the journals.
    pub floor: u64,
    pub platform: Option<PlatformRecord>,
    pub regions: Vec<RegionRecord>,
    /// Each with the highest epoch that a store has seen.
    #[serde(rename = "shows")]
    pub journals: Vec<JournalRecord>,
    /// Ends all sessions; later ones get numbers above `floor`.
    pub is_last: bool,
}

impl Rebuild {
    /// The most journals in one step.
    pub const JOURNALS_MAX: usize = 500;
}

impl Registry {
    pub(super) fn rebuild(&mut self, step: &Rebuild, changes: &mut Vec<Change>) -> Answer {
        let mut platform = self.platform.clone();
        step.platform.iter().for_each(|found| platform.merge(found));
        let answer = self.set_platform(platform, changes);
        for found in &step.regions {
            let region = self.regions.entry(found.name.clone()).or_insert_with(|| found.clone());
            region.merge(found);
            if self.platform.removed.contains(&region.name) {
                (region.state, region.given_up) = (RegionState::Down, true);
            }
            changes.push(Change::Region(region.clone()));
        }
        for found in &step.journals {
            if let Err(error) = self.rebuild_journal(found, step.floor, changes) {
                return Answer::refused(Refusal::Unfit, error.to_string());
            }
        }
        if step.is_last {
            self.last_session = self.last_session.max(step.floor);
            let older: Vec<u64> = self.sessions.range(..=step.floor).map(|(no, _)| *no).collect();
            for no in older {
                self.close_session(no, changes);
            }
        }
        answer
    }

    fn rebuild_journal(
        &mut self,
        found: &JournalRecord,
        floor: u64,
        changes: &mut Vec<Change>,
    ) -> Result<(), TooManyRegions> {
        let mut journal = match self.journals.get(found.id) {
            Some(known) if known.epoch >= floor => return Ok(()),
            // The registry knows the present replicas, which the stores only suggest.
            Some(mut known) if known.epoch >= found.epoch => {
                if known.prior.is_empty() && found.prior.iter().all(|region| known.replicas.contains(region))
                {
                    known.prior.clone_from(&found.prior);
                }
                known
            }
            _ => {
                // Regions that were given up become past replicas, so that they rejoin the journal.
                let rejoins = |region: &&RegionRecord| region.disowned > 0 && !self.is_removed(&region.name);
                let replicas =
                    self.regions.values().filter(rejoins).map(|region| region.name.clone()).collect();
                self.journals.put(&JournalRecord { replicas, ..found.clone() })?;
                self.pinned.remove(&found.id);
                found.clone()
            }
        };
        journal.epoch = floor;
        self.journals.put(&journal)?;
        changes.push(Change::Journal(journal));
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use common::{JournalId, RegionName};

    use super::*;
    use crate::state::{Command, OpenSession};

    fn names<const N: usize>(names: [&str; N]) -> Vec<RegionName> {
        names.map(|name| name.parse().unwrap()).to_vec()
    }

    fn open(registry: &mut Registry, attempt: &str) -> Answer {
        let open = OpenSession {
            region: "eu".parse().unwrap(),
            http_url: attempt.into(),
            grpc_url: String::new(),
            ticket_keys: Vec::new(),
            attempt: attempt.into(),
        };
        registry.apply(1, &Command::OpenSession(open), &mut Vec::new())
    }

    #[test]
    fn a_rebuild_only_raises_and_can_be_repeated() {
        let [eu, us, ap] = <[RegionName; 3]>::try_from(names(["eu", "us", "ap"])).unwrap();
        let mut registry = Registry::default();
        open(&mut registry, "old");
        let [current, outdated, lost] = [(); 3].map(|()| JournalId::from(common::ShowId::new(&eu)));
        for id in [current, outdated] {
            let create = Command::CreateJournal { id, home: eu.clone(), replicas: names(["eu"]) };
            registry.apply(2, &create, &mut Vec::new());
        }
        let found = |id, epoch| JournalRecord {
            id,
            home: eu.clone(),
            owner: us.clone(),
            epoch,
            replicas: names(["eu", "us"]),
            prior: Vec::new(),
        };
        let given_up =
            RegionRecord { incarnation: 1, disowned: 1, given_up: true, ..RegionRecord::up(ap.clone()) };
        let step = Command::Rebuild(Box::new(Rebuild {
            floor: 5000,
            platform: Some(PlatformRecord { version: 2, ..PlatformRecord::default() }),
            regions: vec![RegionRecord { incarnation: 3, ..RegionRecord::up(eu.clone()) }, given_up],
            journals: vec![found(current, 1), found(outdated, 4), found(lost, 1)],
            is_last: true,
        }));
        registry.apply(3, &step, &mut Vec::new());
        let placed =
            |id| registry.journal(id).map(|journal| (journal.epoch, journal.owner, journal.replicas.len()));
        assert_eq!(placed(current), Some((5000, eu.clone(), 1)));
        assert_eq!(
            [placed(outdated), placed(lost)],
            [Some((5000, us.clone(), 2)), Some((5000, us.clone(), 2))]
        );
        assert_eq!(registry.past_replicas(lost), [ap]);
        assert_eq!((registry.platform().version, registry.region(&eu).unwrap().incarnation), (2, 3));
        assert_eq!(registry.sessions().count(), 0);
        assert_eq!(open(&mut registry, "new"), Answer::Session { no: 5001 });

        registry.apply(4, &Command::RaiseVersion { version: 3 }, &mut Vec::new());
        registry.apply(5, &Command::StoreLost { region: eu.clone(), incarnation: 3 }, &mut Vec::new());
        open(&mut registry, "newer");
        let before = registry.clone();
        registry.apply(6, &step, &mut Vec::new());
        assert_eq!(registry, before, "a late repetition");
    }
}
