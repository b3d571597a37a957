//! Carries out the steps of the real saga runner ([`domain::work`]) for requests, webhooks and the reconciler. A runner
//! lives in the memory of its process, so only the journal's pending work survives a crash.

use std::ops::ControlFlow::{Break, Continue};
use std::rc::Rc;

use domain::gift_book::Debit;
use domain::vouchers::{VoucherCommand, VoucherEvent};
use domain::work::{
    Env, Fault, Job, Refunded, Reply, Runner, Source, Step, StepResult, Trigger, payment_deadline,
    started_jobs,
};
use domain::{Aggregate, Command, Event as Happened, Outcome, Refusal, SalesCommand, Settler, ShowCommand};
use types::PaymentId;

use crate::event::{Event, Ms, ProcessEvent, ProcessRun, ShowAnswer};
use crate::leaders::ReplyTo;
use crate::process::wall;
use crate::steps;
use crate::tills::is_timeout;
use crate::world::World;

/// Few, so that faults interrupt the cancellation of a show.
const CANCELED_AT_ONCE: usize = 3;

/// A saga under way.
pub struct Task {
    pub job: Job,
    pub journal: u8,
    /// `None` until the day has answered a cashier's request.
    pub runner: Option<Runner>,
    pub has_cashier: bool,
    /// The step that it waits for.
    pub step: Option<Step>,
}

impl Task {
    pub fn new(journal: u8, job: Job, runner: Runner) -> Self {
        Self { job, journal, runner: Some(runner), has_cashier: false, step: None }
    }
}

impl World {
    /// Starts the sagas of a client's command that was just committed.
    pub fn follow_request(&mut self, process: ProcessRun, journal: u8, events: &[Happened]) {
        for event in events {
            if let Happened::PaymentStarted { payment, method, .. } = *event
                && matches!(method.facts().settler, Settler::Provider | Settler::Book)
            {
                if self.chance.chance(20) {
                    // A webhook about a payment that the provider has not received yet.
                    self.webhook(process, payment);
                }
                self.start_job(process, journal, Job::Payment(payment), Trigger::Started);
            } else if let Happened::Voucher(event) = event
                && let VoucherEvent::Requested { id, voucher, .. } = **event
            {
                self.spawn(process, Task::new(journal, Job::Voucher(id), Runner::redeem(id, voucher)));
            }
        }
        self.start_jobs(process, journal, started_jobs(events));
    }

    pub fn webhook(&mut self, process: ProcessRun, payment: PaymentId) {
        self.counts.add("provider: webhook");
        self.trace.log(self.now, || format!("{process:?} receives a webhook for {payment}"));
        if let Some(journal) = self.names.journal(payment.journal()) {
            self.start_job(process, journal, Job::Payment(payment), Trigger::Hint);
        }
    }

    /// Resumes the work that is due in the journals that this process leads.
    pub fn reconcile(&mut self, process: ProcessRun) {
        let now = wall(self.now, self.processes[&process.at].skew);
        for journal in 0..self.setup.shows {
            let Some(state) = self.committed_state(process.at, journal) else { continue };
            let is_overdue =
                |id| state.sales().is_some_and(|sales| payment_deadline(sales, &sales.payments[&id]) <= now);
            let due = state.pending().filter(|(at, _)| *at <= now).map(|(_, job)| match job {
                Job::Payment(id) if is_overdue(id) => (job, "saga: overdue"),
                Job::Payment(_) => (job, "saga: reconciled"),
                Job::Basket(_) => (job, "basket: reconciled"),
                _ => (job, "saga: other work reconciled"),
            });
            for (job, what) in due.collect::<Vec<_>>() {
                self.counts.add(what);
                self.start_job(process, journal, job, Trigger::Resumed);
            }
            self.compare_disputes(process, journal);
        }
    }

    pub fn start_jobs(&mut self, process: ProcessRun, journal: u8, jobs: Vec<Job>) {
        for job in jobs {
            self.start_job(process, journal, job, Trigger::Started);
        }
    }

    pub fn start_job(&mut self, process: ProcessRun, journal: u8, job: Job, trigger: Trigger) {
        if !self.processes[&process.at].tasks.values().any(|task| task.job == job && !task.has_cashier) {
            self.spawn(process, Task::new(journal, job, Runner::new(job, trigger)));
        }
    }

    pub fn spawn(&mut self, process: ProcessRun, task: Task) {
        self.advance(process, task, Ok(Reply::Done));
    }

    /// Delivers the result of a step at a later time. Only the first result of a step counts.
    pub fn end_step(&mut self, at: Ms, process: ProcessRun, step: u64, result: StepResult) {
        self.queue.push(at, Event::For(process, ProcessEvent::StepEnds { step, result: Box::new(result) }));
    }

    pub fn resume(&mut self, process: ProcessRun, step: u64, result: StepResult) {
        let Some(mut task) = self.alive(process).and_then(|process| process.tasks.remove(&step)) else {
            return;
        };
        self.trace.log(self.now, || format!("saga: step {step} ends with {result:?}"));
        if let Some(step) = &task.step {
            self.check_result(step, &result);
        }
        if let (true, Ok(Reply::Basket { basket: Some(basket), .. })) = (task.has_cashier, &result) {
            task.runner.get_or_insert_with(|| Runner::basket((**basket).clone()));
            self.tell_cashier(basket);
        }
        self.advance(process, task, result);
    }

