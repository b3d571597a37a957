//! Takes the step of a saga to the leader of another journal, and interrupts it on the way there or back.

use std::rc::Rc;

use domain::CommandRequest;
use domain::work::{Fault, Step, started_jobs};
use types::JournalId;

use self::Interruption::{Late, Lost, RegionLost, Unanswered};
use crate::counts::Counts;
use crate::event::{Event, Ms, Place, ProcessRun, ShowAnswer};
use crate::leaders::ReplyTo;
use crate::world::World;
use crate::{faults, gift_orders, steps, tills};

const TIMEOUT: Ms = 3_000;

#[derive(Clone, Copy, Debug, PartialEq)]
enum Interruption {
    /// The step never arrives.
    Lost,
    /// It arrives after its timeout, when other attempts have gone on.
    Late,
    /// It is committed, and the response is lost.
    Unanswered,
    /// Its journal's region fails while the entry is on its way to the others.
    RegionLost,
}

/// A call without a response.
pub struct Forwarded {
    caller: ProcessRun,
    journal: u8,
    step: Step,
    request: Rc<CommandRequest>,
    interruption: Option<Interruption>,
}

/// Those of baskets and gift orders, which must be interrupted in every way.
fn name(step: &Step) -> Option<&'static str> {
    if let Step::Basket(_, step) = step { Some(tills::step_name(step)) } else { gift_orders::step_name(step) }
}

impl Counts {
    /// The interruptions of these steps, and the other events, that never happened.
    pub(crate) fn missing_with_steps(&self, steps: &[&str], others: &[&str]) -> Vec<String> {
        let interrupted = steps
            .iter()
            .flat_map(|step| [Lost, Late, Unanswered, RegionLost].map(|how| format!("step: {step} {how:?}")));
        interrupted
            .chain(others.iter().map(|what| (*what).to_owned()))
            .filter(|what| self.of(what) == 0)
            .collect()
    }

    fn interrupted(&mut self, step: &Step, how: Interruption) {
        self.add_named(format!("step: {} {how:?}", name(step).unwrap_or("other")));
    }
}

impl World {
    pub fn forward(
        &mut self,
        caller: ProcessRun,
        number: u64,
        step: Step,
        to: JournalId,
        request: CommandRequest,
    ) {
        let interruption = self.choose_interruption(&step);
        self.trace.log(self.now, || format!("saga: step {number} goes to {to}, {interruption:?}"));
        // The caller notices a broken connection at once.
        let patience = if interruption.is_some() && self.chance.chance(500) { 1 } else { TIMEOUT };
        self.end_step(self.now + patience, caller, number, Err(Fault::Unreachable));
        let Some(journal) = self.names.journal(to).filter(|_| !self.is_stalled(&step)) else { return };
        let at = match interruption {
            Some(Lost) => return self.counts.interrupted(&step, Lost),
            Some(Late) => self.soon(TIMEOUT, 15_000),
            _ => self.soon(0, self.setup.latency.1),
        };
        self.forwarded
            .insert(number, Forwarded { caller, journal, step, request: Rc::new(request), interruption });
        self.queue.push(at, Event::ForwardArrives(number));
        self.queue.push(at + TIMEOUT, Event::ForwardTimesOut(number));
    }

    fn choose_interruption(&mut self, step: &Step) -> Option<Interruption> {
        let (passes, each) = match name(step) {
            Some("begin" | "refuse" | "hold" | "commit" | "sell" | "finish") => (88, 4),
            Some(_) => (25, 4),
            None => (1_000 - self.setup.provider, self.setup.provider),
        };
        let is_fatal =
            name(step) == Some(self.tills.fatal_step) && self.databases.iter().all(|store| store.is_up);
        let weights = [
            (passes, None),
            (each, Some(Lost)),
            (each, Some(Late)),
            (each, Some(Unanswered)),
            (100 * u64::from(is_fatal), Some(RegionLost)),
        ];
        self.chance.weighed(&weights).flatten().filter(|_| self.healed_at.is_none())
    }

    fn reaches(&mut self, from: u8, to: ProcessRun) -> bool {
        let now = self.now;
        self.is_open(Place::Region(from), Place::Region(to.at.region))
            && self.alive(to).is_some_and(|process| process.paused_until <= now)
    }

    pub fn forward_arrives(&mut self, number: u64) {
        let Forwarded { caller, journal, ref step, ref request, interruption } = self.forwarded[&number];
        let (step, request) = (step.clone(), request.clone());
        let Some(at) = self.upstream(caller.at.region, journal) else { return };
        let leader = self.processes[&at].run_id();
        if !self.reaches(caller.at.region, leader) {
            return;
        }
        let entries =
            |world: &Self| world.processes[&at].led_shows.get(&journal).map_or(0, |led| led.log.len());
        let before = entries(self);
        self.enqueue_command(leader, journal, request, ReplyTo::Forwarded(number));
        if interruption == Some(RegionLost) && entries(self) > before && self.healed_at.is_none() {
            self.counts.interrupted(&step, RegionLost);
            self.faults.push(faults::Fault::RegionLost(at.region));
            self.strike(self.faults.len() - 1);
        }
    }

    /// The other leader has responded. Without a definite result, the call ends by its timeout.
    pub fn forward_returns(&mut self, leader: ProcessRun, number: u64, answer: &ShowAnswer) {
        let Some(Forwarded { caller, journal, step, interruption, .. }) = self.forwarded.remove(&number)
        else {
            return;
        };
        let Some(state) = self.committed_state(leader.at, journal) else { return };
        let Some(decided) = self.decided(leader, journal, answer) else { return };
        let jobs = started_jobs(decided.as_deref().unwrap_or_default());
        let (result, is_new) =
            (steps::reply(&step, state, decided), matches!(answer, ShowAnswer::Done { .. }));
        match (&step, &result) {
            (Step::Basket(id, step), Ok(reply)) => self.check_basket_step(*id, step, reply, is_new),
            _ => self.start_jobs(leader, journal, jobs),
        }
        match interruption {
            Some(Late) => self.counts.interrupted(&step, Late),
            Some(Unanswered) if is_new => self.counts.interrupted(&step, Unanswered),
            _ if self.reaches(leader.at.region, caller) => self.end_step(self.now, caller, number, result),
            _ => {}
        }
    }
}
