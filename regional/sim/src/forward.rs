//! Calls from the leader of a show to the leader of another journal: to a book for gift cards and vouchers, and to the old
//! show of an exchange. The other leader responds from its committed state.

use domain::book::{BookCommand, Debit, VoucherUse};
use domain::exchange::ExchangeCommand;
use domain::refund_steps::Refunded;
use domain::steps::{Charge, ChargeStatus};
use domain::vouchers::{RedemptionStatus, VoucherCommand};
use domain::{Command, Method, Show};
use jiff::Timestamp;
use types::{GiftCodeId, PaymentId, RedemptionId, RefundId, ShowId};

use crate::event::{Event, Ms, Place, ProcessRun, ProviderCall, ProviderRecord, ShowAnswer};
use crate::leaders::ReplyTo;
use crate::process::wall;
use crate::world::World;

pub const TIMEOUT: Ms = 3_000;

/// A call without a response.
pub struct Forwarded {
    caller: ProcessRun,
    journal: u8,
    purpose: Purpose,
}

/// The numbers are those of the caller's jobs.
#[derive(Clone, Copy)]
enum Purpose {
    Payment(u64, PaymentId),
    Refund(u64, RefundId),
    Redeem(RedemptionId),
    Release(RedemptionId),
}

fn for_book(command: BookCommand) -> Command {
    Command::Book(Box::new(command))
}

impl World {
    /// The acknowledged state of a journal.
    pub fn acknowledged(&self, id: ShowId) -> Option<&Show> {
        self.truths[usize::from(self.names.show(id)?)].show()
    }

    /// Passes the call on if a journal is the payment's provider, and returns whether that is so.
    pub fn forward_call(&mut self, job: u64, caller: Option<ProcessRun>, call: &ProviderCall) -> bool {
        let (payment, purpose) = match *call {
            ProviderCall::Charge { payment, .. }
            | ProviderCall::Find { payment }
            | ProviderCall::Cancel { payment, .. } => (payment, Purpose::Payment(job, payment)),
            ProviderCall::Refund { refund, payment, .. } => (payment, Purpose::Refund(job, refund)),
            // The provider finds nothing, so the refund is sent again. Journals never forget its id.
            ProviderCall::FindRefund { .. } => return false,
        };
        let method = self
            .acknowledged(payment.show())
            .and_then(|show| show.payments.get(&payment))
            .map(|found| found.method);
        let command = match method {
            Some(Method::GiftCard) => self.book_command(payment, call),
            Some(Method::Exchange) => self.exchange_command(payment, call),
            _ => return false,
        };
        match (command, caller) {
            (Some((journal, command)), _) => self.forward(caller, journal, command, purpose),
            (None, Some(caller)) => self.no_answer(caller, job),
            (None, None) => {}
        }
        true
    }

    fn book_command(&self, payment: PaymentId, call: &ProviderCall) -> Option<(ShowId, Command)> {
        let show = self.acknowledged(payment.show())?;
        let plan = &show.plan;
        let command = match *call {
            ProviderCall::Charge { amount, ref token, .. } => {
                for_book(BookCommand::Take { payment, card: token.parse().ok()?, amount: plan.money(amount) })
            }
            ProviderCall::Cancel { .. } => for_book(BookCommand::Cancel { payment }),
            ProviderCall::Refund { refund, amount, .. } => {
                for_book(BookCommand::PutBack { refund, payment, amount })
            }
            // A command without an effect makes the leader prove that it still leads, as a query does.
            ProviderCall::Find { .. } | ProviderCall::FindRefund { .. } => Command::ExpireDue,
        };
        Some((show.book_of(show.payments.get(&payment)?.value()), command))
    }

    fn exchange_command(&mut self, payment: PaymentId, call: &ProviderCall) -> Option<(ShowId, Command)> {
        let chance = self.chance32();
        let show = self.acknowledged(payment.show())?;
        let successor = show.reservation_of(show.payments.get(&payment)?.value());
        let old = show.trade_in(&successor)?.reservation.show();
        let first = RefundId::new(old, wall(self.now, 0), chance);
        let command = match *call {
            ProviderCall::Refund { refund, .. } => {
                ExchangeCommand::PutBack(show.put_back_for(refund)?.1, first)
            }
            _ => ExchangeCommand::Take(show.take_for(payment)?, first),
        };
        Some((old, Command::Exchange(Box::new(command))))
    }

    pub fn redeem(&mut self, caller: ProcessRun, redemption: RedemptionId, voucher: GiftCodeId) {
        let command = for_book(BookCommand::Redeem { redemption, voucher });
        self.forward(Some(caller), voucher.show(), command, Purpose::Redeem(redemption));
    }

