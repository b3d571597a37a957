//! One regional process: its knowledge, the shows that it leads, and its life: start, session, connection,
//! heartbeats.
//!
//! It follows the rules of `docs/internals/protocol.md` for the shells: a session is one life of a process (R6); a
//! connection is not used before the store's identity was checked (R5); a process is healthy if it has
//! written to the local store (R7).

use std::collections::BTreeMap;

use raft::state::Command;
use replication::replica::Standing;
use replication::{Ballots, Limits, Recovery};

use crate::counts::first_word;
use crate::event::{
    Event, Message, Ms, Operation, Place, ProcessEvent, ProcessPlace, ProcessRun, StoreWork, ToRegistry,
};
use crate::kind::{BrokenRule, Sim};
use crate::leaders::{LedShow, ReplyTo};
use crate::sagas::Task;
use crate::view::View;
use crate::world::World;

const TICK: Ms = 100;
const HEARTBEAT: Ms = 500;
const RECONCILE: Ms = 2_000;
const RETRY: Ms = 300;

pub struct Process {
    pub at: ProcessPlace,
    pub life: u32,
    pub is_up: bool,
    pub paused_until: Ms,
    /// The error of the process's wall clock, in milliseconds.
    pub skew: i64,
    pub view: View,
    pub session: Option<u64>,
    pub ballots: Ballots<Sim>,
    /// The highest attempt in the refusals that the process received.
    pub beyond: u64,
    pub connection: Option<Connection>,
    pub led_shows: BTreeMap<u8, LedShow>,
    pub recoveries: BTreeMap<u8, (Recovery<Sim>, Ms)>,
    /// When the process may next try to lead each show.
    pub rests: BTreeMap<u8, Ms>,
    pub wrote: bool,
    /// The sagas under way, by the number of the step that each waits for.
    pub tasks: BTreeMap<u64, Task>,
    requested_at: Ms,
}

/// A connection to the local store, whose identity was checked.
#[derive(Clone, Copy, Debug)]
pub struct Connection {
    pub generation: u32,
    /// The store's incarnation in the registry when the store was checked. The process's view may be older.
    pub incarnation: u64,
}

impl Process {
    pub fn new(at: ProcessPlace, skew: i64) -> Self {
        Self {
            at,
            life: 0,
            is_up: false,
            paused_until: 0,
            skew,
            view: View::default(),
            session: None,
            ballots: Ballots::new(0, BrokenRule(None)),
            beyond: 0,
            connection: None,
            led_shows: BTreeMap::new(),
            recoveries: BTreeMap::new(),
            rests: BTreeMap::new(),
            wrote: false,
            tasks: BTreeMap::new(),
            requested_at: 0,
        }
    }

    pub fn run_id(&self) -> ProcessRun {
        ProcessRun { at: self.at, life: self.life }
    }
}

impl World {
    pub fn start(&mut self, at: ProcessPlace) {
        let Some(process) = self.processes.get_mut(&at) else { return };
        let (life, skew) = (process.life + 1, process.skew);
        *process = Process { life, is_up: true, ..Process::new(at, skew) };
        let run_id = process.run_id();
        self.counts.add("process: start");
        for (happening, every) in [
            (ProcessEvent::Tick, TICK),
            (ProcessEvent::Heartbeat, HEARTBEAT),
            (ProcessEvent::Reconcile, RECONCILE),
        ] {
            let first = self.soon(1, every);
            self.queue.push(first, Event::For(run_id, happening));
        }
    }

    /// Kill -9: the state of the process is lost; messages that it sent may still arrive.
    pub fn kill(&mut self, at: ProcessPlace) {
        let Some(process) = self.processes.get_mut(&at) else { return };
        process.is_up = false;
        process.led_shows.clear();
        for task in std::mem::take(&mut process.tasks).into_values() {
            self.counts.add_named(format!("saga: {} is killed", first_word(&task.job)));
        }
        process.recoveries.clear();
        self.trace.log(self.now, || format!("killed {at:?}"));
        self.break_attempts(at);
    }

    /// The process's session has ended: it stops leading at once, and starts a new life.
    fn begin_anew(&mut self, at: ProcessPlace) {
        self.counts.add("process: session ended");
        let shows: Vec<u8> = self.processes[&at].led_shows.keys().copied().collect();
        for show in shows {
            self.stand_down(at, show);
        }
        self.start(at);
    }

