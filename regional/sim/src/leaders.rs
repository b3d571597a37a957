//! Leads shows: does what `engine::leaders` does around the pure cores, without tasks and waiting. A command is
//! decided against the decided state, proposed, and answered only when it is committed (R1).

use std::collections::VecDeque;
use std::rc::Rc;

use domain::{CommandRecord, CommandRequest, Event as Happened, JournalState, Refusal};
use replication::{Ballot, Effect, Entry, Leader, Reply, Request, Rule, Rules, Term, Why};

use crate::event::{
    Event, Inquiry, Message, Ms, Outcome, Place, ProcessEvent, ProcessPlace, ProcessRun, ShowAnswer,
    StoreWork,
};
use crate::fold::fold_in;
use crate::kind::{Payload, Sim};
use crate::process::wall;
use crate::trace;
use crate::world::World;

/// An attempt to lead is abandoned after this time.
const PATIENCE: Ms = 4_000;
const RESEND_AFTER: Ms = 500;
/// How long a leader may refuse commands, and answer reads without a stamp, after a majority has answered it.
pub const LEASE: Ms = 2_000;

/// One attempt of one process to lead one show and, if it succeeds, the leadership.
pub struct LedShow {
    pub leader: Leader<Sim>,
    pub since: Ms,
    resent_at: Ms,
    /// Set once the log is chosen and folded.
    pub states: Option<States>,
    /// The whole log, as it was chosen and extended.
    pub log: Vec<Entry<Sim>>,
    pub mailbox: Vec<(Rc<CommandRequest>, ReplyTo)>,
    /// The caller that found the show without a leader.
    begun_by: ReplyTo,
    pub under_way: VecDeque<Batch>,
    /// Negative answers that wait for the proof that no other process leads.
    pub unproven: Vec<Waiting>,
}

pub struct States {
    pub decided: Rc<JournalState>,
    pub committed: Rc<JournalState>,
}

/// A caller, its answer, and when the answer was decided.
pub struct Waiting {
    pub reply_to: ReplyTo,
    pub answer: Answer,
    pub since: Ms,
}

pub struct Batch {
    pub seq: u64,
    pub groups: Vec<Rc<CommandRecord>>,
    pub waiting: Vec<Waiting>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplyTo {
    Call {
        call: u64,
        attempt: u32,
    },
    /// A saga of this process, by the number of its step.
    Saga(u64),
    Forwarded(u64),
    Discard,
}

/// The answer that a caller receives once its batch is committed.
pub enum Answer {
    Group { index: usize, repeated: bool },
    Before { seq: u64, index: u32 },
    Already,
    Refused(Refusal),
}

impl World {
    /// A request about a show reached this process.
    pub fn handle_call(&mut self, run_id: ProcessRun, call: u64, attempt: u32, show: u8, request: Inquiry) {
        let reply_to = ReplyTo::Call { call, attempt };
        if let Some(patience) = self.setup.patience {
            let timed_out = Event::For(run_id, ProcessEvent::TimedOut { show, call, attempt });
            self.queue.push(self.now + patience, timed_out);
        }
        self.trace.log(self.now, || format!("{run_id:?} receives call {call}, attempt {attempt}"));
        match request {
            Inquiry::Command(request) => self.enqueue_command(run_id, show, request, reply_to),
            Inquiry::Read => self.read(run_id, show, reply_to),
        }
    }

    pub fn enqueue_command(
        &mut self,
        run_id: ProcessRun,
        show: u8,
        request: Rc<CommandRequest>,
        reply_to: ReplyTo,
    ) {
        if let Err(response) = self.ensure_leader(run_id, show, reply_to) {
            self.answer(run_id, reply_to, response);
            return;
        }
        if let Some(led_show) = self.processes.get_mut(&run_id.at).and_then(|p| p.led_shows.get_mut(&show)) {
            led_show.mailbox.push((request, reply_to));
        }
        self.decide_all(run_id.at, show);
    }

