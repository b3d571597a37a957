//! The gateways, one in each region. A request goes to the show's owner, as far as the gateway knows it,
//! follows "not the owner" answers, waits while a show's owner changes, and is repeated under its key if its
//! outcome is unknown. The rules are those of `gateway/src/proxy`; its sockets are not simulated.

use crate::event::{Attempt, Event, Inquiry, Message, Ms, Outcome, Place, ProcessPlace, ShowAnswer};
use crate::world::World;

/// The maximum number of "not the owner" answers that a request follows.
const MAX_HOPS: u32 = 3;
const MAX_TRIES: u32 = 4;
const BACKOFF_FIRST: Ms = 50;
const BACKOFF_MAX: Ms = 1_000;
pub const DEADLINE: Ms = 10_000;

/// A request on its way to its answer.
pub struct Call {
    pub client: u32,
    /// The index in the history.
    pub operation: usize,
    pub gateway: u8,
    pub show: u8,
    pub request: Inquiry,
    pub deadline: Ms,
    nth: u32,
    tries: u32,
    hops: u32,
    waits: u32,
    upstream: Option<ProcessPlace>,
    avoid: Option<ProcessPlace>,
    /// An earlier attempt may have taken effect. A later "nothing was done" refers to its own attempt only.
    may_have_acted: bool,
}

/// The result of a call, for the client.
#[derive(Clone, Debug)]
pub enum Ended {
    Answered(ShowAnswer),
    NotDone,
    Unknown,
}

impl Call {
    pub fn new(client: u32, operation: usize, gateway: u8, show: u8, request: Inquiry, now: Ms) -> Self {
        Self {
            client,
            operation,
            gateway,
            show,
            request,
            deadline: now + DEADLINE,
            nth: 0,
            tries: 0,
            hops: 0,
            waits: 0,
            upstream: None,
            avoid: None,
            may_have_acted: false,
        }
    }
}

impl World {
    /// Updates the gateway's copy of the registry. A broken stream continues where it ended.
    fn refresh(&mut self, gateway: u8) {
        let place = Place::Region(gateway);
        if self.is_open(Place::Registry, place) && self.chance.chance(700) {
            let upto = self.registry.changes.len();
            self.gateways[usize::from(gateway)].follow(&self.registry.changes, upto, &self.names);
        }
    }

    /// The process to which a gateway sends requests for a show: the owner's, as far as the gateway knows.
    pub fn upstream(&mut self, gateway: u8, show: u8) -> Option<ProcessPlace> {
        self.refresh(gateway);
        let view = &self.gateways[usize::from(gateway)];
        let region = view.shows.get(&show).and_then(|record| self.names.region(&record.owner))?;
        Some(view.place(&self.names, region, show).unwrap_or(ProcessPlace { region, slot: 0 }))
    }

    /// Sends the request, for the first time or again.
    pub fn attempt(&mut self, id: u64) {
        let now = self.now;
        let Some(gateway) = self.calls.get(&id).map(|call| call.gateway) else { return };
        let Some(call) = self.calls.get_mut(&id) else { return };
        call.nth += 1;
        let (show, nth, avoid) = (call.show, call.nth, call.avoid);
        let request = call.request.clone();
        let home = ProcessPlace {
            region: self.names.region(&self.openings[usize::from(show)].home).unwrap_or(0),
            slot: 0,
        };
        let preferred = self.upstream(gateway, show).unwrap_or(home);
        let region = preferred.region;
        let other = ProcessPlace { region, slot: (preferred.slot + 1) % self.setup.slots };
        let at = if avoid == Some(preferred) { other } else { preferred };
        if let Some(call) = self.calls.get_mut(&id) {
            call.upstream = Some(at);
        }
        let unreachable = Event::ToGateway(id, Attempt { nth, outcome: Outcome::Unreachable });
        let (from, to) = (Place::Region(gateway), Place::Region(region));
        if !self.is_open(from, to) || !self.is_open(to, from) {
            self.queue.push(now + 1_000, unreachable);
            return;
        }
        if !self.processes.get(&at).is_some_and(|process| process.is_up) {
            let later = self.soon(1, 100);
            self.queue.push(later, unreachable);
            return;
        }
        let message = Message::Request { call: id, attempt: nth, show, request };
        if !self.send(from, to, Event::Arrives(at, message)) {
            let broken = Event::ToGateway(id, Attempt { nth, outcome: Outcome::Broken });
            let later = self.soon(1, 200);
            self.queue.push(later, broken);
        }
    }

