//! The steps that finish or undo a basket, without the calls themselves. The request, its repetitions and the reconciler
//! each make a [`Run`], also at the same time; the simulation also interrupts them.

use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};
use types::{Money, ShowId, UserId};

use super::commands::BasketCommand;
use super::events::Failure;
use super::intent::{Intent, Share, Use};
use super::state::{Basket, Status};
use crate::book::{BookCommand, Debit, VoucherUse};
use crate::{Command, Refusal, Show};

/// Long enough for the journals of a lost region to move. After that the customer may have left.
const UNDECIDED_AT_MOST: SignedDuration = SignedDuration::from_secs(30);

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Step {
    pub journal: ShowId,
    pub action: Action,
    /// The cashier, whoever makes the step, so that the money counts in the right shift.
    pub by: Option<UserId>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Action {
    Basket(BasketCommand),
    Book(BookCommand),
}

impl Step {
    pub fn new(journal: ShowId, command: BasketCommand, by: Option<UserId>) -> Self {
        Self { journal, action: Action::Basket(command), by }
    }

    fn of_book(journal: ShowId, command: BookCommand) -> Self {
        Self { journal, action: Action::Book(command), by: None }
    }

    pub fn command(&self) -> Command {
        match &self.action {
            Action::Basket(command) => Command::Basket(Box::new(command.clone())),
            Action::Book(command) => Command::Book(Box::new(*command)),
        }
    }

    /// Why the step has failed, from the command's refusal and the committed state of its journal after it.
    pub fn failure(&self, after: &Show, refusal: Option<Refusal>) -> Option<Failure> {
        if let Some(refusal) = refusal {
            return Some(Failure::of(refusal, self.journal));
        }
        let book = after.book.as_deref();
        let is_granted = match &self.action {
            Action::Book(BookCommand::Take { payment, .. }) => {
                matches!(book.and_then(|book| book.debits.get(payment)), Some(Debit::Taken { .. }))
            }
            Action::Book(BookCommand::Redeem { redemption, .. }) => {
                matches!(book.and_then(|book| book.uses.get(redemption)), Some(VoucherUse::Taken(_)))
            }
            Action::Book(_) | Action::Basket(_) => true,
        };
        (!is_granted).then(|| Failure {
            status: 404,
            code: "gift-code-unusable".into(),
            detail: "a gift card or voucher has just been used or blocked".into(),
            ..Failure::default()
        })
    }
}

/// The progress of one attempt. Losing it only repeats steps.
#[derive(Clone, Debug, Default)]
pub struct Run {
    status: Option<Status>,
    done: usize,
    has_skipped: bool,
    failure: Option<Failure>,
}

impl Run {
    /// `basket` is a committed state, not older than this run's last step in the day's journal. `None`: the basket is
    /// finished, or this run cannot finish it.
    pub fn next(&mut self, basket: &Basket, now: Timestamp) -> Option<Step> {
        let intent = basket.intent.as_ref().filter(|_| !basket.is_finished)?;
        if self.status != Some(basket.status) {
            *self = Self { status: Some(basket.status), ..Self::default() };
        }
        let (id, is_late) = (basket.id, now.duration_since(basket.at) >= UNDECIDED_AT_MOST);
        let (step, last) = match basket.status {
            Status::Begun if self.failure.is_some() || is_late => {
                (None, BasketCommand::Abort { basket: id, failure: self.failure.clone() })
            }
            Status::Begun => (preparing(intent).nth(self.done), BasketCommand::Commit(id)),
            _ if self.failure.is_some() => return None,
            Status::Committed => (selling(intent).nth(self.done), BasketCommand::Finish(id)),
            Status::Aborted => (undoing(intent).nth(self.done), BasketCommand::Finish(id)),
        };
        step.or_else(|| (!self.has_skipped).then(|| Step::new(id.show(), last, None)))
    }

    /// Passes over a step of unknown outcome, so that one lost journal does not hold up the others. This run then
    /// neither decides nor finishes the basket.
    pub fn skip(&mut self) {
        (self.done, self.has_skipped) = (self.done + 1, true);
    }

    /// Takes the result of the last step. After an unknown outcome, repeat or skip the step, or end the run instead.
    pub fn advance(&mut self, failure: Option<Failure>) {
        (self.done, self.failure) = (self.done + 1, self.failure.take().or(failure));
    }
}

fn preparing(intent: &Intent) -> impl Iterator<Item = Step> {
    let holds = intent.parts.iter().map(|part| {
        let hold = BasketCommand::Hold { basket: intent.id, part: part.clone() };
        Step::new(part.reservation.show(), hold, Some(intent.cashier))
    });
    let uses = intent.uses().map(|&Use { redemption, voucher, .. }| {
        Step::of_book(voucher.show(), BookCommand::Redeem { redemption, voucher })
    });
    let debits = intent.shares().filter_map(|&Share { payment, amount, card, .. }| {
        let (card, amount) = (card?, Money::new(amount, intent.currency));
        Some(Step::of_book(card.show(), BookCommand::Take { payment, card, amount }))
    });
    holds.chain(uses).chain(debits)
}

fn selling(intent: &Intent) -> impl Iterator<Item = Step> {
    let &Intent { id: basket, coin, currency, cashier, .. } = intent;
    let parts = intent
        .parts
        .iter()
        .map(move |part| (part.reservation.show(), BasketCommand::Sell { basket, part: part.clone(), coin }));
    let cards =
        intent.cards.iter().map(move |&card| (card.id.show(), BasketCommand::IssueCard { card, currency }));
    parts.chain(cards).map(move |(journal, command)| Step::new(journal, command, Some(cashier)))
}

fn undoing(intent: &Intent) -> impl Iterator<Item = Step> {
    let holds = intent.parts.iter().map(|part| {
        Step::new(
            part.reservation.show(),
            BasketCommand::Release { basket: intent.id, part: part.clone() },
            None,
        )
    });
    let uses = intent.uses().map(|&Use { redemption, voucher, .. }| {
        Step::of_book(voucher.show(), BookCommand::Release { redemption })
    });
    let debits = intent.shares().filter_map(|share| {
        Some(Step::new(share.card?.show(), BasketCommand::UndoDebit(share.payment), None))
    });
    debits.chain(uses).chain(holds)
}
