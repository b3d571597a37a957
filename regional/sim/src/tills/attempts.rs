//! Makes the real steps of a basket ([`Run`]) for a request or the reconciler, and interrupts them.

use std::rc::Rc;

use domain::baskets::{Action, Basket, BasketCommand, Goods, Run, Status, Step};
use domain::book::BookCommand;
use domain::{CommandRequest, ShowStatus};
use jiff::Timestamp;
use types::BasketId;

use super::TillEvent;
use crate::event::{ProcessRun, ShowAnswer};
use crate::faults::Fault;
use crate::forward::TIMEOUT;
use crate::leaders::ReplyTo;
use crate::process::wall;
use crate::world::World;

/// The attempt ends, or goes on without this step.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Interruption {
    /// The step never arrives.
    Lost,
    /// It arrives after other attempts have gone on.
    Late,
    /// It is committed, and the response is lost.
    Unanswered,
    /// Its journal's region fails while the entry is on its way to the others.
    RegionLost,
}

pub(super) const INTERRUPTIONS: [Interruption; 4] =
    [Interruption::Lost, Interruption::Late, Interruption::Unanswered, Interruption::RegionLost];

pub(super) const STEPS: [&str; 13] = [
    "begin", "refuse", "hold", "redeem", "take", "commit", "sell", "issue", "abort", "release", "unredeem",
    "put back", "finish",
];

fn name(step: &Step) -> &'static str {
    match &step.action {
        Action::Basket(BasketCommand::Begin { .. }) => "begin",
        Action::Basket(BasketCommand::Refuse { .. }) => "refuse",
        Action::Basket(BasketCommand::Hold { .. }) => "hold",
        Action::Book(BookCommand::Redeem { .. }) => "redeem",
        Action::Book(BookCommand::Take { .. }) => "take",
        Action::Basket(BasketCommand::Commit(_)) => "commit",
        Action::Basket(BasketCommand::Sell { .. }) => "sell",
        Action::Basket(BasketCommand::IssueCard { .. }) => "issue",
        Action::Basket(BasketCommand::Abort { .. }) => "abort",
        Action::Basket(BasketCommand::Release { .. }) => "release",
        Action::Book(BookCommand::Release { .. }) => "unredeem",
        Action::Basket(BasketCommand::UndoDebit(_)) => "put back",
        Action::Basket(BasketCommand::Finish(_)) => "finish",
        other => unreachable!("`STEPS` lacks {other:?}"),
    }
}

#[derive(Clone)]
pub(super) struct Attempt {
    pub id: BasketId,
    process: ProcessRun,
    /// Whether a cashier waits for it.
    is_request: bool,
    /// `None` during the first step of a request.
    basket: Option<Basket>,
    run: Run,
    step: Step,
    interruption: Option<Interruption>,
}

impl World {
    pub(super) fn request_basket(&mut self, process: ProcessRun, id: BasketId, step: Step) {
        if self.alive(process).is_some() {
            let run = Run::default();
            self.send_step(Attempt {
                id,
                process,
                is_request: true,
                basket: None,
                run,
                step,
                interruption: None,
            });
        }
    }

    pub fn reconcile_baskets(&mut self, process: ProcessRun, journal: u8, now: Timestamp) {
        let Some(day) = self.committed_show(process.at, journal) else { return };
        let due: Vec<_> =
            day.baskets().unfinished().filter(|basket| basket.due_at() <= now).cloned().collect();
        for basket in due {
            self.counts.add("basket: reconciled");
            self.next_step(process, false, basket, Run::default());
        }
    }

    fn next_step(&mut self, process: ProcessRun, is_request: bool, basket: Basket, mut run: Run) {
        let Some(step) = run.next(&basket, wall(self.now, self.processes[&process.at].skew)) else {
            if is_request && basket.is_finished {
                self.tell_cashier(basket);
            }
            return;
        };
        // A request that cannot undo the basket tells the outcome too.
        if is_request && basket.status == Status::Aborted {
            self.tell_cashier(basket.clone());
        }
        if matches!(step.action, Action::Basket(BasketCommand::Abort { failure: None, .. })) {
            self.counts.add("basket: timed out");
        }
        self.send_step(Attempt {
            id: basket.id,
            process,
            is_request,
            basket: Some(basket),
            run,
            step,
            interruption: None,
        });
    }