    /// Drops the redemptions whose request has ended, and returns the uses that discount no seat.
    pub fn reconcile_vouchers(&mut self, run_id: ProcessRun, show: u8, now: Timestamp) {
        let Some(state) = self.committed_show(run_id.at, show) else { return };
        let due = state.redemptions.iter().filter(|(_, found)| found.due_at().is_some_and(|at| at <= now));
        let due: Vec<_> = due.map(|(id, found)| (*id, *found)).collect();
        let book = state.plan.facts.cinema.book();
        let version = self.version(book);
        for (redemption, found) in due {
            if found.status == RedemptionStatus::Requested {
                self.execute_internal(
                    run_id,
                    redemption.show(),
                    Command::Voucher(VoucherCommand::Drop(redemption)),
                    ReplyTo::Discard,
                );
            } else {
                self.forward(
                    Some(run_id),
                    book,
                    for_book(found.release(version)),
                    Purpose::Release(redemption),
                );
            }
        }
    }

    /// `caller` is `None` for a call that arrives after its timeout.
    fn forward(&mut self, caller: Option<ProcessRun>, to: ShowId, command: Command, purpose: Purpose) {
        let Some(journal) = self.names.show(to) else { return };
        let (id, from) = (self.id(), caller.map_or(0, |caller| caller.at.region));
        if let Some(caller) = caller {
            self.forwarded.insert(id, Forwarded { caller, journal, purpose });
            self.queue.push(self.now + TIMEOUT, Event::ForwardTimesOut(id));
        }
        let Some(at) = self.upstream(from, journal) else { return };
        let leader = self.processes[&at].run_id();
        if self.reaches(from, leader) {
            self.execute_internal(leader, to, command, ReplyTo::Forwarded(id));
        }
    }

    pub fn reaches(&mut self, from: u8, to: ProcessRun) -> bool {
        let now = self.now;
        self.is_open(Place::Region(from), Place::Region(to.at.region))
            && self.alive(to).is_some_and(|process| process.paused_until <= now)
    }

    pub fn forward_times_out(&mut self, id: u64) {
        if let Some(Forwarded {
            caller, purpose: Purpose::Payment(job, _) | Purpose::Refund(job, _), ..
        }) = self.forwarded.remove(&id)
        {
            self.no_answer(caller, job);
        }
    }

    /// The other leader has responded. Without a definite result, the call ends by its timeout.
    pub fn forward_returns(&mut self, leader: ProcessRun, id: u64, response: &ShowAnswer) {
        let Some(&Forwarded { caller, journal, purpose }) = self.forwarded.get(&id) else { return };
        let is_accepted = matches!(response, ShowAnswer::Done { .. } | ShowAnswer::Already);
        let is_definite = is_accepted || matches!(response, ShowAnswer::Refused { .. });
        if !is_definite || !self.reaches(leader.at.region, caller) {
            return;
        }
        let Some(state) = self.committed_show(leader.at, journal) else { return };
        let book = state.book.as_deref();
        match purpose {
            Purpose::Payment(job, payment) => {
                let status = status_of(state, payment);
                if book.is_some() && status == Some(ChargeStatus::Succeeded) {
                    self.counts.add("gift card: charged");
                }
                let charge = status.map(|status| Charge {
                    id: payment.to_string(),
                    status,
                    reason: None,
                    action_url: None,
                });
                self.send_provider_answer(job, Some(caller), Ok(ProviderRecord::Charge(charge)));
            }
            Purpose::Refund(job, refund) => {
                let is_done = book.map_or(is_accepted, |book| book.refunds.contains_key(&refund));
                let refunded = if is_done { Refunded::Done } else { Refunded::Failed("refused".into()) };
                self.send_provider_answer(job, Some(caller), Ok(ProviderRecord::Refund(Some(refunded))));
            }
            Purpose::Redeem(redemption) | Purpose::Release(redemption) => {
                let (what, command) = match (purpose, book.and_then(|book| book.uses.get(&redemption))) {
                    (Purpose::Release(_), _) => ("voucher: released", VoucherCommand::Return(redemption)),
                    (_, Some(VoucherUse::Taken(_))) => {
                        ("voucher: redeemed", VoucherCommand::Apply(redemption))
                    }
                    _ => ("voucher: used up", VoucherCommand::Drop(redemption)),
                };
                self.counts.add(what);
                self.execute_internal(caller, redemption.show(), Command::Voucher(command), ReplyTo::Discard);
            }
        }
        self.forwarded.remove(&id);
    }
}

/// What a book, or the old show of an exchange, has decided about a payment.
fn status_of(journal: &Show, payment: PaymentId) -> Option<ChargeStatus> {
    Some(match &journal.book {
        Some(book) => match book.debits.get(&payment)? {
            Debit::Taken { .. } => ChargeStatus::Succeeded,
            Debit::Voided { declined: true } => ChargeStatus::Declined,
            Debit::Voided { declined: false } => ChargeStatus::Canceled,
        },
        None if journal.has_transferred(payment)? => ChargeStatus::Succeeded,
        None => ChargeStatus::Canceled,
    })
}
