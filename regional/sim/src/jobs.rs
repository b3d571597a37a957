//! Payments and refunds under way in a process: the real saga ([`domain::steps`]) with calls that may be lost,
//! late or doubled, and the reconciler that completes abandoned ones.

use std::rc::Rc;

use domain::refund_steps::{RefundCall, RefundNext, RefundSteps, Refunded};
use domain::steps::{Call, Next, ProviderError, Steps, goes_back_by_provider, payment_deadline, waiting};
use domain::vouchers::VoucherEvent;
use domain::{
    Command, CommandRecord, CommandRequest, Event as Happened, Method, Outcome, Owned, Payment,
    PaymentStatus, Show, WithId,
};
use jiff::SignedDuration;
use types::{PaymentId, RefundId};

use crate::event::{
    Event, Place, ProcessPlace, ProcessRun, ProviderAnswer, ProviderCall, ProviderRecord, ShowAnswer,
};
use crate::leaders::ReplyTo;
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
    pub fn committed_show(&self, at: ProcessPlace, show: u8) -> Option<&Show> {
        let led_show = self.processes.get(&at)?.led_shows.get(&show)?;
        let is_committed = led_show.leader.committed() > 0;
        led_show.states.as_ref().filter(|_| is_committed).and_then(|states| states.committed.as_show())
    }

    /// Starts the payments and refunds that were just committed.
    pub fn pay(&mut self, run_id: ProcessRun, show: u8, groups: &[Rc<CommandRecord>]) {
        let (mut payments, mut refunds) = (Vec::new(), Vec::new());
        for event in groups.iter().flat_map(|group| &group.events) {
            match event {
                Happened::PaymentStarted { payment, .. } | Happened::PaymentPrepared { payment, .. } => {
                    payments.push(*payment)
                }
                Happened::Voucher(event) => {
                    if let VoucherEvent::Requested { id, voucher, .. } = **event {
                        self.redeem(run_id, id, voucher);
                    }
                }
                _ => refunds.extend(event.started_refund()),
            }
        }
        for payment in payments {
            let found = self
                .committed_show(run_id.at, show)
                .and_then(|s| s.payments.get(&payment).map(WithId::to_owned));
            if let Some(payment) = found.filter(|payment| payment.is_open()) {
                if lacks_reference(&payment) {
                    let outcome = Outcome::Prepared { reference: format!("ref-{}", payment.id) };
                    let refund = RefundId::new(payment.id.show(), wall(self.now, 0), 0);
                    let command = Command::SettlePayment { payment: payment.id, outcome, chance: 0, refund };
                    self.execute_internal(run_id, payment.id.show(), command, ReplyTo::Discard);
                    continue;
                }
                if self.chance.chance(20) {
                    // A webhook about a payment that the provider has not received yet.
                    self.webhook(run_id, payment.id);
                }
                self.start_payment_job(run_id, &payment, Steps::charge());
            }
        }
        for refund in refunds {
            self.start_refund_job(run_id, show, refund, RefundSteps::send());
        }
    }

    fn start_payment_job(
        &mut self,
        run_id: ProcessRun,
        payment: &Owned<Payment>,
        (steps, call): (Steps, Call),
    ) {
        let (id, amount) = (payment.id, payment.amount);
        let token = payment.token().unwrap_or_default().to_owned();
        let Some(process) = self.alive(run_id) else { return };
        let is_under_way = |job: &Job| match job {
            Job::Pay { payment, .. } | Job::Journal { payment } => *payment == id,
            Job::Refund { .. } | Job::SettleRefund { .. } => false,
        };
        if process.jobs.values().any(is_under_way) {
            return;
        }
        let job = self.id();
        if let Some(process) = self.alive(run_id) {
            process.jobs.insert(
                job,
                Job::Pay { payment: id, amount, token, steps, lacks_reference: lacks_reference(payment) },
            );
        }
        self.call_provider(run_id, job, call);
    }

    fn call_provider(&mut self, run_id: ProcessRun, job: u64, call: Call) {
        let Some(Job::Pay { payment, amount, token, lacks_reference, .. }) =
            self.processes[&run_id.at].jobs.get(&job)
        else {
            return;
        };
        if *lacks_reference {
            self.counts.add("saga: not prepared");
            return self.provided(run_id, job, &Ok(ProviderRecord::Charge(None)));
        }
        let (payment, amount) = (*payment, *amount);
        let provider_call = match call {
            Call::Charge => ProviderCall::Charge { payment, amount, token: token.clone() },
            Call::Find => ProviderCall::Find { payment },
            Call::Cancel => ProviderCall::Cancel { payment, amount },
        };
        self.counts.add(match call {
            Call::Charge => "provider: charge",
            Call::Find => "provider: find",
            Call::Cancel => "provider: cancel",
        });
        self.send_to_provider(run_id, job, provider_call);
    }

    /// The provider answered, or did not answer in time.
    pub fn provided(&mut self, run_id: ProcessRun, job: u64, answer: &ProviderAnswer) {
        let Some(process) = self.processes.get_mut(&run_id.at) else { return };
        match process.jobs.get_mut(&job) {
            Some(Job::Pay { payment, steps, .. }) => {
                let payment = *payment;
                self.trace.log(self.now, || format!("saga: {payment} at {steps:?} receives {answer:?}"));
                let call_result = answer.clone().map(|record| match record {
                    ProviderRecord::Charge(charge) => charge,
                    ProviderRecord::Refund(_) => None,
                });
                match steps.advance(call_result) {
                    Next::Call(call) | Next::CallLater(call, _) => self.call_provider(run_id, job, call),
                    Next::Journal(outcome) => {
                        process.jobs.insert(job, Job::Journal { payment });
                        let refund = RefundId::new(payment.show(), wall(self.now, 0), self.chance32());
                        let chance = self.chance32();
                        let command = Command::SettlePayment { payment, outcome, chance, refund };
                        self.execute_internal(run_id, payment.show(), command, ReplyTo::Job(job));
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
                let call_result = answer.clone().map(|record| match record {
                    ProviderRecord::Refund(refunded) => refunded,
                    ProviderRecord::Charge(_) => None,
                });
                match steps.advance(call_result) {
                    RefundNext::Call(call) => self.call_for_refund(run_id, job, call),
                    RefundNext::Known(Refunded::Pending) => {
                        self.counts.add("saga: refund pending");
                        process.jobs.remove(&job);
                    }
                    RefundNext::Known(Refunded::Done) => self.settle_refund(run_id, job, refund, None),
                    RefundNext::Known(Refunded::Failed(why)) => {
                        self.settle_refund(run_id, job, refund, Some(why));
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

    fn settle_refund(&mut self, run_id: ProcessRun, job: u64, refund: RefundId, failed: Option<String>) {
        if let Some(process) = self.alive(run_id) {
            process.jobs.insert(job, Job::SettleRefund { refund });
        }
        self.execute_internal(
            run_id,
            refund.show(),
            Command::SettleRefund { refund, failed },
            ReplyTo::Job(job),
        );
    }

    pub fn chance32(&mut self) -> u32 {
        u32::try_from(self.chance.below(1 << 32)).unwrap_or(0)
    }

    pub fn execute_internal(
        &mut self,
        run_id: ProcessRun,
        show: types::ShowId,
        command: Command,
        reply_to: ReplyTo,
    ) {
        let Some(show) = self.names.show(show) else { return };
        let request = Rc::new(CommandRequest { command, by: None, key: None, trace: None, from: None });
        self.enqueue_command(run_id, show, request, reply_to);
    }

    /// A show answered a job's command.
    pub fn job_receives(&mut self, run_id: ProcessRun, job: u64, response: ShowAnswer) {
        let Some(process) = self.alive(run_id) else { return };
        let Some(done) = process.jobs.remove(&job) else { return };
        match (&response, done) {
            (ShowAnswer::Done { .. } | ShowAnswer::Already, Job::Journal { payment }) => {
                self.counts.add("saga: journaled");
                let Some(show) = self.names.show(payment.show()) else { return };
                let open: Vec<RefundId> =
                    self.committed_show(run_id.at, show).map_or_else(Vec::new, |state| {
                        let of = state
                            .refunds
                            .values()
                            .filter(|r| state.payment_of(r).id == payment && r.is_open());
                        of.map(|refund| refund.id).collect()
                    });
                for refund in open {
                    self.start_refund_job(run_id, show, refund, RefundSteps::settle());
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

    fn start_refund_job(
        &mut self,
        run_id: ProcessRun,
        show: u8,
        id: RefundId,
        (steps, call): (RefundSteps, RefundCall),
    ) {
        let found = self.committed_show(run_id.at, show).and_then(|state| {
            let refund = state.refunds.get(&id).filter(|refund| refund.is_open())?;
            Some((refund.amount, state.payment_of(&refund).to_owned()))
        });
        let Some((amount, payment)) = found else { return };
        let Some(process) = self.alive(run_id) else { return };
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
            self.settle_refund(run_id, job, id, None);
            return;
        }
        if let Some(process) = self.alive(run_id) {
            process.jobs.insert(job, Job::Refund { refund: id, payment: payment.id, amount, steps });
        }
        self.call_for_refund(run_id, job, call);
    }

    fn call_for_refund(&mut self, run_id: ProcessRun, job: u64, call: RefundCall) {
        let Some(Job::Refund { refund, payment, amount, .. }) = self.processes[&run_id.at].jobs.get(&job)
        else {
            return;
        };
        let (refund, payment, amount) = (*refund, *payment, *amount);
        let (what, provider_call) = match call {
            RefundCall::Send => ("provider: refund", ProviderCall::Refund { refund, payment, amount }),
            RefundCall::Find => ("provider: find refund", ProviderCall::FindRefund { refund }),
        };
        self.counts.add(what);
        self.send_to_provider(run_id, job, provider_call);
    }

    /// A webhook is only a hint: it makes the process query the provider.
    pub fn webhook(&mut self, run_id: ProcessRun, payment: PaymentId) {
        self.counts.add("provider: webhook");
        self.trace.log(self.now, || format!("{run_id:?} receives a webhook for {payment}"));
        let Some(show) = self.names.show(payment.show()) else { return };
        let found = self
            .committed_show(run_id.at, show)
            .and_then(|state| state.payments.get(&payment).map(WithId::to_owned));
        if let Some(payment) = found {
            self.start_payment_job(run_id, &payment, Steps::hinted());
        }
    }

    /// Finds unfinished payments and refunds in the shows that this process leads.
    pub fn reconcile(&mut self, run_id: ProcessRun) {
        let now = wall(self.now, self.processes[&run_id.at].skew);
        let late = now - LATE;
        for show in 0..self.setup.shows {
            let Some(state) = self.committed_show(run_id.at, show) else { continue };
            let found = waiting(state, late);
            let open = found.payments.iter().filter_map(|id| state.payments.get(id));
            let open = open.filter(|payment| payment.status == PaymentStatus::Pending).map(|payment| {
                let is_overdue = payment_deadline(state, &payment) <= now;
                (payment.to_owned(), Steps::settle(state, &payment, now), is_overdue)
            });
            let open: Vec<_> = open.collect();
            for (payment, steps, is_overdue) in open {
                self.counts.add(if is_overdue { "saga: overdue" } else { "saga: reconciled" });
                self.start_payment_job(run_id, &payment, steps);
            }
            for refund in found.refunds {
                self.start_refund_job(run_id, show, refund, RefundSteps::settle());
            }
            self.reconcile_vouchers(run_id, show, now);
            self.reconcile_baskets(run_id, show, now);
            self.compare_disputes(run_id, show);
            if found.called_off {
                let command = Command::CancelRest { limit: 3, chance: self.chance32() };
                self.execute_internal(run_id, self.names.shows[usize::from(show)], command, ReplyTo::Discard);
            }
        }
    }

    /// Sends a call to the provider. A missing answer is reported after a while.
    fn send_to_provider(&mut self, run_id: ProcessRun, job: u64, provider_call: ProviderCall) {
        let region = Place::Region(run_id.at.region);
        let lost = self.chance.chance(self.setup.provider) || !self.is_open(region, Place::Provider);
        // A call that timed out may still be on its way (R9).
        let late = self.chance.chance(self.setup.provider);
        if !lost {
            let at = if late { self.soon(1_000, 15_000) } else { self.soon(10, 120) };
            self.queue.push(at, Event::ToProvider(job, (!late).then_some(run_id), provider_call));
        }
        if lost || late {
            self.counts.add(if lost { "provider: call lost" } else { "provider: call late" });
            self.no_answer(run_id, job);
        }
    }

    pub fn no_answer(&mut self, run_id: ProcessRun, job: u64) {
        let answer = Rc::new(Err(ProviderError::Unknown("no answer in time".into())));
        let at = self.soon(500, 2_000);
        self.queue.push(at, Event::For(run_id, crate::event::ProcessEvent::Provided { job, answer }));
    }
}