    fn read(&mut self, run_id: ProcessRun, show: u8, reply_to: ReplyTo) {
        if let Err(response) = self.ensure_leader(run_id, show, reply_to) {
            self.answer(run_id, reply_to, response);
            return;
        }
        let now = self.now;
        let response = match self.processes[&run_id.at].led_shows.get(&show) {
            Some(LedShow { leader, states: Some(states), .. }) if leader.committed() > 0 => {
                let stamped = !leader.holds_lease(now, LEASE);
                ShowAnswer::Read { epoch: leader.ballot().epoch, seq: states.committed.seq(), stamped }
            }
            _ => ShowAnswer::Unavailable,
        };
        if matches!(response, ShowAnswer::Read { stamped: false, .. }) {
            self.check_known(run_id, show, now.saturating_sub(LEASE));
        }
        self.answer(run_id, reply_to, response);
    }

    /// Ensures that this process leads the show, or tries to. Err: why it does not.
    fn ensure_leader(&mut self, run_id: ProcessRun, show: u8, reply_to: ReplyTo) -> Result<(), ShowAnswer> {
        let process = &self.processes[&run_id.at];
        let Some(record) = process.view.shows.get(&show) else { return Err(ShowAnswer::Unavailable) };
        let owner = self.names.region(&record.owner).unwrap_or(0);
        if owner != run_id.at.region {
            return Err(ShowAnswer::NotOwner { owner, epoch: record.epoch });
        }
        if !process.led_shows.contains_key(&show) {
            self.try_to_lead(run_id, show, reply_to);
        }
        if self.processes[&run_id.at].led_shows.contains_key(&show) {
            Ok(())
        } else {
            Err(ShowAnswer::Unavailable)
        }
    }

    fn try_to_lead(&mut self, run_id: ProcessRun, show: u8, begun_by: ReplyTo) {
        let now = self.now;
        let rules = self.rules;
        let Some(process) = self.alive(run_id) else { return };
        let (Some(record), true) = (process.view.shows.get(&show).cloned(), process.session.is_some()) else {
            return;
        };
        if process.connection.is_none() || process.rests.get(&show).is_some_and(|until| *until > now) {
            return;
        }
        let mut ballot = process.ballots.next(record.epoch);
        while ballot.attempt <= process.beyond && rules.holds(Rule::BallotOnce) {
            ballot = process.ballots.next(record.epoch);
        }
        // A region whose record has not arrived yet is taken to have its first store.
        let known = process.view.incarnations.clone();
        let incarnations =
            (0..self.setup.regions).map(|no| (no, known.get(&no).copied().unwrap_or(0))).collect();
        let term = Term {
            ballot,
            own: run_id.at.region,
            replicas: self.names.regions_of(&record.replicas),
            prior: self.names.regions_of(&record.prior),
            incarnations,
        };
        self.counts.add("lead: try");
        self.trace.log(now, || format!("{run_id:?} tries to lead show {show} with {ballot:?}"));
        let (leader, effects) = Leader::start(rules, self.limits(), term);
        let led_show = LedShow {
            leader,
            since: now,
            resent_at: now,
            states: None,
            log: Vec::new(),
            mailbox: Vec::new(),
            begun_by,
            under_way: VecDeque::new(),
            unproven: Vec::new(),
        };
        if let Some(process) = self.alive(run_id) {
            process.led_shows.insert(show, led_show);
        }
        self.carry_out(run_id.at, show, effects);
    }

    /// A caller timed out. Its command is dropped if it was not decided; the attempt to lead the show
    /// continues.
    pub fn timed_out(&mut self, run_id: ProcessRun, show: u8, reply_to: ReplyTo) {
        let Some(led_show) = self.alive(run_id).and_then(|process| process.led_shows.get_mut(&show)) else {
            return;
        };
        let had = led_show.mailbox.len();
        led_show.mailbox.retain(|(_, waiting)| *waiting != reply_to);
        if led_show.mailbox.len() < had {
            self.counts.add("leader: a caller timed out");
            self.answer(run_id, reply_to, ShowAnswer::Unavailable);
        }
        if self.setup.callers_cancel() {
            self.cancel_attempt_of(run_id, show, reply_to);
        }
    }

