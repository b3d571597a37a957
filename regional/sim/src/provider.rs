//! The payment provider: its books, and its failures to answer. It keeps a provider's guarantees: one charge
//! for each id, no capture of a canceled charge, and no refunds beyond the captured amount. But like a real one it
//! soon forgets that it has seen a refund's id, and then refunds again.

use std::collections::BTreeMap;

use domain::work::{
    Call, Charge, ChargeStatus, Prepared, ProviderError, ProviderRefund, RefundCall, Refunded, Reply, Step,
};
use domain::{Dispute, DisputeStatus, Method, PaymentStatus};
use types::{PaymentId, RefundId};

use crate::event::{Event, Message, Ms, Place, ProcessRun};
use crate::world::World;

/// How long the provider recognizes a repeated refund: longer than any call can be under way.
const KEY_KEPT: Ms = 30_000;

#[derive(Clone, Debug)]
pub struct Booked {
    pub amount: i64,
    pub status: ChargeStatus,
    pub refunded: i64,
}

#[derive(Clone, Debug)]
pub struct BookedRefund {
    pub id: RefundId,
    pub payment: PaymentId,
    pub amount: i64,
    pub status: Refunded,
    at: Ms,
}

#[derive(Default)]
pub struct Provider {
    pub charges: BTreeMap<PaymentId, Booked>,
    pub refunds: Vec<BookedRefund>,
    pub disputes: BTreeMap<PaymentId, Dispute>,
}

impl Provider {
    fn charge(&mut self, payment: PaymentId, amount: i64, token: &str) -> Booked {
        let status = match token {
            "late" | "abandoned" | "rejected" => ChargeStatus::Pending,
            "declined" | "fickle" => ChargeStatus::Declined,
            _ => ChargeStatus::Succeeded,
        };
        let new = Booked { amount, status, refunded: 0 };
        self.charges.entry(payment).or_insert(new).clone()
    }

    fn cancel(&mut self, payment: PaymentId, amount: i64) -> Booked {
        let new = Booked { amount, status: ChargeStatus::Canceled, refunded: 0 };
        let booked = self.charges.entry(payment).or_insert(new);
        if booked.status == ChargeStatus::Pending {
            booked.status = ChargeStatus::Canceled;
        }
        booked.clone()
    }

    /// Refunds an amount, with this result if the refund is possible.
    fn refund(
        &mut self,
        id: RefundId,
        payment: PaymentId,
        amount: i64,
        status: Refunded,
        now: Ms,
    ) -> Result<Refunded, ProviderError> {
        if let Some(known) = self.refunds.iter().rfind(|refund| refund.id == id && now < refund.at + KEY_KEPT)
        {
            return Ok(known.status.clone());
        }
        let refused = |why: &str| Err(ProviderError::Refused(why.to_owned()));
        let Some(booked) = self.charges.get_mut(&payment) else { return refused("no such charge") };
        if booked.status != ChargeStatus::Succeeded {
            return refused("charge_not_captured");
        }
        if amount > booked.amount - booked.refunded {
            return refused("amount_too_large");
        }
        let is_disputed =
            self.disputes.get(&payment).is_some_and(|dispute| dispute.status != DisputeStatus::Won);
        let status = if is_disputed { Refunded::Failed("charge_disputed".into()) } else { status };
        if !matches!(status, Refunded::Failed(_)) {
            booked.refunded += amount;
        }
        self.refunds.push(BookedRefund { id, payment, amount, status: status.clone(), at: now });
        Ok(status)
    }
}

fn charge_record(payment: PaymentId, booked: &Booked) -> Reply {
    Reply::Charge(Some(Charge {
        id: payment.to_string(),
        status: booked.status,
        reason: None,
        action_url: None,
    }))
}

impl World {
    /// Sends a call to the provider. A missing answer is reported after a while.
    pub fn call_provider(&mut self, run_id: ProcessRun, number: u64, step: Step) {
        // Online payments go to a provider that chooses its own ids, and that no call reaches without the reference.
        let is_online =
            |id| self.acknowledged_payment(id).is_some_and(|payment| payment.method == Method::Online);
        let what = match &step {
            Step::Prepare(id) if !is_online(*id) => return self.resume(run_id, number, Ok(Reply::Done)),
            Step::Charge { payment, .. } if is_online(payment.id) && payment.reference().is_none() => {
                self.counts.add("saga: not prepared");
                return self.resume(run_id, number, Ok(Reply::Charge(None)));
            }
            Step::Charge { call: Call::Charge, .. } => "provider: charge",
            Step::Charge { call: Call::Find, .. } => "provider: find",
            Step::Charge { call: Call::Cancel, .. } => "provider: cancel",
            Step::Refund { call: RefundCall::Send, .. } => "provider: refund",
            Step::Refund { call: RefundCall::Find, .. } => "provider: find refund",
            _ => "provider: prepare",
        };
        self.counts.add(what);
        let region = Place::Region(run_id.at.region);
        let lost = self.chance.chance(self.setup.provider) || !self.is_open(region, Place::Provider);
        // A call that timed out may still be on its way (R9).
        let late = self.chance.chance(self.setup.provider);
        if !lost {
            let at = if late { self.soon(1_000, 15_000) } else { self.soon(10, 120) };
            self.queue.push(at, Event::ToProvider(number, (!late).then_some(run_id), Box::new(step)));
        }
        if lost || late {
            self.counts.add(if lost { "provider: call lost" } else { "provider: call late" });
            self.no_answer(run_id, number);
        }
    }

    fn no_answer(&mut self, run_id: ProcessRun, number: u64) {
        let at = self.soon(500, 2_000);
        self.end_step(at, run_id, number, Err(ProviderError::Unknown("no answer in time".into()).into()));
    }