    pub fn arrives(&mut self, at: ProcessPlace, message: Message) {
        let now = self.now;
        let Some(process) = self.processes.get(&at).filter(|process| process.is_up) else {
            self.counts.add("network: no process");
            return;
        };
        if process.paused_until > now {
            // A message that has reached the sockets of a process is lost if the process dies.
            let (later, run_id) = (process.paused_until, process.run_id());
            self.queue.push(later, Event::Held(run_id, message));
            return;
        }
        let run_id = process.run_id();
        match message {
            Message::Replication { from, show, request } => self.requested(run_id, from, show, request),
            Message::Request { call, attempt, show, request } => {
                self.handle_call(run_id, call, attempt, show, request)
            }
            Message::Webhook { payment } => self.webhook(run_id, payment),
        }
    }

    pub fn happens(&mut self, run_id: ProcessRun, happening: ProcessEvent) {
        let (now, rules) = (self.now, self.rules);
        let Some(process) = self.alive(run_id) else { return };
        if process.paused_until > now {
            let later = process.paused_until;
            self.queue.push(later, Event::For(run_id, happening));
            return;
        }
        match happening {
            ProcessEvent::Tick => self.tick(run_id),
            ProcessEvent::Heartbeat => self.beat(run_id),
            ProcessEvent::Reconcile => {
                self.reconcile(run_id);
                let at = self.soon(RECONCILE - 200, RECONCILE);
                self.queue.push(at, Event::For(run_id, ProcessEvent::Reconcile));
            }
            ProcessEvent::Reply { region, show, reply } => self.handle_reply(run_id, region, show, reply),
            ProcessEvent::Unknown { show, ballot } => self.own_unknown(run_id, show, ballot),
            ProcessEvent::Folded { show, ballot, log } => self.folded(run_id, show, ballot, log),
            ProcessEvent::Restored { show } => {
                process.recoveries.remove(&show);
                self.counts.add("recovery: whole again");
            }
            ProcessEvent::Wrote => process.wrote = true,
            ProcessEvent::Watch { upto } => self.follow(run_id.at, upto),
            ProcessEvent::Session { no } => {
                if process.session.is_none() {
                    process.session = Some(no);
                    process.ballots = Ballots::new(no, rules);
                }
            }
            ProcessEvent::Identified { generation, known, incarnation } => {
                self.identified(run_id, generation, known, incarnation);
            }
            ProcessEvent::ShowRead { record, incarnations } => self.show_read(run_id, &record, &incarnations),
            ProcessEvent::TimedOut { show, call, attempt } => {
                self.timed_out(run_id, show, ReplyTo::Call { call, attempt })
            }
            ProcessEvent::StepEnds { step, result } => self.resume(run_id, step, *result),
        }
    }

    fn tick(&mut self, run_id: ProcessRun) {
        let now = self.now;
        self.queue.push(now + TICK, Event::For(run_id, ProcessEvent::Tick));
        // A broken stream continues where it ended.
        let upto = self.registry.changes.len();
        if self.processes[&run_id.at].view.cursor < upto
            && self.is_open(Place::Registry, Place::Region(run_id.at.region))
        {
            let watch = Event::For(run_id, ProcessEvent::Watch { upto });
            self.send(Place::Registry, Place::Region(run_id.at.region), watch);
        }
        let generation = self.databases[usize::from(run_id.at.region)].generation;
        let Some(process) = self.alive(run_id) else { return };
        if process.connection.is_some_and(|connection| connection.generation != generation) {
            process.connection = None;
        }
        let is_due = now >= process.requested_at + RETRY;
        if is_due && process.session.is_none() {
            process.requested_at = now;
            self.open_session(run_id);
        } else if is_due && process.connection.is_none() {
            process.requested_at = now;
            self.identify(run_id);
        }
        self.drive(run_id);
        self.recover_all(run_id);
    }

    /// Requests the data to check whether a new connection reached the expected store (R5).
    fn identify(&mut self, run_id: ProcessRun) {
        let database = &self.databases[usize::from(run_id.at.region)];
        if !database.is_up {
            return;
        }
        let message = ToRegistry::Identify { run_id, generation: database.generation };
        self.send(Place::Region(run_id.at.region), Place::Registry, Event::ToRegistry(message));
    }

    /// The position is read after the registry's answer has arrived. A position that was read earlier could
    /// be below one that another process of the region has written and reported meanwhile.
    fn identified(&mut self, run_id: ProcessRun, generation: u32, known: u64, incarnation: u64) {
        let database = &self.databases[usize::from(run_id.at.region)];
        let (present, position) = (database.generation, database.content.position);
        let Some(process) = self.alive(run_id) else { return };
        if process.connection.is_some() || generation != present {
            return;
        }
        if position >= known {
            process.connection = Some(Connection { generation, incarnation });
            return;
        }
        self.counts.add("store: loss noticed");
        let region = self.names.regions[usize::from(run_id.at.region)].clone();
        let command = Box::new(Command::StoreLost { region, incarnation });
        let message = ToRegistry::Command { from: Some(run_id), command };
        self.send(Place::Region(run_id.at.region), Place::Registry, Event::ToRegistry(message));
    }