    fn send_step(&mut self, mut attempt: Attempt) {
        use Interruption::{Late, Lost, RegionLost, Unanswered};
        let step = name(&attempt.step);
        if step == "commit" && self.now < self.tills.sales[&attempt.id].stalled_until {
            return;
        }
        let is_fatal = step == self.tills.fatal_step && self.databases.iter().all(|store| store.is_up);
        let is_frequent = ["begin", "refuse", "hold", "commit", "sell", "finish"].contains(&step);
        let weights = [
            (if is_frequent { 88 } else { 25 }, None),
            (4, Some(Lost)),
            (4, Some(Late)),
            (4, Some(Unanswered)),
            (100 * u64::from(is_fatal), Some(RegionLost)),
        ];
        attempt.interruption = self.chance.weighed(&weights).flatten().filter(|_| self.healed_at.is_none());
        self.trace.log(self.now, || {
            format!("{}: {step} in {}, {:?}", attempt.id, attempt.step.journal, attempt.interruption)
        });
        if attempt.interruption.is_some() && self.chance.chance(500) {
            self.skip_step(attempt.clone());
        }
        let delay = match attempt.interruption {
            Some(Lost) => return self.count_interruption(step, Lost),
            Some(Late) => (TIMEOUT, 15_000),
            _ => (0, self.setup.latency.1),
        };
        let number = self.id();
        self.tills.attempts.insert(number, attempt);
        self.plan_till_event(delay, TillEvent::StepArrives(number));
    }

    fn skip_step(&mut self, Attempt { id, process, is_request, basket, mut run, step, .. }: Attempt) {
        if let Some(basket) = basket.filter(|_| step.journal != id.show()) {
            self.counts.add("basket: step skipped");
            run.skip();
            self.next_step(process, is_request, basket, run);
        }
    }

    fn count_interruption(&mut self, step: &str, how: Interruption) {
        self.counts.add_named(format!("basket: {step} {how:?}"));
    }

    pub(super) fn step_arrives(&mut self, number: u64) {
        self.plan_till_event((TIMEOUT, TIMEOUT), TillEvent::StepTimesOut(number));
        let Attempt { process, ref step, interruption, .. } = self.tills.attempts[&number];
        let request =
            CommandRequest { command: step.command(), by: step.by, key: None, trace: None, from: None };
        let (step, Some(journal)) = (name(step), self.names.show(step.journal)) else { return };
        let Some(at) = self.upstream(process.at.region, journal) else { return };
        let leader = self.processes[&at].run_id();
        if !self.reaches(process.at.region, leader) {
            return;
        }
        let entries =
            |world: &Self| world.processes[&at].led_shows.get(&journal).map_or(0, |led| led.log.len());
        let before = entries(self);
        self.enqueue_command(leader, journal, Rc::new(request), ReplyTo::Basket(number));
        if interruption == Some(Interruption::RegionLost)
            && entries(self) > before
            && self.healed_at.is_none()
        {
            self.count_interruption(step, Interruption::RegionLost);
            self.faults.push(Fault::RegionLost(at.region));
            self.strike(self.faults.len() - 1);
        }
    }

    pub fn step_returns(&mut self, leader: ProcessRun, number: u64, response: ShowAnswer) {
        let Some(mut attempt) = self.tills.attempts.remove(&number) else { return };
        let (step, is_new) = (name(&attempt.step), matches!(response, ShowAnswer::Done { .. }));
        let refusal = match response {
            ShowAnswer::Done { .. } | ShowAnswer::Already => None,
            ShowAnswer::Refused { refusal } => Some(refusal),
            _ => return,
        };
        match attempt.interruption {
            Some(how @ Interruption::Late) => return self.count_interruption(step, how),
            Some(how @ Interruption::Unanswered) if is_new => return self.count_interruption(step, how),
            _ if !self.reaches(leader.at.region, attempt.process) => return,
            _ => {}
        }
        let journal = self.names.show(attempt.step.journal);
        let Some(state) = journal.and_then(|journal| self.committed_show(leader.at, journal)) else { return };
        let (failure, is_canceled) =
            (attempt.step.failure(state, refusal), state.status == ShowStatus::Canceled);
        let was_decided = attempt.basket.as_ref().is_some_and(|basket| basket.status != Status::Begun);
        let Some(basket) = state.baskets().get(attempt.id).cloned().or(attempt.basket) else { return };
        match (&failure, &attempt.step.action) {
            (Some(why), _) if was_decided => {
                self.fail("S5", format!("{} is decided, but `{step}` fails: {}", basket.id, why.detail))
            }
            (Some(_), _) => self.counts.add_named(format!("basket: {step} fails")),
            (_, Action::Basket(BasketCommand::Sell { .. })) if is_new && is_canceled => {
                self.counts.add("basket: sold in a canceled show")
            }
            (_, Action::Basket(BasketCommand::Sell { part, .. })) if part.goods == Goods::Reservation => {
                self.counts.add("basket: pays a reservation")
            }
            (_, Action::Basket(BasketCommand::Abort { .. })) if basket.status == Status::Committed => {
                self.counts.add("basket: abandoned, but sold")
            }
            _ => {}
        }
        attempt.run.advance(failure);
        self.next_step(attempt.process, attempt.is_request, basket, attempt.run);
    }
}
