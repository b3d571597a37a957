//! The state of the whole simulation, and one step of it: the next event happens, and its effects are
//! executed.
//!
//! Invariant: a run depends on its seed and on nothing else: no clock, no I/O, no thread, and no order of a
//! hash table. A seed replays to the same trace.

use std::collections::BTreeMap;

use domain::Created;
use domain::versions::ORDERS;
use history::Operation;
use replication::Limits;
use types::JournalId;
use types::version::NEWEST;

use crate::client::Client;
use crate::counts::Counts;
use crate::database::Database;
use crate::event::{Event, Message, Ms, Place, ProcessPlace, ProcessRun, Queue};
use crate::faults::Fault;
use crate::forward::Forwarded;
use crate::gateway::Call;
use crate::kind::BrokenRule;
use crate::process::Process;
use crate::provider::Provider;
use crate::random::Random;
use crate::registry::RegistryNode;
use crate::setup::{Opening, Setup};
use crate::trace::Trace;
use crate::truth::Truth;
use crate::view::{Names, View};
use crate::year::{DayPlan, UPGRADING, company_of};

/// An invariant that does not hold.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// `S1` to `S7`, or `liveness`.
    pub invariant: &'static str,
    pub why: String,
    pub at: Ms,
}

pub struct World {
    pub now: Ms,
    pub setup: Setup,
    /// Present if the run is a day of [`crate::year`].
    pub(crate) day: Option<DayPlan>,
    pub rules: BrokenRule,
    pub limits: Limits,
    pub chance: Random,
    pub queue: Queue,
    /// The number of present faults that cut each direction.
    pub cuts: BTreeMap<(Place, Place), u32>,
    /// The additional delay of messages, by direction.
    pub slow: BTreeMap<(Place, Place), Ms>,
    pub storm: bool,
    pub faults: Vec<Fault>,
    pub names: Names,
    pub openings: Vec<Opening>,
    /// Those of the shows, which are the first journals.
    pub facts: Vec<Created>,
    pub registry: RegistryNode,
    pub databases: Vec<Database>,
    pub processes: BTreeMap<ProcessPlace, Process>,
    /// The copy of the registry in each region's gateway.
    pub gateways: Vec<View>,
    pub calls: BTreeMap<u64, Call>,
    pub forwarded: BTreeMap<u64, Forwarded>,
    pub clients: Vec<Client>,
    pub provider: Provider,
    pub truths: Vec<Truth>,
    pub reported_stores: Vec<crate::records::Reported>,
    pub tills: crate::tills::Tills,
    pub gift_orders: crate::gift_orders::Observer,
    pub history: Vec<Operation>,
    /// Every key that was ever used, by its text.
    pub keys: BTreeMap<String, [u8; 16]>,
    pub counts: Counts,
    pub trace: Trace,
    pub broken: Option<Violation>,
    pub healed_at: Option<Ms>,
    /// When each show first answered after everything healed.
    pub served_at: Vec<Option<Ms>>,
    pub next_id: u64,
    /// When a store last went back in time.
    pub restored_at: Ms,
}

impl World {
    pub fn fail(&mut self, invariant: &'static str, why: impl Into<String>) {
        if self.broken.is_none() {
            let why = why.into();
            self.trace.log(self.now, || format!("BROKEN {invariant}: {why}"));
            self.broken = Some(Violation { invariant, why, at: self.now });
        }
    }

    pub fn id(&mut self) -> u64 {
        self.next_id += 1;
        self.next_id
    }

    pub fn chance32(&mut self) -> u32 {
        u32::try_from(self.chance.below(1 << 32)).unwrap_or(0)
    }

    /// The platform version under which the leader of a journal decides.
    pub fn version(&self, journal: JournalId) -> u32 {
        let is_upgraded = self.day.is_some() && company_of(journal) != UPGRADING;
        if is_upgraded || self.now >= self.setup.upgraded_at { NEWEST } else { ORDERS }
    }

