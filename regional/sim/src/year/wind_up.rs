//! Cancels all orders of a company on the morning after a day, and checks that its reports then add up to zero and that the
//! day itself is unchanged. The commands are decided on copies of the journals, one at a time and without faults.

use std::ops::ControlFlow;

use domain::gift_book::{BookCommand, Worth};
use domain::work::{Env, Job, Refunded, Reply, Runner, Step, Trigger};
use domain::{
    Aggregate, Cancel, Command, CommandRecord, CommandRequest, Decision, Dispute, DisputeStatus, Event,
    JournalState, LineKind, ManualRefund, NamedLines, NewRefund, Outcome, ReverseHandout, SalesCommand, Show,
    ShowCommand, ShowStatus,
};
use jiff::{SignedDuration, Timestamp};
use types::version::NEWEST;
use types::{JournalId, PaymentId, RefundId};

use super::statement::Journals;
use crate::client::STAFF;
use crate::random::Random;
use crate::setup::epoch;
use crate::steps;

pub(super) struct WindUp<'a> {
    journals: Journals,
    chance: &'a mut Random,
}

fn morning() -> Timestamp {
    epoch() + SignedDuration::from_hours(24)
}

impl<'a> WindUp<'a> {
    pub fn new(journals: Journals, chance: &'a mut Random) -> Self {
        Self { journals, chance }
    }

    pub fn run(mut self) -> Result<(), String> {
        let (books, shows): (Vec<JournalId>, Vec<JournalId>) =
            self.journals.keys().partition(|id| self.state(**id).as_book().is_some());
        for &id in &shows {
            self.execute(id, SalesCommand::ExpireDue)?;
            self.win_disputes(id)?;
            if self.chance.chance(500) {
                let was_scheduled = self.show(id).status == ShowStatus::Scheduled;
                self.execute(id, ShowCommand::CancelShow { reason: "closed".into() })?;
                self.finish(id, Job::CancelShow)?;
                if was_scheduled {
                    self.check_only_food_is_kept(id)?;
                }
            }
            self.cancel_orders(id)?;
            self.refund_rest(id)?;
        }
        // A refund of exchanged tickets starts further ones, possibly in the other show.
        while let Some((id, job)) = self.next_job() {
            self.finish(id, job)?;
        }
        for &id in &shows {
            self.hand_out(id)?;
        }
        for id in books {
            self.empty_book(id)?;
        }
        self.journals.into_iter().try_for_each(|(id, (state, reports))| {
            reports
                .check_zero(&state)
                .and_then(|()| reports.compare(&state))
                .map_err(|why| format!("{id}: {why}"))
        })
    }

    fn state(&self, id: JournalId) -> &JournalState {
        &self.journals[&id].0
    }

    fn show(&self, id: JournalId) -> &Show {
        self.state(id).as_show().expect("the id is that of a show")
    }

    fn chance32(&mut self) -> u32 {
        u32::try_from(self.chance.below(1 << 32)).unwrap_or(0)
    }

    fn refund_id(&mut self, show: JournalId) -> RefundId {
        RefundId::new(show, morning(), self.chance32())
    }

    fn execute(&mut self, id: JournalId, command: impl Into<Command>) -> Result<Vec<Event>, String> {
        self.submit(id, &CommandRequest { by: Some(STAFF), ..CommandRequest::new(command.into()) })
    }

    fn submit(&mut self, id: JournalId, request: &CommandRequest) -> Result<Vec<Event>, String> {
        let (state, reports) = self.journals.get_mut(&id).ok_or("a journal is missing")?;
        match state.decide_request(request, morning(), NEWEST) {
            Decision::Do(events) => {
                let record =
                    [CommandRecord { by: request.by, ..CommandRecord::new(morning(), events.clone()) }];
                state.apply(state.seq() + 1, &record)?;
                reports.add(state, &record).map(|()| events)
            }
            Decision::Refuse(refusal) => Err(format!("{:?} is refused: {refusal:?}", request.command)),
            Decision::Already | Decision::Repeat { .. } => Ok(Vec::new()),
        }
    }

    /// A lost dispute would keep the food that was handed out in the reports, because it cannot be refunded.
    fn win_disputes(&mut self, id: JournalId) -> Result<(), String> {
        let disputed = self.show(id).sales.payments.values().filter(|payment| payment.dispute().is_some());
        for payment in disputed.map(|payment| payment.id).collect::<Vec<_>>() {
            let outcome = Outcome::Disputed(Dispute { status: DisputeStatus::Won, charged_back: 0 });
            let refund = self.refund_id(id);
            self.execute(id, SalesCommand::SettlePayment { payment, outcome, chance: 0, refund })?;
        }
        Ok(())
    }

