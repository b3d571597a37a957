//! Decides which journals the registry moves automatically: away from draining and lost regions, and back to their home
//! region after it was lost or drained. Also decides which replica sets a region rejoins after it was given
//! up, and how they change when regions are added and removed.
//! These are pure functions; the supervisor on the registry's leader calls them.
//!
//! Invariants: a journal moves only to a replica that is up and sends heartbeats; it moves home only after its
//! home region has been healthy for a while, so that an unstable region gets no journals; and a journal that an
//! operator has moved stays where it is, unless its region drains.

use common::{JournalId, RegionName};

use crate::state::{Command, RegionState, Registry, preference};

/// The most rows searched in one step: some tenths of a millisecond, during which no command can be applied.
const SEARCH_ROWS: usize = 20_000;

/// How many journals may have an unsettled change of replicas while a region rejoins. Until its replica has recovered, a
/// journal with two replicas cannot be sold, so only as many begin as can end soon.
const MAX_REJOINING: usize = 64;

/// The position of the search for journals to move.
#[derive(Debug, Default)]
pub struct Search {
    after: Option<JournalId>,
}

/// How many commands may be issued now.
#[derive(Clone, Copy, Debug)]
pub struct Limits {
    pub drain: usize,
    pub home: usize,
}

/// Commands that are due, and whether the search has reached the last journal.
pub struct Due {
    /// Moves out of draining and lost regions.
    pub away: Vec<Command>,
    pub home: Vec<Command>,
    /// Regions that rejoin, join or leave replica sets.
    pub rejoins: Vec<Command>,
    pub complete: bool,
}

impl Search {
    /// Searches the next journals. `is_healthy`: the region sends heartbeats. `is_stable`: it has been healthy
    /// long enough for its journals to move home.
    pub fn due(
        &mut self,
        registry: &Registry,
        limits: Limits,
        is_healthy: impl Fn(&RegionName) -> bool,
        is_stable: impl Fn(&RegionName) -> bool,
    ) -> Due {
        let state = |name: &RegionName| registry.region(name).map(|region| region.state);
        let is_draining = |name: &RegionName| state(name) == Some(RegionState::Draining);
        // A lost region gives up its journals at once, but still becomes the owner of a new journal whose home it is.
        let must_leave = |name: &RegionName| is_draining(name) || state(name) == Some(RegionState::Down);
        let accepts_journals = |name: &RegionName| state(name) == Some(RegionState::Up) && is_healthy(name);
        let accepts_home_journals = |name: &RegionName| accepts_journals(name) && is_stable(name);
        let wanted = |owner: &RegionName, home: &RegionName| {
            must_leave(owner) || (owner != home && accepts_home_journals(home))
        };
        let is_disowned = |name: &RegionName| registry.region(name).is_some_and(|known| known.disowned > 0);
        let rejoins = |name: &RegionName| is_disowned(name) && accepts_journals(name);
        let (found, next) = registry.search(self.after, SEARCH_ROWS, wanted, rejoins);
        let mut due =
            Due { away: Vec::new(), home: Vec::new(), rejoins: Vec::new(), complete: next.is_none() };
        let mut rejoin_limit = None;
        let next_set = |replicas: &[RegionName]| next_replicas(registry, replicas, accepts_journals);
        for journal in registry.search_replicas(self.after, SEARCH_ROWS, |set| next_set(set).is_some()) {
            // The drain moves the journal first.
            let Some(replicas) = next_set(&journal.replicas).filter(|_| !registry.is_leaving(&journal.owner))
            else {
                continue;
            };
            let change = Command::ChangeReplicas { journal: journal.id, replicas, if_epoch: journal.epoch };
            let limit = rejoin_limit
                .get_or_insert_with(|| MAX_REJOINING.saturating_sub(registry.unsettled_journals()));
            due.complete &= push_within(&mut due.rejoins, *limit, change);
        }
        self.after = next;
        for journal in found {
            // One region at a time: two recovering replicas would wait for each other.
            let past_replicas = registry.past_replicas(journal.id);
            let joins = past_replicas.into_iter().find(|name| journal.prior.is_empty() && rejoins(name));
            if let Some(region) = joins.filter(|_| !is_draining(&journal.owner)) {
                let rejoin = Command::Rejoin { journal: journal.id, region, if_epoch: journal.epoch };
                let limit = rejoin_limit
                    .get_or_insert_with(|| MAX_REJOINING.saturating_sub(registry.unsettled_journals()));
                due.complete &= push_within(&mut due.rejoins, *limit, rejoin);
                continue;
            }
            let to = if must_leave(&journal.owner) {
                let targets = journal.replicas.iter().filter(|r| **r != journal.owner && accepts_journals(r));
                targets
                    .max_by_key(|r| (**r == journal.home, preference(journal.id, r), (*r).clone()))
                    .cloned()
            } else {
                let home = Some(&journal.home).filter(|home| journal.replicas.contains(home));
                let should_move = wanted(&journal.owner, &journal.home);
                home.filter(|_| should_move && journal.prior.is_empty() && !registry.is_pinned(journal.id))
                    .cloned()
            };
            let Some(to) = to else { continue };
            let (list, limit) = if must_leave(&journal.owner) {
                (&mut due.away, limits.drain)
            } else {
                (&mut due.home, limits.home)
            };
            due.complete &= push_within(
                list,
                limit,
                Command::Relocate { journal: journal.id, to, if_epoch: journal.epoch },
            );
        }
        due
    }
}

