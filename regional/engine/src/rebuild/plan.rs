//! Decides what a rebuilt registry contains. Pure.
//!
//! Invariant: each journal's next leader must get a promise from a store with the highest log that was found, so nothing
//! that was acknowledged is replaced, even if the stores were restored to different times.

use std::collections::{BTreeMap, BTreeSet};

use common::{JournalId, RegionName};
use raft::client::{JournalRecord, PlatformRecord, RegionRecord, RegionState};

use super::evidence::{Evidence, Highest, SeenHead};

/// More epochs and sessions than can have been used without a majority of the stores seeing them.
const UNSEEN_MAX: u64 = 1000;
/// The version of stores without a copy of the registry: the last one whose programs kept none.
const VERSION_WITHOUT_COPY: u32 = 2;

/// One store that was read.
pub(super) struct Witness {
    pub region: RegionName,
    pub evidence: Evidence,
    pub highest: Highest,
}

impl Witness {
    /// An empty store has forgotten whatever it had, so it counts for no majority.
    pub fn has_data(&self) -> bool {
        self.evidence.session > 0
    }
}

#[derive(Debug)]
pub(super) struct Plan {
    pub floor: u64,
    pub platform: PlatformRecord,
    pub regions: BTreeMap<RegionName, RegionRecord>,
    /// The regions that replicate journals.
    members: BTreeSet<RegionName>,
    read: BTreeSet<RegionName>,
}

impl Plan {
    /// `at_least` is a number that the floor must reach for other reasons than the stores' contents.
    pub fn new(configured: &[RegionName], witnesses: &[Witness], at_least: u64) -> Result<Self, String> {
        let mut copies: Vec<_> =
            witnesses.iter().filter_map(|witness| witness.evidence.copy.as_ref()).collect();
        // The first record of a region wins a tie.
        copies.sort_by_key(|copy| std::cmp::Reverse(copy.last_session));
        let version = if copies.is_empty() { VERSION_WITHOUT_COPY } else { 1 };
        let mut platform = PlatformRecord { version, ..PlatformRecord::default() };
        let mut regions = BTreeMap::<RegionName, RegionRecord>::new();
        for copy in copies {
            platform.merge(&copy.platform);
            for region in &copy.regions {
                regions.entry(region.name.clone()).or_insert_with(|| region.clone()).merge(region);
            }
        }
        let added = platform.added.iter().map(|address| &address.name);
        let with_journals = witnesses.iter().filter(|witness| witness.highest.epoch > 0);
        let mut members: BTreeSet<RegionName> = configured
            .iter()
            .chain(added)
            .chain(with_journals.map(|witness| &witness.region))
            .cloned()
            .collect();
        for name in &members {
            regions.entry(name.clone()).or_insert_with(|| RegionRecord::up(name.clone()));
        }
        for region in regions.values_mut() {
            let own = witnesses.iter().find(|witness| witness.region == region.name);
            region.incarnation = region.incarnation.max(own.map_or(0, |witness| witness.highest.incarnation));
            // Heartbeats decide anew which regions are lost.
            if region.state == RegionState::Down && !region.given_up {
                region.state = RegionState::Up;
            }
        }
        members.retain(|name| !regions[name].given_up && !platform.removed.contains(name));

        let with_data = witnesses.iter().filter(|witness| witness.has_data());
        let read: BTreeSet<RegionName> = with_data.map(|witness| witness.region.clone()).collect();
        let count = read.intersection(&members).count();
        if 2 * count <= members.len() {
            let names: Vec<&str> = members.iter().map(RegionName::as_str).collect();
            return Err(format!(
                "this needs the databases of a majority of the regions {}, and only {count} of them with data can be read",
                names.join(", ")
            ));
        }
        let seen = |witness: &Witness| {
            witness.highest.epoch.max(witness.highest.session).max(witness.evidence.session)
        };
        let floor = at_least.max(witnesses.iter().map(seen).max().unwrap_or(0) + UNSEEN_MAX);
        Ok(Self { floor, platform, regions, members, read })
    }

    /// The record of a journal, with the highest epoch in its `heads`.
    pub fn journal(&self, id: JournalId, heads: &BTreeMap<RegionName, SeenHead>) -> JournalRecord {
        let mut replicas: Vec<RegionName> = self
            .members
            .iter()
            .filter(|name| !self.has_yet_to_join(name, heads.get(name)))
            .cloned()
            .collect();
        if replicas.is_empty() {
            replicas.extend(self.members.iter().cloned());
        }
        // A replica in recovery gives no promise.
        let whole = |name: &RegionName| {
            heads
                .get(name)
                .filter(|head| head.incarnation == self.regions[name].incarnation && !head.is_archived)
        };
        let highest =
            replicas.iter().filter_map(whole).map(|head| head.last).max().filter(|(_, seq)| *seq > 0);
        let has_highest = |name: &&RegionName| whole(name).is_some_and(|head| Some(head.last) == highest);
        let holders: Vec<&RegionName> = replicas.iter().filter(has_highest).collect();
        let is_in_every_majority = 2 * holders.len() >= replicas.len();
        let is_archived = heads.values().any(|head| head.is_archived);
        let needed = holders.first().filter(|_| !is_in_every_majority && !is_archived);
        let prior = needed.map(|name| (*name).clone()).into_iter().collect();

        let home = self.regions.keys().find(|name| id.is_home(name));
        let mut owners = home.into_iter().chain(holders).chain(&replicas);
        let owner = owners.find(|name| replicas.contains(name) && self.read.contains(name));
        let owner = owner.unwrap_or(&replicas[0]).clone();
        let epoch = heads.values().map(|head| head.epoch).max().unwrap_or(0);
        JournalRecord { id, home: home.unwrap_or(&owner).clone(), owner, epoch, replicas, prior }
    }

