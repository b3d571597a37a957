//! Cancels all orders of a company on the morning after a day, and checks that its reports then add up to zero and that the
//! day itself is unchanged. The commands are decided on copies of the journals, one at a time and without faults.

use domain::book::{BookCommand, Worth};
use domain::exchange::ExchangeCommand;
use domain::vouchers::VoucherCommand;
use domain::{
    Cancel, Command, CommandRecord, CommandRequest, Decision, Dispute, DisputeStatus, LineKind, ManualRefund,
    Method, NamedLines, NewRefund, Outcome, ReverseHandout, Show, ShowStatus, decide,
};
use jiff::{SignedDuration, Timestamp};
use types::version::NEWEST;
use types::{PaymentId, RefundId, ShowId};

use super::statement::Journals;
use crate::client::STAFF;
use crate::random::Random;
use crate::setup::epoch;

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
        let (books, shows): (Vec<ShowId>, Vec<ShowId>) = self.journals.keys().partition(|id| id.is_book());
        for &id in &shows {
            self.execute(id, Command::ExpireDue)?;
            self.win_disputes(id)?;
            if self.chance.chance(500) {
                let was_scheduled = self.show(id).status == ShowStatus::Scheduled;
                self.execute(id, Command::CancelShow { reason: "closed".into() })?;
                let chance = self.chance32();
                self.execute(id, Command::CancelRest { limit: usize::MAX, chance })?;
                if was_scheduled {
                    self.check_only_food_is_kept(id)?;
                }
            }
            self.cancel_orders(id)?;
            self.refund_rest(id)?;
        }
        // A refund of exchanged tickets starts further ones, possibly in the other show.
        while let Some(refund) = self.open_refund() {
            self.settle(refund)?;
        }
        for &id in &shows {
            self.hand_out(id)?;
            self.return_vouchers(id)?;
        }
        for id in books {
            self.empty_book(id)?;
        }
        self.journals.into_iter().try_for_each(|(id, (show, reports))| {
            reports
                .check_zero(&show)
                .and_then(|()| reports.compare(&show))
                .map_err(|why| format!("{id}: {why}"))
        })
    }

    fn show(&self, id: ShowId) -> &Show {
        &self.journals[&id].0
    }

    fn chance32(&mut self) -> u32 {
        u32::try_from(self.chance.below(1 << 32)).unwrap_or(0)
    }

    fn refund_id(&mut self, show: ShowId) -> RefundId {
        RefundId::new(show, morning(), self.chance32())
    }

    fn execute(&mut self, id: ShowId, command: Command) -> Result<(), String> {
        let (show, reports) = self.journals.get_mut(&id).ok_or("a journal is missing")?;
        let (at, by) = (morning(), Some(STAFF));
        let request = CommandRequest { command, by, key: None, trace: None, from: None };
        match decide(show, &request, at) {
            Decision::Do(events) => {
                let record = [CommandRecord { at, by, key: None, trace: None, from: None, events }];
                show.apply(show.seq + 1, &record)?;
                reports.add(show, &record)
            }
            Decision::Refuse(refusal) => Err(format!("{:?} is refused: {refusal:?}", request.command)),
            Decision::Already | Decision::Repeat { .. } => Ok(()),
        }
    }

    /// A lost dispute would keep the food that was handed out in the reports, because it cannot be refunded.
    fn win_disputes(&mut self, id: ShowId) -> Result<(), String> {
        let disputed = self.show(id).payments.values().filter(|payment| payment.dispute().is_some());
        for payment in disputed.map(|payment| payment.id).collect::<Vec<_>>() {
            let outcome = Outcome::Disputed(Dispute { status: DisputeStatus::Won, charged_back: 0 });
            let refund = self.refund_id(id);
            self.execute(id, Command::SettlePayment { payment, outcome, chance: 0, refund })?;
        }
        Ok(())
    }

    fn check_only_food_is_kept(&self, id: ShowId) -> Result<(), String> {
        let show = self.show(id);
        for order in show.reservations.values() {
            let lines = show.lines_of(&order);
            if let Some(line) = lines.iter().find(|line| line.left != 0 && line.kind != LineKind::Item) {
                return Err(format!("the canceled show keeps {line:?} of {}", order.id));
            }
        }
        Ok(())
    }

    fn cancel_orders(&mut self, id: ShowId) -> Result<(), String> {
        let show = self.show(id);
        let live = show.reservations.values().filter(|order| order.is_live());
        let first_seat =
            |seat: Option<&domain::Line>| seat.map(|line| vec![show.plan.place(line.seat).name.to_owned()]);
        for (reservation, first) in
            live.map(|order| (order.id, first_seat(order.seats.first()))).collect::<Vec<_>>()
        {
            for seats in [first, None] {
                let refund = self.refund_id(id);
                self.execute(id, Command::Cancel(Cancel { reservation, seats, by_staff: true, refund }))?;
            }
        }
        Ok(())
    }

    /// Returns what cancellations keep: fees, and the price of food that was handed out.
    fn refund_rest(&mut self, id: ShowId) -> Result<(), String> {
        let paid = self
            .show(id)
            .reservations
            .values()
            .flat_map(|order| self.show(id).claimed_payments(order.value()));
        let rest: Vec<PaymentId> =
            paid.filter(|payment| payment.remainder() > 0).map(|payment| payment.id).collect();
        for payment in rest {
            let (refund, lines) = (self.refund_id(id), NamedLines::default());
            let refund = NewRefund { id: refund, payment, amount: None, reason: "closed".into(), lines };
            self.execute(id, Command::Refund(refund))?;
        }
        Ok(())
    }

    fn open_refund(&self) -> Option<RefundId> {
        let mut refunds = self.journals.values().flat_map(|(show, _)| show.refunds.values());
        refunds.find(|refund| refund.is_open()).map(|refund| refund.id)
    }

    fn settle(&mut self, refund: RefundId) -> Result<(), String> {
        let show = self.show(refund.show());
        let (payment, amount) = (show.payment_of(&show.refunds[&refund]), show.refunds[&refund].amount);
        match payment.method {
            Method::GiftCard => {
                let command = BookCommand::PutBack { refund, payment: payment.id, amount };
                self.execute(show.plan.facts.cinema.book(), Command::Book(Box::new(command)))?;
            }
            Method::Exchange => {
                let (old, command) = show.put_back_for(refund).ok_or("an exchange has no old show")?;
                let command = ExchangeCommand::PutBack(command, self.refund_id(old));
                self.execute(old, Command::Exchange(Box::new(command)))?;
            }
            Method::Card | Method::Online | Method::Cash | Method::Terminal => {}
        }
        self.execute(refund.show(), Command::SettleRefund { refund, failed: None })
    }

    fn hand_out(&mut self, id: ShowId) -> Result<(), String> {
        // The money of a card that was paid out in rounded cash is a real gain or loss, unless that is reversed.
        let not_cash = self.show(id).payments.values().filter(|payment| !payment.method.facts().is_cash);
        for payment in not_cash.map(|payment| payment.id).collect::<Vec<_>>() {
            while self.show(id).payments[&payment].last_handout().is_some() {
                self.execute(id, Command::ReverseHandout(ReverseHandout { payment, by_manager: true }))?;
            }
        }
        let owed = self.show(id).payments.values().filter(|payment| payment.owed() > 0);
        for payment in owed.map(|payment| payment.id).collect::<Vec<_>>() {
            let refund = ManualRefund { payment, amount: None, reason: "closed".into(), in_cash: false };
            self.execute(id, Command::RefundManually(refund))?;
        }
        Ok(())
    }

    fn return_vouchers(&mut self, id: ShowId) -> Result<(), String> {
        let show = self.show(id);
        let book = show.plan.facts.cinema.book();
        let due = show.redemptions.iter().filter(|(_, found)| found.due_at().is_some());
        for (redemption, release) in due.map(|(id, found)| (*id, found.release(NEWEST))).collect::<Vec<_>>() {
            self.execute(book, Command::Book(Box::new(release)))?;
            self.execute(id, Command::Voucher(VoucherCommand::Return(redemption)))?;
        }
        Ok(())
    }

    /// Each voucher must have all its uses again. A sale can only be reversed if its card has the whole balance.
    fn empty_book(&mut self, id: ShowId) -> Result<(), String> {
        let codes = self.show(id).book.iter().flat_map(|book| book.codes.values().copied());
        for code in codes.collect::<Vec<_>>() {
            match code.worth {
                Worth::Voucher { uses, .. } if code.left != i64::from(uses) => {
                    return Err(format!("a voucher has {} of its {uses} uses", code.left));
                }
                Worth::Voucher { .. } => {}
                Worth::GiftCard { .. } => {
                    self.execute(id, Command::Book(Box::new(BookCommand::Reverse { id: code.id })))?;
                }
            }
        }
        Ok(())
    }
}