/// The next replica set on the way to one with all added regions and no leaving one. Regions join before others leave,
/// one at a time, and only while all that stay are ready, so that the change cannot cost the journal its majority.
fn next_replicas(
    registry: &Registry,
    replicas: &[RegionName],
    is_ready: impl Fn(&RegionName) -> bool,
) -> Option<Vec<RegionName>> {
    let mut set = replicas.to_vec();
    if let Some(joining) = registry.added_replicas().find(|name| !replicas.contains(name)) {
        set.push(joining.clone());
    } else {
        set.remove(replicas.iter().position(|name| registry.is_leaving(name))?);
    }
    let is_safe = set.len() > 1 && set.iter().all(|name| is_ready(name) || registry.is_leaving(name));
    is_safe.then_some(set)
}

/// Adds the command if the list has fewer than `limit` entries, and returns whether it did. The next search
/// finds a rejected one again.
fn push_within(list: &mut Vec<Command>, limit: usize, command: Command) -> bool {
    let fits = list.len() < limit;
    if fits {
        list.push(command);
    }
    fits
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::{Answer, OpenSession, Refusal, RegionAddress};

    fn region(name: &str) -> RegionName {
        name.parse().unwrap()
    }

    fn platform(journals: usize) -> (Registry, Vec<JournalId>) {
        let mut registry = Registry::default();
        for (index, name) in (1..).zip(["ap", "eu", "us"]) {
            let open = OpenSession {
                region: region(name),
                http_url: format!("http://{name}"),
                grpc_url: String::new(),
                ticket_keys: vec![],
                attempt: name.into(),
            };
            registry.apply(index, &Command::OpenSession(open), &mut Vec::new());
        }
        let ids: Vec<JournalId> =
            (0..journals).map(|_| JournalId::from(common::ShowId::new(&region("eu")))).collect();
        let replicas = ["ap", "eu", "us"].map(region).to_vec();
        for id in &ids {
            let create = Command::CreateJournal { id: *id, home: region("eu"), replicas: replicas.clone() };
            registry.apply(4, &create, &mut Vec::new());
        }
        (registry, ids)
    }

    fn apply(registry: &mut Registry, command: &Command) {
        registry.apply(9, command, &mut Vec::new());
    }

    /// Executes all due commands, in as many steps as it takes. Returns the number of moves away and home.
    fn all_moves(registry: &mut Registry, healthy: &[&str], stable: &[&str]) -> (usize, usize) {
        let (mut search, mut away, mut home) = (Search::default(), 0, 0);
        for _ in 0..100 {
            let due = search.due(
                registry,
                Limits { drain: 7, home: 3 },
                |r| healthy.contains(&r.as_str()),
                |r| stable.contains(&r.as_str()),
            );
            assert!(due.away.len() <= 7 && due.home.len() <= 3);
            (away, home) = (away + due.away.len(), home + due.home.len());
            for command in due.away.iter().chain(&due.home).chain(&due.rejoins) {
                apply(registry, command);
            }
            if due.complete {
                break;
            }
        }
        (away, home)
    }

    fn owned(registry: &Registry, ids: &[JournalId], by: &str) -> usize {
        ids.iter().filter(|id| registry.journal(**id).unwrap().owner == region(by)).count()
    }

    #[test]
    fn a_drained_region_loses_its_journals_and_gets_them_back_when_undrained_and_stable() {
        let (mut registry, ids) = platform(60);
        let all = ["ap", "eu", "us"];
        assert_eq!(all_moves(&mut registry, &all, &all), (0, 0));
        apply(&mut registry, &Command::Drain { region: region("eu") });
        assert_eq!(all_moves(&mut registry, &["eu"], &all), (0, 0), "no other region is healthy");
        assert_eq!(all_moves(&mut registry, &all, &all), (60, 0));
        assert!(owned(&registry, &ids, "ap") > 15 && owned(&registry, &ids, "us") > 15);
        assert_eq!(all_moves(&mut registry, &all, &all), (0, 0), "it is still draining");
        apply(&mut registry, &Command::Undrain { region: region("eu") });
        assert_eq!(all_moves(&mut registry, &all, &["ap", "us"]), (0, 0), "not healthy for long enough");
        assert_eq!(all_moves(&mut registry, &all, &all), (0, 60));
        assert_eq!(owned(&registry, &ids, "eu"), 60);
    }

    #[test]
    fn a_journal_moved_by_an_operator_stays_until_its_region_drains() {
        let (mut registry, ids) = platform(3);
        let all = ["ap", "eu", "us"];
        apply(&mut registry, &Command::Move { journal: ids[0], to: region("us"), if_epoch: 1 });
        apply(&mut registry, &Command::Relocate { journal: ids[1], to: region("us"), if_epoch: 1 });
        assert_eq!(all_moves(&mut registry, &all, &all), (0, 1));
        assert_eq!(owned(&registry, &ids, "us"), 1);
        apply(&mut registry, &Command::Drain { region: region("us") });
        assert_eq!(all_moves(&mut registry, &all, &all), (1, 0));
        assert_eq!(owned(&registry, &ids, "eu"), 3, "the home region is preferred");
    }

    #[test]
    fn a_journal_that_begins_while_its_home_is_lost_gets_another_owner() {
        let (mut registry, _) = platform(0);
        let (id, others) = (JournalId::from(common::ShowId::new(&region("eu"))), ["ap", "us"]);
        apply(&mut registry, &Command::RegionDown { region: region("eu") });
        let replicas = ["ap", "eu", "us"].map(region).to_vec();
        apply(&mut registry, &Command::CreateJournal { id, home: region("eu"), replicas });
        assert_eq!(all_moves(&mut registry, &others, &others), (1, 0));
        assert_eq!(owned(&registry, &[id], "eu"), 0);
    }

    fn refusal(registry: &mut Registry, command: &Command) -> Refusal {
        match registry.apply(9, command, &mut Vec::new()) {
            Answer::Refused { code, .. } => code,
            other => panic!("{other:?}"),
        }
    }

    fn open(name: &str) -> Command {
        Command::OpenSession(OpenSession {
            region: region(name),
            http_url: format!("http://{name}"),
            grpc_url: String::new(),
            ticket_keys: vec![],
            attempt: "later".into(),
        })
    }

    #[test]
    fn an_added_region_joins_the_replicas_and_another_is_removed_when_it_has_left_them() {
        let (mut registry, ids) = platform(1);
        let (journal, all, eu) = (ids[0], ["ap", "eu", "sa", "us"], region("eu"));
        let replicas = |registry: &Registry| registry.journal(journal).unwrap().replicas;
        let add = Command::AddRegion(RegionAddress {
            name: region("sa"),
            display_name: "South America".into(),
            gateway_url: "https://sa.example".into(),
            regional_url: "http://sa".into(),
            latitude: None,
            longitude: None,
        });
        apply(&mut registry, &Command::RaiseVersion { version: 2 });
        assert_eq!(refusal(&mut registry, &add), Refusal::UnknownRegion);
        apply(&mut registry, &open("sa"));
        apply(&mut registry, &add);
        all_moves(&mut registry, &["ap", "eu", "sa"], &all);
        assert_eq!(replicas(&registry).len(), 3, "us is not healthy");
        all_moves(&mut registry, &all, &all);
        assert_eq!(replicas(&registry), all.map(region));
        apply(&mut registry, &Command::Settled { journal, epoch: 2 });

        let remove = Command::RemoveRegion { region: eu.clone() };
        assert_eq!(refusal(&mut registry, &remove), Refusal::RegionNotDrained);
        apply(&mut registry, &Command::Drain { region: eu.clone() });
        apply(&mut registry, &remove);
        assert_eq!(refusal(&mut registry, &Command::Undrain { region: eu.clone() }), Refusal::RegionRemoved);
        assert_eq!(all_moves(&mut registry, &all, &all), (1, 0));
        all_moves(&mut registry, &all, &all);
        assert_eq!(replicas(&registry), ["ap", "sa", "us"].map(region));
        apply(&mut registry, &remove);
        assert!(!registry.is_removed(&eu), "the change is not settled");
        apply(&mut registry, &Command::Settled { journal, epoch: 4 });
        apply(&mut registry, &remove);
        assert!(registry.is_removed(&eu) && registry.sessions().all(|session| session.region != eu));
        assert_eq!(refusal(&mut registry, &open("eu")), Refusal::RegionRemoved);
        assert_eq!(refusal(&mut registry, &Command::RegionUp { region: eu }), Refusal::RegionRemoved);
        assert_eq!(Registry::from_bytes(&registry.to_bytes()).unwrap(), registry);
    }

    #[test]
    fn a_region_is_not_removed_if_a_single_one_would_be_up() {
        let (mut registry, _) = platform(1);
        apply(&mut registry, &Command::Drain { region: region("eu") });
        apply(&mut registry, &Command::RegionDown { region: region("us") });
        assert_eq!(
            refusal(&mut registry, &Command::RemoveRegion { region: region("eu") }),
            Refusal::TooFewRegions
        );
    }
}
