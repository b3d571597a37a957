//! The registry as one linearizable node that can be out of reach: the real state machine
//! ([`raft::state::Registry`]), and the timers that issue its commands.

use std::collections::BTreeMap;

use raft::state::{Answer, Change, Command, OpenSession, RegionState, Registry};

use crate::event::{Event, Ms, Place, ProcessEvent, ProcessRun, ToRegistry};
use crate::world::World;

/// A region is lost if none of its processes has reported itself healthy for this time.
const REGION_TIMEOUT: Ms = 3_000;
const TICK: Ms = 200;
/// The minimum time between a move and the next return of a show to its home region.
const REST: Ms = 4_000;

#[derive(Default)]
pub struct RegistryNode {
    pub state: Registry,
    pub index: u64,
    /// All changes, in order. Other nodes know a prefix of them.
    pub changes: Vec<Change>,
    /// False while there is no quorum.
    pub is_up: bool,
    /// When the present leader was elected.
    pub elected_at: Ms,
    health: BTreeMap<u8, RegionHealth>,
    moved_at: Ms,
}

/// The results of a region's heartbeats.
#[derive(Clone, Copy, Default)]
struct RegionHealth {
    healthy_at: Ms,
    whole_at: Ms,
    /// The highest position reported for the store in its present incarnation (R5).
    position: u64,
}

impl RegistryNode {
    pub fn new() -> Self {
        Self { is_up: true, ..Self::default() }
    }

    /// Whether a region has just reported that all its replicas are whole.
    pub fn is_whole(&self, region: u8, now: Ms) -> bool {
        self.health.get(&region).is_some_and(|health| now < health.whole_at + 1_500)
    }

    /// Whether a store is below its reported position.
    pub fn is_behind(&self, region: u8, position: u64) -> bool {
        position < self.position(region)
    }

    pub fn position(&self, region: u8) -> u64 {
        self.health.get(&region).map_or(0, |health| health.position)
    }
}

impl World {
    /// Applies a command, and sends its changes to all processes that can be reached.
    pub fn command(&mut self, command: &Command) -> Answer {
        let registry = &mut self.registry;
        registry.index += 1;
        let before = registry.changes.len();
        let answer = registry.state.apply(registry.index, command, &mut registry.changes);
        self.counts.add(match (command, &answer) {
            (_, Answer::Refused { .. }) => "registry: refused",
            (Command::OpenSession(_), _) => "registry: session",
            (Command::CreateJournal { .. }, _) => "registry: show",
            (Command::RegionDown { .. }, _) => "registry: region down",
            (Command::RegionUp { .. }, _) => "registry: region up",
            (Command::Drain { .. }, _) => "registry: drain",
            (Command::Undrain { .. }, _) => "registry: undrain",
            (Command::Move { .. }, _) => "registry: move",
            (Command::Relocate { .. }, _) => "registry: relocate",
            (Command::CloseSession { .. }, _) => "registry: session closed",
            (Command::ChangeReplicas { .. }, _) => "registry: replicas",
            (Command::Settled { .. }, _) => "registry: settled",
            (Command::StoreLost { .. }, _) => "registry: store lost",
            _ => "registry: other",
        });
        if let Answer::Refused { reason, .. } = &answer {
            self.counts.refused(reason);
        }
        self.trace.log(self.now, || format!("registry: {command:?}"));
        if self.registry.changes.len() > before {
            self.broadcast();
        }
        answer
    }

    fn broadcast(&mut self) {
        let upto = self.registry.changes.len();
        let running: Vec<ProcessRun> =
            self.processes.values().filter(|p| p.is_up).map(|p| p.run_id()).collect();
        for run_id in running {
            let to = Place::Region(run_id.at.region);
            self.send(Place::Registry, to, Event::For(run_id, ProcessEvent::Watch { upto }));
        }
    }

