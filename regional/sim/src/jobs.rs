//! Payments and refunds under way in a process: the real saga ([`show::steps`]) with calls that may be lost,
//! late or doubled, and the reconciler that completes abandoned ones.

use std::rc::Rc;

use common::{PaymentId, RefundId};
use jiff::SignedDuration;
use show::refund_steps::{RefundCall, RefundNext, RefundSteps, Refunded};
use show::steps::{Call, Next, ProviderError, Steps, goes_back_by_provider, payment_deadline, waiting};
use show::{
    Command, CommandRecord, CommandRequest, Event as Happened, Method, Outcome, Owned, Payment,
    PaymentStatus, Show, WithId,
};

use crate::event::{
    Event, Place, ProcessPlace, ProcessRun, ProviderAnswer, ProviderCall, ProviderRecord, ShowAnswer,
};
use crate::host::Asker;
use crate::process::wall;
use crate::world::World;

/// The request that started a younger payment or refund is still working on it.
const LATE: SignedDuration = SignedDuration::from_secs(10);

/// Online payments go to a provider that chooses its own ids, and that no call reaches without the reference.
fn lacks_reference(payment: &Payment) -> bool {
    payment.method == Method::Online && payment.reference().is_none()
}

pub enum Job {
    /// A payment whose outcome is not known yet.
    Pay {
        payment: PaymentId,
        amount: i64,
        token: String,
        steps: Steps,
        lacks_reference: bool,
    },
    /// The provider's result is being journaled.
    Journal {
        payment: PaymentId,
    },
    Refund {
        refund: RefundId,
        payment: PaymentId,
        amount: i64,
        steps: RefundSteps,
    },
    SettleRefund {
        refund: RefundId,
    },
}

impl World {
    fn committed_show(&self, at: ProcessPlace, show: u8) -> Option<&Show> {
        let hosted = self.processes.get(&at)?.hosted.get(&show)?;
        let is_committed = hosted.leader.committed() > 0;
        hosted.states.as_ref().filter(|_| is_committed).map(|states| states.committed.as_ref())
    }

    /// Starts the payments and refunds that were just committed.
    pub fn pay(&mut self, who: ProcessRun, show: u8, groups: &[Rc<CommandRecord>]) {
        let (mut payments, mut refunds) = (Vec::new(), Vec::new());
        for event in groups.iter().flat_map(|group| &group.events) {
            match event {
                Happened::PaymentStarted { payment, .. } | Happened::PaymentPrepared { payment, .. } => {
                    payments.push(*payment)
                }
                Happened::RefundStarted { refund, .. } | Happened::PaymentUnclaimed { refund, .. } => {
                    refunds.push(*refund);
                }
                Happened::Canceled(cancellation) => {
                    refunds.extend(cancellation.refund.as_ref().map(|back| back.refund));
                }
                _ => {}
            }
        }
        for payment in payments {
            let found = self
                .committed_show(who.at, show)
                .and_then(|s| s.payments.get(&payment).map(WithId::to_owned));
            if let Some(payment) = found.filter(|payment| payment.is_open()) {
                if lacks_reference(&payment) {
                    let outcome = Outcome::Prepared { reference: format!("ref-{}", payment.id) };
                    let refund = RefundId::new(payment.id.show(), wall(self.now, 0), 0);
                    let command = Command::SettlePayment { payment: payment.id, outcome, chance: 0, refund };
                    self.tell(who, payment.id.show(), command, Asker::Nobody);
                    continue;
                }
                if self.chance.chance(20) {
                    // A webhook about a payment that the provider has not received yet.
                    self.webhook(who, payment.id);
                }
                self.bring_on(who, &payment, Steps::charge());
            }
        }
        for refund in refunds {
            self.give_back(who, show, refund, RefundSteps::send());
        }
    }

    fn bring_on(&mut self, who: ProcessRun, payment: &Owned<Payment>, (steps, call): (Steps, Call)) {
        let (id, amount) = (payment.id, payment.amount);
        let token = payment.token().unwrap_or_default().to_owned();
        let Some(process) = self.alive(who) else { return };
        let is_under_way = |job: &Job| match job {
            Job::Pay { payment, .. } | Job::Journal { payment } => *payment == id,
            Job::Refund { .. } | Job::SettleRefund { .. } => false,
        };
        if process.jobs.values().any(is_under_way) {
            return;
        }
        let job = self.id();
        if let Some(process) = self.alive(who) {
            process.jobs.insert(
                job,
                Job::Pay { payment: id, amount, token, steps, lacks_reference: lacks_reference(payment) },
            );
        }
        self.call_provider(who, job, call);
    }