    /// A random time, `from` to `to` milliseconds from now.
    pub fn soon(&mut self, from: Ms, to: Ms) -> Ms {
        self.now + self.chance.between(from, to)
    }

    pub fn is_open(&self, from: Place, to: Place) -> bool {
        from == to || self.cuts.get(&(from, to)).is_none_or(|cuts| *cuts == 0)
    }

    /// The delay of a message. A few messages are very late.
    pub fn delay(&mut self, from: Place, to: Place) -> Ms {
        if from == to {
            return self.chance.below(2);
        }
        if self.chance.chance(self.setup.late) {
            self.counts.add("network: late");
            return self.chance.between(200, 6_000);
        }
        let (least, most) = self.setup.latency;
        self.chance.between(least, most) + self.slow.get(&(from, to)).copied().unwrap_or(0)
    }

    /// Sends a message, which may be lost or doubled. Returns false if it certainly does not arrive.
    pub fn send(&mut self, from: Place, to: Place, event: Event) -> bool {
        if !self.is_open(from, to) {
            self.counts.add("network: cut");
            return false;
        }
        let (mut lose, mut double) = (self.setup.lose, self.setup.double);
        if self.storm {
            (lose, double) = (lose + 250, double + 100);
        }
        if from != to && self.chance.chance(lose) {
            self.counts.add("network: lost");
            return false;
        }
        // A client's request belongs to one connection, so it arrives only once.
        let once = matches!(event, Event::Arrives(_, Message::Request { .. }) | Event::ToGateway(..));
        if from != to && !once && self.chance.chance(double) {
            self.counts.add("network: doubled");
            let at = self.now + self.delay(from, to);
            self.queue.push(at, event.clone());
        }
        let at = self.now + self.delay(from, to);
        self.queue.push(at, event);
        true
    }

    /// Handles the next event. Returns false if there is none, or if an invariant is broken.
    pub fn step(&mut self) -> bool {
        let Some((at, no, event)) = self.queue.pop() else { return false };
        self.now = at;
        self.trace.mix(at);
        self.trace.mix(no);
        match event {
            Event::Arrives(at, message) => self.arrives(at, message),
            Event::Held(run_id, message) => {
                if self.alive(run_id).is_some() {
                    self.arrives(run_id.at, message);
                }
            }
            Event::For(run_id, happening) => self.happens(run_id, happening),
            Event::Store(operation) => self.transact(operation),
            Event::ToRegistry(message) => self.registry_receives(message),
            Event::RegistryTick => self.registry_tick(),
            Event::ToGateway(call, attempt) => self.gateway_receives(call, attempt),
            Event::Again(call) => self.attempt(call),
            Event::ToProvider(number, run_id, step) => self.provider_receives(number, run_id, *step),
            Event::Late(payment) => self.comes_true(payment),
            Event::RefundEnds(refund) => self.refund_ends(refund),
            Event::BankDecides(payment) => self.bank_decides(payment),
            Event::ForwardArrives(id) => self.forward_arrives(id),
            Event::ForwardTimesOut(id) => drop(self.forwarded.remove(&id)),
            Event::Till(event) => self.till_event(event),
            Event::Client(client) => self.client_acts(client),
            Event::CallLost(call) => self.call_lost(call),
            Event::Snapshot => self.back_up(),
            Event::Fault(no) => self.strike(no),
            Event::Heals(fault) => self.heal(&fault),
            Event::AllHeals => self.heal_all(),
            Event::Probe => self.probe(),
        }
        self.broken.is_none()
    }

    /// The process, if this life of it has not ended.
    pub fn alive(&mut self, run_id: ProcessRun) -> Option<&mut Process> {
        self.processes.get_mut(&run_id.at).filter(|process| process.is_up && process.life == run_id.life)
    }

    fn back_up(&mut self) {
        let now = self.now;
        for database in self.databases.iter_mut().filter(|database| database.is_up) {
            database.back_up(now);
        }
        if self.healed_at.is_none() {
            let at = self.soon(1_500, 4_000);
            self.queue.push(at, Event::Snapshot);
        }
    }
}