    fn advance(&mut self, process: ProcessRun, mut task: Task, last: StepResult) {
        let Some(runner) = &mut task.runner else { return };
        let chance = [self.chance32(), self.chance32()];
        let env = Env {
            journal: self.committed_state(process.at, task.journal).map(|state| state as &dyn Source),
            now: wall(self.now, self.processes[&process.at].skew),
            version: self.version(self.names.journals[usize::from(task.journal)]),
            chance,
            batch: CANCELED_AT_ONCE,
        };
        let next = runner.next(last.clone(), &env);
        self.counts.add(match (task.job, last, &next) {
            (Job::Payment(_), _, Break(Err(Fault::Provider(_)))) => "saga: stuck",
            (Job::Payment(_), Ok(Reply::Charge(None)), Break(Ok(_))) => "saga: nothing to do",
            (Job::Refund(_), _, Break(Err(Fault::Provider(_)))) => "saga: refund unknown",
            (Job::Refund(_), Ok(Reply::Done), Continue(Step::Sales(_))) => "saga: given back by hand",
            (Job::Basket(_), Err(_), Continue(_)) => "basket: step skipped",
            (_, _, Continue(Step::Basket(_, step))) if is_timeout(step) => "basket: timed out",
            (_, _, Break(Err(_))) => "saga: left to the reconciler",
            _ => "saga: advanced",
        });
        match (next, task.job) {
            (Continue(step), _) => self.begin_step(process, task, step),
            (Break(Ok(_)), Job::Payment(payment)) => self.fetch_gift_card(process, task.journal, payment),
            (Break(_), _) => {}
        }
    }

    pub fn begin_step(&mut self, process: ProcessRun, task: Task, step: Step) {
        let (number, journal) = (self.id(), task.journal);
        self.trace
            .log(self.now, || format!("saga: {process:?} begins step {number} of {:?}: {step:?}", task.job));
        let Some(alive) = self.alive(process) else { return };
        alive.tasks.insert(number, Task { step: Some(step.clone()), ..task });
        let own = self.names.journals[usize::from(journal)];
        match (steps::request(&step, own, wall(self.now, 0), self.chance32()), step) {
            (Some((_, request)), Step::Sales(_) | Step::Show { .. }) => {
                self.enqueue_command(process, journal, Rc::new(request), ReplyTo::Saga(number));
            }
            (Some((to, request)), step) => self.forward(process, number, step, to, request),
            (None, Step::Pause(pause)) => {
                self.end_step(self.now + pause.as_millis() as Ms, process, number, Ok(Reply::Done))
            }
            (None, Step::Fork(jobs, _)) => {
                self.start_jobs(process, journal, jobs);
                let at = self.soon(1, 200);
                self.end_step(at, process, number, Ok(Reply::Done));
            }
            (None, Step::MailGift(order)) => self.mail_gift(process, number, order),
            (None, step) => self.call_provider(process, number, step),
        }
    }

    /// The events or the refusal of a command that this process has answered. `None` if the outcome is unknown.
    pub fn decided(
        &self,
        leader: ProcessRun,
        journal: u8,
        answer: &ShowAnswer,
    ) -> Option<Result<Vec<Happened>, Refusal>> {
        match answer {
            ShowAnswer::Done { .. } | ShowAnswer::Already => {
                Some(Ok(self.events_of(leader.at, journal, answer)))
            }
            ShowAnswer::Refused { refusal } => Some(Err(refusal.clone())),
            _ => None,
        }
    }

    pub fn own_command_returns(&mut self, process: ProcessRun, number: u64, answer: &ShowAnswer) {
        let Some(Task { journal, step: Some(step), .. }) = self.processes[&process.at].tasks.get(&number)
        else {
            return;
        };
        let known = self.committed_state(process.at, *journal).zip(self.decided(process, *journal, answer));
        let result =
            known.map_or(Err(Fault::Unreachable), |(state, decided)| steps::reply(step, state, decided));
        self.end_step(self.now, process, number, result);
    }

    /// Counts the result of a step. A journal must accept the outcome of each of its payments and refunds (S5).
    fn check_result(&mut self, step: &Step, result: &StepResult) {
        let what = match (step, result) {
            (Step::Sales(SalesCommand::SettlePayment { outcome: Outcome::Disputed(_), .. }), _) => return,
            (
                Step::Sales(command) | Step::Show { command: Command::Sales(command), .. },
                Err(Fault::Refused(why)),
            ) => {
                return self.fail("S5", format!("{command:?} is refused: {why}"));
            }
            (Step::Sales(SalesCommand::SettlePayment { .. }), Ok(_)) => "saga: journaled",
            (Step::Show { command: Command::Show(ShowCommand::Voucher(command)), .. }, Ok(_)) => {
                match command {
                    VoucherCommand::Apply(_) => "voucher: redeemed",
                    VoucherCommand::Return(_) => "voucher: released",
                    _ => "voucher: dropped",
                }
            }
            (_, Ok(Reply::Refund(Some(Refunded::Pending)))) => "saga: refund pending",
            (_, Ok(Reply::Book { debit: Some(Debit::Taken { .. }), .. })) => "gift card: charged",
            _ => return,
        };
        self.counts.add(what);
    }
}
