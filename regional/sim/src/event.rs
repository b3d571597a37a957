//! The events of the simulation, and their queue in the order of virtual time.

use std::cmp::Reverse;
use std::collections::BinaryHeap;
use std::rc::Rc;

use domain::work::{Step, StepResult};
use domain::{CommandRequest, Refusal};
use raft::state::{Command, JournalRecord};
use replication::{Ballot, Entry, Mark, Reply, Request, Restore};
use types::{PaymentId, RefundId};

use crate::faults::Fault;
use crate::kind::Sim;

/// Milliseconds since the beginning.
pub type Ms = u64;

/// The place at which a regional process runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ProcessPlace {
    pub region: u8,
    pub slot: u8,
}

/// One life of the process at a place.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ProcessRun {
    pub at: ProcessPlace,
    pub life: u32,
}

/// The places between which the network can be cut.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Place {
    Region(u8),
    Registry,
    Provider,
}

#[derive(Clone, Debug)]
pub enum Event {
    /// A message for the process that runs at this place.
    Arrives(ProcessPlace, Message),
    /// A message that reached this life of a process, which is paused. It waits until the process continues.
    Held(ProcessRun, Message),
    /// An event for this life of a process only: an answer or a timer.
    For(ProcessRun, ProcessEvent),
    /// A transaction starts in a region's store.
    Store(Operation),
    ToRegistry(ToRegistry),
    RegistryTick,
    ToGateway(u64, Attempt),
    /// A gateway sends a request, for the first time or again.
    Again(u64),
    ToProvider(u64, Option<ProcessRun>, Box<Step>),
    /// The provider captures a late charge, and sends webhooks about it.
    Late(PaymentId),
    /// The customer's bank decides on a pending refund.
    RefundEnds(RefundId),
    /// The customer's bank rejects a pending payment, or opens or closes a dispute of a captured one.
    BankDecides(PaymentId),
    ForwardArrives(u64),
    ForwardTimesOut(u64),
    Till(crate::tills::TillEvent),
    Client(u32),
    /// A client's call ended without an answer.
    CallLost(u64),
    Snapshot,
    Fault(usize),
    Heals(Fault),
    AllHeals,
    Probe,
}

/// A message from another node to a process.
#[derive(Clone, Debug)]
pub enum Message {
    Replication { from: ProcessRun, show: u8, request: Request<Sim> },
    Request { call: u64, attempt: u32, show: u8, request: Inquiry },
    Webhook { payment: PaymentId },
}

/// The content of a request for a show.
#[derive(Clone, Debug)]
pub enum Inquiry {
    Command(Rc<CommandRequest>),
    Read,
}

#[derive(Clone, Debug)]
pub enum ProcessEvent {
    Tick,
    Heartbeat,
    Reconcile,
    Reply {
        region: u8,
        show: u8,
        reply: Reply<Sim>,
    },
    /// The connection to the local store broke during this request.
    Unknown {
        show: u8,
        ballot: Ballot,
    },
    /// The local log up to the chosen entry. None if the log has changed since.
    Folded {
        show: u8,
        ballot: Ballot,
        log: Option<Vec<Entry<Sim>>>,
    },
    Restored {
        show: u8,
    },
    /// The local store committed a write.
    Wrote,
    Watch {
        upto: usize,
    },
    Session {
        no: u64,
    },
    Identified {
        generation: u32,
        /// The highest position reported for the store in this incarnation.
        known: u64,
        incarnation: u64,
    },
    ShowRead {
        record: JournalRecord,
        incarnations: Vec<u64>,
    },
    /// The caller of this request timed out.
    TimedOut {
        show: u8,
        call: u64,
        attempt: u32,
    },
    StepEnds {
        step: u64,
        result: Box<StepResult>,
    },
}

/// One transaction in a region's store.
#[derive(Clone, Debug)]
pub struct Operation {
    pub run_id: ProcessRun,
    /// The connection's generation. Operations of earlier connections are lost.
    pub generation: u32,
    pub show: u8,
    /// Whether the process learns the outcome.
    pub answered: bool,
    pub standing: replication::replica::Standing,
    pub does: StoreWork,
}

#[derive(Clone, Debug)]
pub enum StoreWork {
    Own(Request<Sim>),
    Peers(ProcessRun, Request<Sim>),
    Fold {
        ballot: Ballot,
        last: Mark<Sim>,
    },
    Restore(Box<Restore<Sim>>),
    /// The write that makes a heartbeat report a healthy process.
    Beat,
}

#[derive(Clone, Debug)]
pub enum ToRegistry {
    Command { from: Option<ProcessRun>, command: Box<Command> },
    Heartbeat { run_id: ProcessRun, incarnation: u64, healthy: bool, whole: bool, position: u64 },
    Identify { run_id: ProcessRun, generation: u32 },
    ReadShow { run_id: ProcessRun, show: u8 },
}

/// The result of one attempt of a gateway.
#[derive(Clone, Debug)]
pub struct Attempt {
    pub nth: u32,
    pub outcome: Outcome,
}

#[derive(Clone, Debug)]
pub enum Outcome {
    Answered(ShowAnswer),
    /// The process certainly did not receive the request.
    Unreachable,
    /// The process may have received the request.
    Broken,
}

/// The answer of a process to a request for a show.
#[derive(Clone, Debug)]
pub enum ShowAnswer {
    Done {
        epoch: u64,
        seq: u64,
        index: u32,
        repeated: bool,
    },
    Already,
    Refused {
        refusal: Refusal,
    },
    Read {
        epoch: u64,
        seq: u64,
        stamped: bool,
    },
    NotOwner {
        owner: u8,
        epoch: u64,
    },
    /// Nothing was done.
    Unavailable,
    Unknown,
}

/// Events by time. Those of the same time keep the order in which they were added.
#[derive(Default)]
pub struct Queue {
    heap: BinaryHeap<Reverse<(Ms, u64)>>,
    events: std::collections::BTreeMap<u64, Event>,
    next: u64,
}

impl Queue {
    pub fn push(&mut self, at: Ms, event: Event) {
        self.heap.push(Reverse((at, self.next)));
        self.events.insert(self.next, event);
        self.next += 1;
    }

    pub fn pop(&mut self) -> Option<(Ms, u64, Event)> {
        let Reverse((at, no)) = self.heap.pop()?;
        self.events.remove(&no).map(|event| (at, no, event))
    }
}