    /// The defect that [`crate::Emphasis::TimeoutsCancel`] reintroduces: the attempt ends with its caller,
    /// and the next caller in the queue, which has little time left, starts another.
    fn cancel_attempt_of(&mut self, run_id: ProcessRun, show: u8, reply_to: ReplyTo) {
        let Some(process) = self.alive(run_id) else { return };
        let is_own = |led_show: &LedShow| !led_show.leader.is_leading() && led_show.begun_by == reply_to;
        if !process.led_shows.get(&show).is_some_and(is_own) {
            return;
        }
        let Some(canceled) = process.led_shows.remove(&show) else { return };
        for (request, next) in canceled.mailbox {
            self.enqueue_command(run_id, show, request, next);
        }
    }

    /// Does the periodic work for every show that is led here, and for those that should be.
    pub fn drive(&mut self, run_id: ProcessRun) {
        let now = self.now;
        for show in 0..self.setup.shows {
            let Some(process) = self.alive(run_id) else { return };
            let Some(led_show) = process.led_shows.get_mut(&show) else {
                self.lead_in_background(run_id, show);
                continue;
            };
            let leads = led_show.leader.is_leading();
            if !leads && now > led_show.since + PATIENCE {
                self.counts.add("lead: gave up");
                self.rest(run_id.at, show);
                self.stand_down(run_id.at, show);
            } else if !leads && now >= led_show.resent_at + RESEND_AFTER {
                led_show.resent_at = now;
                self.on_leader(run_id.at, show, Leader::resend_all);
            } else if leads {
                self.on_leader(run_id.at, show, |leader| leader.tick(now));
                self.decide_all(run_id.at, show);
                self.expire(run_id, show);
                self.prove(run_id.at, show);
            }
        }
    }

    /// New owners lead without a request, so that returning replicas catch up. Of a region's processes, the
    /// one leads to which the gateways send the show's requests.
    fn lead_in_background(&mut self, run_id: ProcessRun, show: u8) {
        if self.setup.callers_cancel() {
            return;
        }
        let process = &self.processes[&run_id.at];
        let Some(record) = process.view.shows.get(&show) else { return };
        let own = self.names.region(&record.owner) == Some(run_id.at.region);
        if own && process.view.place(&self.names, run_id.at.region, show) == Some(run_id.at) {
            self.try_to_lead(run_id, show, ReplyTo::Discard);
        }
    }

    /// A random pause before the next attempt.
    fn rest(&mut self, at: ProcessPlace, show: u8) {
        let until = self.soon(20, 400);
        if let Some(process) = self.processes.get_mut(&at) {
            process.rests.insert(show, until);
        }
    }

    pub fn on_leader(
        &mut self,
        at: ProcessPlace,
        show: u8,
        act: impl FnOnce(&mut Leader<Sim>) -> Vec<Effect<Sim>>,
    ) {
        let led_show = self.processes.get_mut(&at).and_then(|process| process.led_shows.get_mut(&show));
        let Some(led_show) = led_show else { return };
        let effects = act(&mut led_show.leader);
        self.carry_out(at, show, effects);
    }

    /// An answer arrived, from the local store or a peer.
    pub fn handle_reply(&mut self, run_id: ProcessRun, region: u8, show: u8, reply: Reply<Sim>) {
        self.counts.answer(&reply.answer);
        self.trace.log(self.now, || {
            format!(
                "{run_id:?} receives for show {show} from region {region}: {:?} {}",
                reply.ballot,
                trace::short(&reply.answer)
            )
        });
        if let Some(process) = self.alive(run_id)
            && let replication::Answer::Refused { promised } = &reply.answer
        {
            process.beyond = process.beyond.max(promised.attempt);
        }
        let ballot = reply.ballot;
        if ballot.session == 0 {
            self.reported(run_id, region, show, reply);
            return;
        }
        self.on_leader(run_id.at, show, |leader| leader.answered(&region, reply));
        self.prove(run_id.at, show);
        self.decide_all(run_id.at, show);
    }