    pub fn registry_receives(&mut self, message: ToRegistry) {
        if !self.registry.is_up {
            self.counts.add("registry: away");
            return;
        }
        match message {
            ToRegistry::Command { from, command } => {
                let lost = match &*command {
                    Command::StoreLost { region, .. } => self.names.region(region),
                    _ => None,
                };
                let before = lost.map(|region| self.incarnation(region));
                let answer = self.command(&command);
                if let Some(region) = lost
                    && before < Some(self.incarnation(region))
                {
                    // Positions that are reported from now on belong to the new incarnation.
                    self.registry.health.entry(region).or_default().position = 0;
                }
                if let (Some(run_id), Answer::Session { no }) = (from, &answer) {
                    let reply = Event::For(run_id, ProcessEvent::Session { no: *no });
                    self.send(Place::Registry, Place::Region(run_id.at.region), reply);
                }
            }
            ToRegistry::Heartbeat { run_id, incarnation, healthy, whole, position } => {
                // A late heartbeat, about the store before it was lost.
                if incarnation != self.incarnation(run_id.at.region) {
                    return;
                }
                let now = self.now;
                let health = self.registry.health.entry(run_id.at.region).or_default();
                if healthy {
                    health.healthy_at = now;
                    health.position = health.position.max(position);
                }
                if healthy && whole {
                    health.whole_at = now;
                }
            }
            ToRegistry::Identify { run_id, generation } => {
                let incarnation = self.incarnation(run_id.at.region);
                let known = self.registry.position(run_id.at.region);
                let reply = ProcessEvent::Identified { generation, known, incarnation };
                self.send(Place::Registry, Place::Region(run_id.at.region), Event::For(run_id, reply));
            }
            ToRegistry::ReadShow { run_id, show } => {
                let id = self.names.journals[usize::from(show)];
                let Some(record) = self.registry.state.journal(id) else { return };
                let incarnations = (0..self.setup.regions).map(|region| self.incarnation(region)).collect();
                let reply = Event::For(run_id, ProcessEvent::ShowRead { record, incarnations });
                self.send(Place::Registry, Place::Region(run_id.at.region), reply);
            }
        }
    }

    pub fn incarnation(&self, region: u8) -> u64 {
        let name = &self.names.regions[usize::from(region)];
        self.registry.state.regions().find(|known| known.name == *name).map_or(0, |known| known.incarnation)
    }

    pub fn region_state(&self, region: u8) -> Option<RegionState> {
        let name = &self.names.regions[usize::from(region)];
        self.registry.state.regions().find(|known| known.name == *name).map(|known| known.state)
    }

    /// The tasks of the registry's leader: detects lost and returned regions, and moves shows.
    pub fn registry_tick(&mut self) {
        let at = self.now + TICK;
        self.queue.push(at, Event::RegistryTick);
        if !self.registry.is_up {
            return;
        }
        for region in 0..self.setup.regions {
            let name = self.names.regions[usize::from(region)].clone();
            let health = self.registry.health.get(&region).copied().unwrap_or_default();
            let last = health.healthy_at.max(self.registry.elected_at);
            match self.region_state(region) {
                None => {}
                Some(RegionState::Down) => {
                    let now = self.now;
                    if health.healthy_at > 0
                        && now < health.healthy_at + 1_000
                        && now < health.whole_at + 1_000
                    {
                        self.command(&Command::RegionUp { region: name });
                    }
                }
                Some(RegionState::Up | RegionState::Draining) if self.now > last + REGION_TIMEOUT => {
                    self.command(&Command::RegionDown { region: name });
                }
                Some(RegionState::Up | RegionState::Draining) => {}
            }
        }
        self.rebalance();
    }

    /// Makes one planned move at a time: away from a draining or lost region, otherwise to the home region.
    fn rebalance(&mut self) {
        if self.now < self.registry.moved_at + 500 {
            return;
        }
        for no in 0..self.names.journals.len() {
            let Some(show) = self.registry.state.journal(self.names.journals[no]) else { continue };
            let state = |name: &types::RegionName| {
                self.registry.state.regions().find(|region| region.name == *name).map(|region| region.state)
            };
            let placed = self.registry.state.is_pinned(show.id);
            let to = if state(&show.owner) == Some(RegionState::Up) {
                let is_home = show.owner == show.home;
                let rested = self.now > self.registry.moved_at + REST;
                (!is_home && rested && !placed).then(|| show.home.clone())
            } else {
                show.replicas.iter().find(|name| state(name) == Some(RegionState::Up)).cloned()
            };
            let Some(to) = to.filter(|to| {
                state(to) == Some(RegionState::Up) && show.replicas.contains(to) && *to != show.owner
            }) else {
                continue;
            };
            self.registry.moved_at = self.now;
            self.command(&Command::Relocate { journal: show.id, to, if_epoch: show.epoch });
            return;
        }
    }

    pub fn open_session(&mut self, run_id: ProcessRun) {
        let region = self.names.regions[usize::from(run_id.at.region)].clone();
        let url = format!("{region}/{}", run_id.at.slot);
        let open = OpenSession {
            region,
            http_url: url.clone(),
            grpc_url: url,
            ticket_keys: Vec::new(),
            attempt: run_id.life.to_string(),
        };
        let command = Box::new(Command::OpenSession(open));
        let event = Event::ToRegistry(ToRegistry::Command { from: Some(run_id), command });
        self.send(Place::Region(run_id.at.region), Place::Registry, event);
    }
}