    fn beat(&mut self, run_id: ProcessRun) {
        self.queue.push(self.now + HEARTBEAT, Event::For(run_id, ProcessEvent::Heartbeat));
        let whole = self.is_whole(run_id.at);
        let database = &self.databases[usize::from(run_id.at.region)];
        let position = database.content.position;
        let Some(process) = self.alive(run_id) else { return };
        let Some(connection) = process.connection else { return };
        let healthy = std::mem::take(&mut process.wrote);
        let incarnation = connection.incarnation;
        if process.session.is_some() {
            let message = ToRegistry::Heartbeat { run_id, incarnation, healthy, whole, position };
            self.send(Place::Region(run_id.at.region), Place::Registry, Event::ToRegistry(message));
        }
        self.submit(run_id, 0, StoreWork::Beat);
    }

    /// Applies changes of the registry.
    fn follow(&mut self, at: ProcessPlace, upto: usize) {
        let Some(process) = self.processes.get_mut(&at) else { return };
        let had = process.session.is_some_and(|no| process.view.sessions.contains_key(&no));
        process.view.follow(&self.registry.changes, upto, &self.names);
        let has = process.session.is_some_and(|no| process.view.sessions.contains_key(&no));
        if had && !has {
            self.begin_anew(at);
            return;
        }
        let known: Vec<(u8, u64, bool)> = process
            .led_shows
            .keys()
            .filter_map(|no| process.view.shows.get(no).map(|r| (*no, r.epoch, !r.prior.is_empty())))
            .collect();
        for (show, epoch, has_prior) in known {
            self.on_leader(at, show, |leader| leader.registry_changed(epoch, has_prior));
        }
    }

    /// What the process knows of its own replica of a show.
    pub fn standing(&self, at: ProcessPlace, show: u8) -> Standing {
        let process = &self.processes[&at];
        let own = &self.names.regions[usize::from(at.region)];
        let record = process.view.shows.get(&show);
        let known = process.view.incarnations.get(&at.region).copied().unwrap_or(0);
        Standing {
            epoch: record.map_or(0, |record| record.epoch),
            member: record.is_some_and(|r| r.replicas.contains(own) || r.prior.contains(own)),
            incarnation: process.connection.map_or(known, |connection| connection.incarnation.max(known)),
            disowned: 0,
        }
    }

    /// Starts a transaction in the local store. The process may never learn its outcome.
    pub fn submit(&mut self, run_id: ProcessRun, show: u8, does: StoreWork) {
        let Some(connection) = self.processes[&run_id.at].connection else { return };
        let standing = self.standing(run_id.at, show);
        let slow = self.databases[usize::from(run_id.at.region)].slow_until > self.now;
        let mut begins = match self.setup.slow_machine {
            _ if slow => self.soon(100, 1_500),
            Some((least, most)) => self.soon(least, most),
            None => self.soon(1, 4),
        };
        let mut answered = true;
        if self.chance.chance(self.setup.unknown) {
            answered = false;
            let due_at = self.soon(1, 30);
            if let Some(ballot) = ballot_of(&does) {
                self.queue.push(due_at, Event::For(run_id, ProcessEvent::Unknown { show, ballot }));
            }
            match self.chance.below(3) {
                0 => {
                    self.counts.add("store: unknown, not done");
                    return;
                }
                1 => self.counts.add("store: unknown, done"),
                _ => {
                    // It commits when no process waits for it any more.
                    self.counts.add("store: unknown, done late");
                    begins = self.soon(200, 3_000);
                }
            }
        }
        let generation = connection.generation;
        let operation = Operation { run_id, generation, show, answered, standing, does };
        self.queue.push(begins, Event::Store(operation));
    }

    pub fn limits(&self) -> Limits {
        self.limits
    }
}

fn ballot_of(does: &StoreWork) -> Option<replication::Ballot> {
    use replication::Request::{Append, Extend, Fetch, Prepare, Report};
    match does {
        StoreWork::Own(Append(append) | Extend(append)) => Some(append.ballot),
        StoreWork::Own(Prepare { ballot } | Fetch { ballot, .. } | Report { ballot }) => Some(*ballot),
        StoreWork::Fold { ballot, .. } => Some(*ballot),
        StoreWork::Peers(..) | StoreWork::Restore(_) | StoreWork::Beat => None,
    }
}

/// The time on a process's wall clock.
pub fn wall(now: Ms, skew: i64) -> jiff::Timestamp {
    let millis = i64::try_from(now).unwrap_or(i64::MAX).saturating_add(skew);
    crate::setup::epoch() + jiff::SignedDuration::from_millis(millis)
}