    pub fn own_unknown(&mut self, run_id: ProcessRun, show: u8, ballot: Ballot) {
        self.on_leader(run_id.at, show, |leader| {
            if leader.ballot() == ballot { leader.own_unknown() } else { Vec::new() }
        });
        // If the result of a fold was lost, the attempt starts again.
        let chosen = self.processes[&run_id.at].led_shows.get(&show).is_some_and(|led_show| {
            led_show.leader.is_chosen() && led_show.leader.ballot() == ballot && led_show.states.is_none()
        });
        if chosen {
            self.rest(run_id.at, show);
            self.stand_down(run_id.at, show);
        }
    }

    pub fn carry_out(&mut self, at: ProcessPlace, show: u8, effects: Vec<Effect<Sim>>) {
        for effect in effects {
            let Some(process) = self.processes.get(&at).filter(|process| process.is_up) else { return };
            let run_id = process.run_id();
            match effect {
                Effect::Send { to, request } if to == at.region => {
                    self.counts.request(&request);
                    self.submit(run_id, show, StoreWork::Own(request));
                }
                Effect::Send { to, request } => {
                    self.counts.request(&request);
                    self.send_to_peer(run_id, to, show, request);
                }
                Effect::Chosen { last } => {
                    self.counts.add("lead: chosen");
                    let led_show = self.processes.get(&at).and_then(|process| process.led_shows.get(&show));
                    let Some(ballot) = led_show.map(|led_show| led_show.leader.ballot()) else { return };
                    self.submit(run_id, show, StoreWork::Fold { ballot, last });
                }
                Effect::Committed { upto } => self.committed(run_id, show, upto),
                Effect::Settled { epoch } => {
                    let journal = self.names.journals[usize::from(show)];
                    let command = Box::new(raft::state::Command::Settled { journal, epoch });
                    let message = crate::event::ToRegistry::Command { from: Some(run_id), command };
                    self.send(Place::Region(at.region), Place::Registry, Event::ToRegistry(message));
                }
                Effect::Stopped(why) => self.stopped(at, show, &why),
            }
        }
    }

    /// Sends a request to a process of the region that is alive, as far as this process knows.
    pub fn send_to_peer(&mut self, run_id: ProcessRun, to: u8, show: u8, request: Request<Sim>) {
        let Some(at) = self.processes[&run_id.at].view.place(&self.names, to, show) else { return };
        self.trace.log(self.now, || {
            format!("{run_id:?} to {at:?}, show {show}: {}", trace::describe_request(&request))
        });
        let message = Message::Replication { from: run_id, show, request };
        self.send(Place::Region(run_id.at.region), Place::Region(to), Event::Arrives(at, message));
    }

    pub fn stand_down(&mut self, at: ProcessPlace, show: u8) {
        self.on_leader(at, show, |leader| leader.stop(Why::Registry));
    }

    /// The attempt or the leadership is over: decided commands have an unknown outcome, the others had no
    /// effect.
    fn stopped(&mut self, at: ProcessPlace, show: u8, why: &Why) {
        self.counts.stopped(why);
        if *why == Why::Contradiction {
            self.fail("S4", format!("a leader of show {show} found contradictory journals"));
        }
        self.rest(at, show);
        let Some(process) = self.processes.get_mut(&at) else { return };
        let run_id = process.run_id();
        let Some(led_show) = process.led_shows.remove(&show) else { return };
        self.trace.log(self.now, || format!("{run_id:?} stops leading show {show}: {why:?}"));
        for Waiting { reply_to, .. } in led_show.under_way.into_iter().flat_map(|batch| batch.waiting) {
            self.answer(run_id, reply_to, ShowAnswer::Unknown);
        }
        for (_, reply_to) in led_show.mailbox {
            self.answer(run_id, reply_to, ShowAnswer::Unavailable);
        }
        // A negative answer that is not sent: nothing was done in either case.
        for Waiting { reply_to, .. } in led_show.unproven {
            self.answer(run_id, reply_to, ShowAnswer::Unavailable);
        }
    }