    fn check_only_food_is_kept(&self, id: JournalId) -> Result<(), String> {
        let show = self.show(id);
        for order in show.sales.reservations.values() {
            let lines = show.sales.lines_of(&order);
            if let Some(line) = lines.iter().find(|line| line.left != 0 && line.kind != LineKind::Item) {
                return Err(format!("the canceled show keeps {line:?} of {}", order.id));
            }
        }
        Ok(())
    }

    fn cancel_orders(&mut self, id: JournalId) -> Result<(), String> {
        let show = self.show(id);
        let live = show.sales.reservations.values().filter(|order| order.is_live());
        let first_seat =
            |seat: Option<&domain::Line>| seat.map(|line| vec![show.plan.place(line.seat).name.to_owned()]);
        for (reservation, first) in
            live.map(|order| (order.id, first_seat(order.seats.first()))).collect::<Vec<_>>()
        {
            for seats in [first, None] {
                let refund = self.refund_id(id);
                self.execute(id, ShowCommand::Cancel(Cancel { reservation, seats, by_staff: true, refund }))?;
            }
        }
        Ok(())
    }

    /// Returns what cancellations keep: fees, and the price of food that was handed out.
    fn refund_rest(&mut self, id: JournalId) -> Result<(), String> {
        let paid = self
            .show(id)
            .sales
            .reservations
            .values()
            .flat_map(|order| self.show(id).sales.claimed_payments(order.value()));
        let rest: Vec<PaymentId> =
            paid.filter(|payment| payment.remainder() > 0).map(|payment| payment.id).collect();
        for payment in rest {
            let (refund, lines) = (self.refund_id(id), NamedLines::default());
            let refund = NewRefund { id: refund, payment, amount: None, reason: "closed".into(), lines };
            self.execute(id, SalesCommand::Refund(refund))?;
        }
        Ok(())
    }

    fn next_job(&self) -> Option<(JournalId, Job)> {
        self.journals.iter().find_map(|(id, (state, _))| Some((*id, state.pending().next()?.1)))
    }

    /// Runs a saga with a provider that grants every refund. The jobs that it starts stay pending.
    fn finish(&mut self, own: JournalId, job: Job) -> Result<(), String> {
        let (mut runner, mut last) = (Runner::new(job, Trigger::Resumed), Ok(Reply::Done));
        loop {
            let (now, chance) = (morning(), [self.chance32(), self.chance32()]);
            let env = Env { journal: Some(self.state(own)), now, version: NEWEST, chance, batch: 10 };
            let ControlFlow::Continue(step) = runner.next(last, &env) else { break };
            last = match steps::request(&step, own, now, self.chance32()) {
                Some((to, request)) => {
                    let events = self.submit(to, &request)?;
                    steps::reply(&step, self.state(to), Ok(events))
                }
                None if matches!(step, Step::Refund { .. }) => Ok(Reply::Refund(Some(Refunded::Done))),
                None => Ok(Reply::Done),
            };
        }
        let is_open = self.state(own).pending().any(|(_, open)| open == job);
        if is_open { Err(format!("{job:?} stays pending")) } else { Ok(()) }
    }

    fn hand_out(&mut self, id: JournalId) -> Result<(), String> {
        // The money of a card that was paid out in rounded cash is a real gain or loss, unless that is reversed.
        let not_cash =
            self.show(id).sales.payments.values().filter(|payment| !payment.method.facts().is_cash);
        for payment in not_cash.map(|payment| payment.id).collect::<Vec<_>>() {
            while self.show(id).sales.payments[&payment].last_handout().is_some() {
                self.execute(id, SalesCommand::ReverseHandout(ReverseHandout { payment, by_manager: true }))?;
            }
        }
        let owed = self.show(id).sales.payments.values().filter(|payment| payment.owed() > 0);
        for payment in owed.map(|payment| payment.id).collect::<Vec<_>>() {
            let refund = ManualRefund { payment, amount: None, reason: "closed".into(), in_cash: false };
            self.execute(id, SalesCommand::RefundManually(refund))?;
        }
        Ok(())
    }

    /// Each voucher must have all its uses again. A sale can only be reversed if its card has the whole balance.
    fn empty_book(&mut self, id: JournalId) -> Result<(), String> {
        let codes = self.state(id).as_book().into_iter().flat_map(|book| book.codes.values().copied());
        for code in codes.collect::<Vec<_>>() {
            match code.worth {
                Worth::Voucher { uses, .. } if code.left != i64::from(uses) => {
                    return Err(format!("a voucher has {} of its {uses} uses", code.left));
                }
                Worth::Voucher { .. } => {}
                Worth::GiftCard { .. } => {
                    self.execute(id, BookCommand::Reverse { id: code.id })?;
                }
            }
        }
        Ok(())
    }
}