    /// Whether a region that was added or given up lacks the journal. The registry then adds it by a change of the replicas;
    /// as a member from the start, it would complete a majority that knows nothing.
    fn has_yet_to_join(&self, name: &RegionName, head: Option<&SeenHead>) -> bool {
        let disowned = self.regions[name].disowned;
        let was_added = self.platform.added.iter().any(|address| address.name == *name);
        self.read.contains(name) && head.map_or(disowned > 0 || was_added, |head| head.incarnation < disowned)
    }
}

#[cfg(test)]
mod tests {
    use replication::Ballot;

    use super::*;
    use crate::rebuild::evidence::RegistryCopy;
    use crate::testing::region;

    fn witness(name: &str, epoch: u64, regions: Vec<RegionRecord>) -> Witness {
        let mut evidence = Evidence::default();
        evidence.session = 9;
        evidence.copy = Some(RegistryCopy { regions, ..RegistryCopy::default() });
        Witness { region: region(name), evidence, highest: Highest { epoch, ..Highest::default() } }
    }

    fn plan(witnesses: &[Witness]) -> Result<Plan, String> {
        Plan::new(&["eu", "us", "ap"].map(region), witnesses, 0)
    }

    /// Owner, replicas and prior set of a journal of `eu`, from the (epoch, number, incarnation) of each head.
    fn placed(plan: &Plan, heads: &[(&str, (u64, u64, u64))]) -> String {
        let head = |(epoch, seq, incarnation)| {
            let last = (Ballot { epoch, session: 1, attempt: 1 }, seq);
            SeenHead { epoch, last, incarnation, is_archived: false }
        };
        let heads = heads.iter().map(|(name, of)| (region(name), head(*of))).collect();
        let journal = plan.journal(JournalId::from(common::ShowId::new(&region("eu"))), &heads);
        let names = |set: &[RegionName]| set.iter().map(RegionName::as_str).collect::<Vec<_>>().join(",");
        format!("{} of {} after {}", journal.owner, names(&journal.replicas), names(&journal.prior))
    }

    #[test]
    fn a_majority_of_stores_with_data_sets_the_floor() {
        let empty = || Witness { evidence: Evidence::default(), ..witness("us", 0, vec![]) };
        assert!(plan(&[witness("eu", 4, vec![])]).unwrap_err().contains("only 1 of them"));
        assert!(plan(&[witness("eu", 4, vec![]), empty()]).is_err());
        assert_eq!(
            plan(&[witness("eu", 4, vec![]), witness("ap", 70, vec![]), empty()]).unwrap().floor,
            1070
        );
    }

    #[test]
    fn the_next_leader_cannot_miss_the_highest_log() {
        let all = plan(&["eu", "us", "ap"].map(|name| witness(name, 2, vec![]))).unwrap();
        let [short, long, later] = [(1, 5, 0), (1, 9, 0), (2, 6, 0)];
        assert_eq!(placed(&all, &[("eu", short), ("us", long), ("ap", long)]), "eu of ap,eu,us after ");
        assert_eq!(placed(&all, &[("eu", short), ("us", long), ("ap", short)]), "eu of ap,eu,us after us");
        assert_eq!(placed(&all, &[("eu", long), ("us", long), ("ap", later)]), "eu of ap,eu,us after ap");
        assert_eq!(placed(&all, &[("us", short)]), "eu of ap,eu,us after us");
        let without_home = plan(&["us", "ap"].map(|name| witness(name, 2, vec![]))).unwrap();
        assert_eq!(placed(&without_home, &[("us", long), ("ap", short)]), "us of ap,eu,us after us");
    }

    #[test]
    fn regions_that_were_given_up_count_only_after_they_have_rejoined() {
        let record = |name, given_up| RegionRecord {
            incarnation: 1,
            disowned: 1,
            given_up,
            ..RegionRecord::up(region(name))
        };
        let knows = witness("eu", 3, vec![record("us", false), record("ap", true)]);
        let plan = plan(&[witness("ap", 1, vec![]), witness("us", 1, vec![]), knows]).unwrap();
        let (own, void) = ((3, 4, 0), (1, 9, 0));
        assert_eq!(placed(&plan, &[("eu", own), ("us", void), ("ap", void)]), "eu of eu after ");
        assert_eq!(placed(&plan, &[("eu", own), ("us", (3, 4, 1)), ("ap", void)]), "eu of eu,us after ");
    }
}