    /// A call reached the provider. `run_id` is the process that still waits for the answer, if any.
    pub fn provider_receives(&mut self, number: u64, run_id: Option<ProcessRun>, step: Step) {
        let now = self.now;
        let answer = match step {
            Step::Prepare(id) => {
                Ok(Reply::Prepared(Prepared { reference: format!("ref-{id}"), action_url: None }))
            }
            Step::Charge { call: Call::Charge, ref payment, amount } => {
                let (payment, amount, token) =
                    (payment.id, amount.amount, payment.token().unwrap_or_default());
                let is_new = !self.provider.charges.contains_key(&payment);
                if is_new && self.chance.chance(self.setup.provider / 3) {
                    let error = if self.chance.chance(600) {
                        self.counts.add("provider: busy");
                        ProviderError::Busy(std::time::Duration::from_millis(100))
                    } else {
                        self.counts.add("provider: refused");
                        ProviderError::Refused("answered 422".into())
                    };
                    self.send_provider_answer(number, run_id, Err(error));
                    return;
                }
                let booked = self.provider.charge(payment, amount, token);
                // A provider may later capture a charge that it declined. An abandoned one stays pending.
                if is_new && ["late", "fickle"].contains(&token) {
                    let at = self.soon(500, 6_000);
                    self.queue.push(at, Event::Late(payment));
                }
                if is_new && ["rejected", "disputed"].contains(&token) {
                    self.plan_bank_decision(payment);
                }
                if !is_new && booked.status == ChargeStatus::Canceled {
                    self.counts.add("provider: late charge defeated");
                }
                self.trace.log(now, || format!("provider: charge {payment} {:?}", booked.status));
                Ok(charge_record(payment, &booked))
            }
            Step::Charge { call: Call::Find, payment, .. } => {
                let found = self.provider.charges.get(&payment.id);
                Ok(found.map_or(Reply::Charge(None), |booked| charge_record(payment.id, booked)))
            }
            Step::Charge { call: Call::Cancel, payment, amount } => {
                Ok(charge_record(payment.id, &self.provider.cancel(payment.id, amount.amount)))
            }
            Step::Refund {
                call: RefundCall::Send,
                refund: ProviderRefund { id: refund, payment, amount, .. },
            } => {
                self.trace.log(now, || format!("provider: refund {refund} of {payment}"));
                let status = self.fate_of_refund();
                let refunded = self.provider.refund(refund, payment, amount.amount, status, now);
                if matches!(refunded, Ok(Refunded::Pending)) {
                    let at = self.soon(500, 9_000);
                    self.queue.push(at, Event::RefundEnds(refund));
                }
                refunded.map(|status| Reply::Refund(Some(status)))
            }
            Step::Refund { call: RefundCall::Find, refund } => {
                let found = self.provider.refunds.iter().rfind(|booked| booked.id == refund.id);
                Ok(Reply::Refund(found.map(|booked| booked.status.clone())))
            }
            other => unreachable!("the provider has no call for {other:?}"),
        };
        self.send_provider_answer(number, run_id, answer);
    }

    fn fate_of_refund(&mut self) -> Refunded {
        match self.chance.below(100) {
            0..5 => Refunded::Failed("the card is closed".into()),
            5..20 => Refunded::Pending,
            _ => Refunded::Done,
        }
    }

    /// The customer's bank accepts or returns the money of a pending refund.
    pub fn refund_ends(&mut self, id: RefundId) {
        let fails = self.chance.chance(300);
        let is_pending = |booked: &&mut BookedRefund| booked.id == id && booked.status == Refunded::Pending;
        let Some(refund) = self.provider.refunds.iter_mut().find(is_pending) else { return };
        refund.status = if fails { Refunded::Failed("the card is closed".into()) } else { Refunded::Done };
        if fails && let Some(charge) = self.provider.charges.get_mut(&refund.payment) {
            charge.refunded -= refund.amount;
        }
    }

    fn send_provider_answer(
        &mut self,
        number: u64,
        run_id: Option<ProcessRun>,
        answer: Result<Reply, ProviderError>,
    ) {
        let Some(run_id) = run_id else { return };
        let open = self.is_open(Place::Provider, Place::Region(run_id.at.region));
        if !open || self.chance.chance(self.setup.provider) {
            self.counts.add("provider: answer lost");
            self.no_answer(run_id, number);
            return;
        }
        let at = self.soon(10, 120);
        self.end_step(at, run_id, number, answer.map_err(Into::into));
    }

    /// Captures a late charge, and sends webhooks about it: some lost, some late, several at once, and again
    /// until the show has recorded the capture.
    pub fn comes_true(&mut self, payment: PaymentId) {
        let Some(booked) = self.provider.charges.get_mut(&payment) else { return };
        if booked.status == ChargeStatus::Canceled {
            return;
        }
        booked.status = ChargeStatus::Succeeded;
        let known = self.acknowledged_payment(payment).map(|payment| payment.status);
        if !matches!(known, None | Some(PaymentStatus::Pending | PaymentStatus::Failed)) {
            return;
        }
        let again = self.soon(2_000, 5_000);
        self.queue.push(again, Event::Late(payment));
        for _ in 0..self.chance.below(4) {
            // Through any gateway, to the process that the gateway takes for the owner's.
            let gateway = u8::try_from(self.chance.below(self.setup.regions.into())).unwrap_or(0);
            let at = self.names.journal(payment.journal()).and_then(|show| self.upstream(gateway, show));
            if let Some(at) = at.filter(|at| self.is_open(Place::Provider, Place::Region(at.region))) {
                let late = self.soon(10, 8_000);
                self.queue.push(late, Event::Arrives(at, Message::Webhook { payment }));
            }
        }
    }
}