    fn call_provider(&mut self, who: ProcessRun, job: u64, call: Call) {
        let Some(Job::Pay { payment, amount, token, lacks_reference, .. }) =
            self.processes[&who.at].jobs.get(&job)
        else {
            return;
        };
        if *lacks_reference {
            self.counts.add("saga: not prepared");
            return self.provided(who, job, &Ok(ProviderRecord::Charge(None)));
        }
        let (payment, amount) = (*payment, *amount);
        let ask = match call {
            Call::Charge => ProviderCall::Charge { payment, amount, token: token.clone() },
            Call::Find => ProviderCall::Find { payment },
            Call::Cancel => ProviderCall::Cancel { payment, amount },
        };
        self.counts.add(match call {
            Call::Charge => "provider: charge",
            Call::Find => "provider: find",
            Call::Cancel => "provider: cancel",
        });
        self.ask_provider(who, job, ask);
    }

    /// The provider answered, or did not answer in time.
    pub fn provided(&mut self, who: ProcessRun, job: u64, answer: &ProviderAnswer) {
        let Some(process) = self.processes.get_mut(&who.at) else { return };
        match process.jobs.get_mut(&job) {
            Some(Job::Pay { payment, steps, .. }) => {
                let payment = *payment;
                self.trace.say(self.now, || format!("saga: {payment} at {steps:?} receives {answer:?}"));
                let heard = answer.clone().map(|record| match record {
                    ProviderRecord::Charge(charge) => charge,
                    ProviderRecord::Refund(_) => None,
                });
                match steps.heard(heard) {
                    Next::Call(call) | Next::CallLater(call, _) => self.call_provider(who, job, call),
                    Next::Journal(outcome) => {
                        process.jobs.insert(job, Job::Journal { payment });
                        let refund = RefundId::new(payment.show(), wall(self.now, 0), self.chance32());
                        let chance = self.chance32();
                        let command = Command::SettlePayment { payment, outcome, chance, refund };
                        self.tell(who, payment.show(), command, Asker::Job(job));
                    }
                    Next::Nothing => {
                        self.counts.add("saga: nothing to do");
                        process.jobs.remove(&job);
                    }
                    Next::Stuck(_) => {
                        self.counts.add("saga: stuck");
                        process.jobs.remove(&job);
                    }
                }
            }
            Some(Job::Refund { refund, steps, .. }) => {
                let refund = *refund;
                let heard = answer.clone().map(|record| match record {
                    ProviderRecord::Refund(refunded) => refunded,
                    ProviderRecord::Charge(_) => None,
                });
                match steps.heard(heard) {
                    RefundNext::Call(call) => self.call_for_refund(who, job, call),
                    RefundNext::Known(Refunded::Pending) => {
                        self.counts.add("saga: refund pending");
                        process.jobs.remove(&job);
                    }
                    RefundNext::Known(Refunded::Done) => self.settle_refund(who, job, refund, None),
                    RefundNext::Known(Refunded::Failed(why)) => {
                        self.settle_refund(who, job, refund, Some(why));
                    }
                    RefundNext::Stuck(_) => {
                        self.counts.add("saga: refund unknown");
                        process.jobs.remove(&job);
                    }
                }
            }
            _ => {}
        }
    }

    fn settle_refund(&mut self, who: ProcessRun, job: u64, refund: RefundId, failed: Option<String>) {
        if let Some(process) = self.alive(who) {
            process.jobs.insert(job, Job::SettleRefund { refund });
        }
        self.tell(who, refund.show(), Command::SettleRefund { refund, failed }, Asker::Job(job));
    }

    pub fn chance32(&mut self) -> u32 {
        u32::try_from(self.chance.below(1 << 32)).unwrap_or(0)
    }

    fn tell(&mut self, who: ProcessRun, show: common::ShowId, command: Command, asker: Asker) {
        let Some(show) = self.names.show(show) else { return };
        let asked = Rc::new(CommandRequest { command, by: None, key: None, trace: None, from: None });
        self.ask(who, show, asked, asker);
    }

    /// A show answered a job's command.
    pub fn job_heard(&mut self, who: ProcessRun, job: u64, said: ShowAnswer) {
        let Some(process) = self.alive(who) else { return };
        let Some(done) = process.jobs.remove(&job) else { return };
        match (&said, done) {
            (ShowAnswer::Done { .. } | ShowAnswer::Already, Job::Journal { payment }) => {
                self.counts.add("saga: journaled");
                let Some(show) = self.names.show(payment.show()) else { return };
                let open: Vec<RefundId> = self.committed_show(who.at, show).map_or_else(Vec::new, |state| {
                    let of =
                        state.refunds.values().filter(|r| state.payment_of(r).id == payment && r.is_open());
                    of.map(|refund| refund.id).collect()
                });
                for refund in open {
                    self.give_back(who, show, refund, RefundSteps::settle());
                }
            }
            (ShowAnswer::Refused { refusal }, Job::Journal { payment }) => {
                self.fail("S5", format!("{payment} cannot be settled: {refusal:?}"));
            }
            (ShowAnswer::Refused { refusal }, Job::SettleRefund { refund }) => {
                self.fail("S5", format!("{refund} cannot be settled: {refusal:?}"));
            }
            (ShowAnswer::Done { .. } | ShowAnswer::Already, _) => {}
            // The reconciler of the present leader finds it.
            _ => self.counts.add("saga: left to the reconciler"),
        }
    }