    /// The chosen log was read: folds it, and begins to lead.
    pub fn folded(&mut self, run_id: ProcessRun, show: u8, ballot: Ballot, log: Option<Vec<Entry<Sim>>>) {
        let (now, skew) = (self.now, self.processes[&run_id.at].skew);
        let led_show = self.processes[&run_id.at].led_shows.get(&show);
        if !led_show.is_some_and(|led_show| led_show.leader.ballot() == ballot && led_show.leader.is_chosen())
        {
            return;
        }
        let Some(mut log) = log else {
            self.on_leader(run_id.at, show, |leader| leader.stop(Why::OwnStore));
            return;
        };
        let state = match self.truths[usize::from(show)].fold(&log) {
            Ok(state) => state,
            Err(why) => {
                self.fail("S1", format!("show {show}: a chosen log does not fold: {why}"));
                return;
            }
        };
        self.chose(show, ballot, &log);
        let mut groups = Vec::new();
        let at = state.as_ref().map_or(wall(now, skew), |state| state.last_at().max(wall(now, skew)));
        let led = Happened::Led { epoch: ballot.epoch, session: ballot.session, attempt: ballot.attempt };
        let group =
            |events| Rc::new(CommandRecord { at, by: None, key: None, trace: None, from: None, events });
        groups.push(group(vec![led]));
        if state.is_none() {
            let events = &self.openings[usize::from(show)].events;
            groups.extend(events.iter().map(|event| group(vec![event.clone()])));
        }
        let led = Payload::new(groups);
        let last = log.last().map(Entry::mark).unwrap_or_default();
        let entry = last.next(ballot, led.clone());
        let mut decided = state;
        if self.rules.holds(Rule::LedEntry) || decided.is_none() {
            if fold_in(&mut decided, &entry).is_err() {
                return;
            }
            log.push(entry);
        }
        let Some(decided) = decided else { return };
        self.counts.add("lead: began");
        self.trace.log(now, || format!("{run_id:?} leads show {show} from {} on", log.len()));
        let Some(led_show) = self.processes.get_mut(&run_id.at).and_then(|p| p.led_shows.get_mut(&show))
        else {
            return;
        };
        // Nothing is visible before the first entry is committed.
        led_show.states = Some(States { committed: decided.clone(), decided });
        led_show.log = log;
        let mut effects = led_show.leader.begin(led.clone(), now);
        if !self.rules.holds(Rule::LedEntry) && led_show.log.len() == 1 {
            // Only the rule is broken: a show must still be created.
            if let Ok((_, more)) = led_show.leader.propose(led) {
                effects.extend(more);
            }
        }
        self.carry_out(run_id.at, show, effects);
        self.decide_all(run_id.at, show);
    }

    pub fn answer(&mut self, run_id: ProcessRun, reply_to: ReplyTo, response: ShowAnswer) {
        match reply_to {
            ReplyTo::Discard => {}
            ReplyTo::Forwarded(step) => self.forward_returns(run_id, step, &response),
            ReplyTo::Saga(step) => self.own_command_returns(run_id, step, &response),
            ReplyTo::Call { call, attempt } => {
                self.report_store(run_id.at, call, &response);
                let Some(region) = self.calls.get(&call).map(|call| call.gateway) else { return };
                let outcome = crate::event::Attempt { nth: attempt, outcome: Outcome::Answered(response) };
                let (from, to) = (Place::Region(run_id.at.region), Place::Region(region));
                let arrives = self.send(from, to, Event::ToGateway(call, outcome));
                if !arrives && self.is_open(from, to) {
                    let broken = crate::event::Attempt { nth: attempt, outcome: Outcome::Broken };
                    let at = self.soon(1, 100);
                    self.queue.push(at, Event::ToGateway(call, broken));
                }
            }
        }
    }
}