    /// A process died: its connections break, and gateways notice this if the network allows.
    pub fn break_attempts(&mut self, at: ProcessPlace) {
        let broken: Vec<(u64, u32, u8)> = self
            .calls
            .iter()
            .filter(|(_, call)| call.upstream == Some(at))
            .map(|(id, call)| (*id, call.nth, call.gateway))
            .collect();
        for (id, nth, gateway) in broken {
            if self.is_open(Place::Region(at.region), Place::Region(gateway)) {
                let later = self.soon(1, 100);
                self.queue.push(later, Event::ToGateway(id, Attempt { nth, outcome: Outcome::Broken }));
            }
        }
    }

    pub fn gateway_receives(&mut self, id: u64, attempt: Attempt) {
        let now = self.now;
        let Some(call) = self.calls.get_mut(&id) else { return };
        if call.nth != attempt.nth {
            return;
        }
        let sent_to = call.upstream.take();
        match attempt.outcome {
            Outcome::Answered(ShowAnswer::NotOwner { owner, epoch }) => {
                self.not_owner(id, sent_to, owner, epoch)
            }
            Outcome::Answered(ShowAnswer::Unknown) => {
                self.counts.add("gateway: unknown");
                call.may_have_acted = true;
                if !self.again(id) {
                    self.end_call(id, Ended::Unknown);
                }
            }
            Outcome::Answered(ShowAnswer::Unavailable) => {
                self.counts.add("gateway: unavailable");
                let ended = if call.may_have_acted { Ended::Unknown } else { Ended::NotDone };
                self.end_call(id, ended);
            }
            Outcome::Answered(response) => self.end_call(id, Ended::Answered(response)),
            Outcome::Unreachable => {
                self.counts.add("gateway: unreachable");
                call.avoid = sent_to;
                let ended = if call.may_have_acted { Ended::Unknown } else { Ended::NotDone };
                if !self.again(id) {
                    self.end_call(id, ended);
                }
            }
            Outcome::Broken => {
                self.counts.add("gateway: broken");
                call.avoid = sent_to;
                call.may_have_acted = true;
                if !self.again(id) {
                    self.end_call(id, Ended::Unknown);
                }
            }
        }
        self.trace.mix(now ^ id);
    }

    /// A 421: nothing was done. Sends the request to the owner, or waits for an update from the registry.
    fn not_owner(&mut self, id: u64, sent_to: Option<ProcessPlace>, owner: u8, epoch: u64) {
        let now = self.now;
        self.counts.add("gateway: not the owner");
        let Some(call) = self.calls.get_mut(&id) else { return };
        let view = &mut self.gateways[usize::from(call.gateway)];
        let sent_to = sent_to.map(|at| at.region);
        if Some(owner) != sent_to {
            let owner = self.names.regions[usize::from(owner)].clone();
            if let Some(mut record) = view.shows.get(&call.show).cloned().filter(|r| r.epoch <= epoch) {
                (record.owner, record.epoch) = (owner, epoch);
                view.learn(call.show, &record);
            }
        }
        let known = view.shows.get(&call.show).and_then(|record| self.names.region(&record.owner));
        let ended = if call.may_have_acted { Ended::Unknown } else { Ended::NotDone };
        if known != sent_to {
            call.hops += 1;
            if call.hops > MAX_HOPS {
                self.counts.add("gateway: too many hops");
                self.end_call(id, ended);
            } else {
                self.attempt(id);
            }
            return;
        }
        self.counts.add("gateway: waits");
        call.waits += 1;
        let (waits, deadline) = (call.waits, call.deadline);
        let at = now + self.backoff(waits);
        if at < deadline {
            self.queue.push(at, Event::Again(id));
        } else {
            self.end_call(id, ended);
        }
    }

    /// Schedules a further attempt. Returns false after too many attempts, or if there is no time left.
    fn again(&mut self, id: u64) -> bool {
        let now = self.now;
        let Some(call) = self.calls.get_mut(&id) else { return true };
        call.tries += 1;
        let (tries, deadline) = (call.tries, call.deadline);
        let at = now + self.backoff(tries);
        if tries >= MAX_TRIES || at >= deadline {
            return false;
        }
        self.counts.add("gateway: again");
        self.queue.push(at, Event::Again(id));
        true
    }

    fn backoff(&mut self, nth: u32) -> Ms {
        let most = (BACKOFF_FIRST << nth.min(10)).min(BACKOFF_MAX);
        self.chance.between(most / 2, most)
    }

    /// The call's deadline has passed.
    pub fn call_lost(&mut self, id: u64) {
        if self.calls.contains_key(&id) {
            self.counts.add("gateway: deadline");
            self.end_call(id, Ended::Unknown);
        }
    }

    fn end_call(&mut self, id: u64, ended: Ended) {
        let Some(call) = self.calls.remove(&id) else { return };
        self.client_receives(&call, ended);
    }
}