    fn give_back(
        &mut self,
        who: ProcessRun,
        show: u8,
        id: RefundId,
        (steps, call): (RefundSteps, RefundCall),
    ) {
        let found = self.committed_show(who.at, show).and_then(|state| {
            let refund = state.refunds.get(&id).filter(|refund| refund.is_open())?;
            Some((refund.amount, state.payment_of(&refund).to_owned()))
        });
        let Some((amount, payment)) = found else { return };
        let Some(process) = self.alive(who) else { return };
        let is_under_way = |job: &Job| match job {
            Job::Refund { refund, .. } | Job::SettleRefund { refund } => *refund == id,
            Job::Pay { .. } | Job::Journal { .. } => false,
        };
        if process.jobs.values().any(is_under_way) {
            return;
        }
        let job = self.id();
        if !goes_back_by_provider(&payment) {
            self.counts.add("saga: given back by hand");
            self.settle_refund(who, job, id, None);
            return;
        }
        if let Some(process) = self.alive(who) {
            process.jobs.insert(job, Job::Refund { refund: id, payment: payment.id, amount, steps });
        }
        self.call_for_refund(who, job, call);
    }

    fn call_for_refund(&mut self, who: ProcessRun, job: u64, call: RefundCall) {
        let Some(Job::Refund { refund, payment, amount, .. }) = self.processes[&who.at].jobs.get(&job) else {
            return;
        };
        let (refund, payment, amount) = (*refund, *payment, *amount);
        let (what, ask) = match call {
            RefundCall::Send => ("provider: refund", ProviderCall::Refund { refund, payment, amount }),
            RefundCall::Find => ("provider: find refund", ProviderCall::FindRefund { refund }),
        };
        self.counts.add(what);
        self.ask_provider(who, job, ask);
    }

    /// A webhook is only a hint: it makes the process query the provider.
    pub fn webhook(&mut self, who: ProcessRun, payment: PaymentId) {
        self.counts.add("provider: webhook");
        self.trace.say(self.now, || format!("{who:?} receives a webhook for {payment}"));
        let Some(show) = self.names.show(payment.show()) else { return };
        let found = self
            .committed_show(who.at, show)
            .and_then(|state| state.payments.get(&payment).map(WithId::to_owned));
        if let Some(payment) = found {
            self.bring_on(who, &payment, Steps::hinted());
        }
    }

    /// Finds unfinished payments and refunds in the shows that this process leads.
    pub fn reconcile(&mut self, who: ProcessRun) {
        let now = wall(self.now, self.processes[&who.at].skew);
        let late = now - LATE;
        for show in 0..self.setup.shows {
            let Some(state) = self.committed_show(who.at, show) else { continue };
            let found = waiting(state, late);
            let open = found.payments.iter().filter_map(|id| state.payments.get(id));
            let open = open.filter(|payment| payment.status == PaymentStatus::Pending).map(|payment| {
                let is_overdue = payment_deadline(state, &payment) <= now;
                (payment.to_owned(), Steps::settle(state, &payment, now), is_overdue)
            });
            let open: Vec<_> = open.collect();
            for (payment, steps, is_overdue) in open {
                self.counts.add(if is_overdue { "saga: overdue" } else { "saga: reconciled" });
                self.bring_on(who, &payment, steps);
            }
            for refund in found.refunds {
                self.give_back(who, show, refund, RefundSteps::settle());
            }
            if found.called_off {
                let command = Command::CancelRest { limit: 3, chance: self.chance32() };
                self.tell(who, self.names.shows[usize::from(show)], command, Asker::Nobody);
            }
        }
    }

    /// Sends a call to the provider. A missing answer is reported after a while.
    fn ask_provider(&mut self, who: ProcessRun, job: u64, ask: ProviderCall) {
        let region = Place::Region(who.at.region);
        let lost = self.chance.chance(self.setup.provider) || !self.is_open(region, Place::Provider);
        // A call that timed out may still be on its way (R9).
        let late = self.chance.chance(self.setup.provider);
        if !lost {
            let at = if late { self.soon(1_000, 15_000) } else { self.soon(10, 120) };
            self.queue.push(at, Event::ToProvider(job, (!late).then_some(who), ask));
        }
        if lost || late {
            self.counts.add(if lost { "provider: call lost" } else { "provider: call late" });
            self.no_answer(who, job);
        }
    }

    pub fn no_answer(&mut self, who: ProcessRun, job: u64) {
        let answer = Rc::new(Err(ProviderError::Unknown("no answer in time".into())));
        let at = self.soon(500, 2_000);
        self.queue.push(at, Event::For(who, crate::event::ProcessEvent::Provided { job, answer }));
    }
}
