//! The saga that finishes or undoes a basket. Its request, the request's repetitions and the reconciler each run it.

use std::ops::ControlFlow::Break;

use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};
use types::{BookId, JournalId, Money, UserId};

use super::runner::Saga;
use super::{Env, Fault, Reply, Runner, Step};
use crate::baskets::{Basket, BasketCommand, Failure, Intent, PartCommand, Share, Status, Use};
use crate::gift_book::{BookCommand, CardCommand};
use crate::{Command, DayCommand, JournalState, Refusal};

/// Long enough for the journals of a lost region to move. After that the customer may have left.
const UNDECIDED_AT_MOST: SignedDuration = SignedDuration::from_secs(30);

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct BasketStep {
    pub journal: JournalId,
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

impl BasketStep {
    pub fn new(journal: impl Into<JournalId>, command: impl Into<BasketCommand>, by: Option<UserId>) -> Self {
        Self { journal: journal.into(), action: Action::Basket(command.into()), by }
    }

    pub fn of_book(book: BookId, command: BookCommand) -> Self {
        Self { journal: book.into(), action: Action::Book(command), by: None }
    }

    pub fn command(&self) -> Command {
        match self.action.clone() {
            Action::Basket(command) => command.into(),
            Action::Book(command) => command.into(),
        }
    }

    /// Why the step has failed, from the command's refusal and the committed state of its journal after it.
    pub fn failure(&self, after: &JournalState, refusal: Option<Refusal>) -> Option<Failure> {
        if let Some(refusal) = refusal {
            return Some(Failure::of(refusal, self.journal));
        }
        let Action::Book(command) = &self.action else { return None };
        after.participant().has_declined(command).then(|| Failure {
            status: 404,
            code: "gift-code-unusable".into(),
            detail: "a gift card or voucher has just been used or blocked".into(),
            ..Failure::default()
        })
    }
}

impl Runner {
    /// For any process that has read a committed basket. The run ends with a [`Reply::Basket`] that has the latest state.
    pub fn basket(basket: Basket) -> Self {
        Self::of(|env| saga(basket, env))
    }
}

pub(super) fn saga(basket: Basket, env: &Env<'_>) -> Saga {
    Phase { basket: Box::new(basket), done: 0, silent: Vec::new(), failure: None }.proceed(env)
}

/// The progress of a run before or after the decision.
struct Phase {
    basket: Box<Basket>,
    done: usize,
    /// After the decision, journals that do not respond are passed over, so that they do not hold up the others. This run
    /// then does not finish the basket.
    silent: Vec<JournalId>,
    failure: Option<Failure>,
}

impl Phase {
    fn proceed(mut self, env: &Env<'_>) -> Saga {
        let Some(step) = self.step(env.now) else { return self.end() };
        let (id, status, journal) = (self.basket.id, self.basket.status, step.journal);
        self.done += 1;
        if self.silent.contains(&journal) {
            return self.proceed(env);
        }
        Step::Basket(id, step).then(move |result, env| {
            match result {
                Ok(Reply::Basket { basket: Some(decided), .. }) if decided.status != status => {
                    return saga(*decided, env);
                }
                Ok(Reply::Basket { failure, basket }) => {
                    let is_abort = self.failure.is_some();
                    (self.basket, self.failure) = (basket.unwrap_or(self.basket), self.failure.or(failure));
                    // The day has refused to abort.
                    if is_abort {
                        return self.end();
                    }
                }
                // A journal that is gone holds nothing.
                Err(Fault::Gone) if status == Status::Aborted && journal != id.journal() => {}
                _ if status == Status::Begun => return self.end(),
                _ => self.silent.push(journal),
            }
            self.proceed(env)
        })
    }

    /// `None`: the basket is finished, or this run cannot finish it.
    fn step(&self, now: Timestamp) -> Option<BasketStep> {
        let basket = &self.basket;
        let intent = basket.intent.as_ref().filter(|_| !basket.is_finished)?;
        let (id, is_late) = (basket.id, now.duration_since(basket.at) >= UNDECIDED_AT_MOST);
        let (step, last) = match basket.status {
            Status::Begun if self.failure.is_some() || is_late => {
                (None, DayCommand::Abort { basket: id, failure: self.failure.clone() })
            }
            Status::Begun => (preparing(intent).nth(self.done), DayCommand::Commit(id)),
            _ if self.failure.is_some() => return None,
            Status::Committed => (selling(intent).nth(self.done), DayCommand::Finish(id)),
            Status::Aborted => (undoing(intent).nth(self.done), DayCommand::Finish(id)),
        };
        step.or_else(|| self.silent.is_empty().then(|| BasketStep::new(id.day(), last, None)))
    }

    fn end(self) -> Saga {
        Ok(Break(Reply::Basket { failure: self.failure, basket: Some(self.basket) }))
    }
}

fn preparing(intent: &Intent) -> impl Iterator<Item = BasketStep> {
    let holds = intent.parts.iter().map(|part| {
        let hold = PartCommand::Hold { basket: intent.id, part: part.clone() };
        BasketStep::new(part.reservation.journal(), hold, Some(intent.cashier))
    });
    let uses = intent.uses().map(|&Use { redemption, voucher, .. }| {
        BasketStep::of_book(voucher.book(), BookCommand::Redeem { redemption, voucher })
    });
    let debits = intent.shares().filter_map(|&Share { payment, amount, card, .. }| {
        let (card, amount) = (card?, Money::new(amount, intent.currency));
        Some(BasketStep::of_book(card.book(), BookCommand::Take { payment, card, amount }))
    });
    holds.chain(uses).chain(debits)
}

fn selling(intent: &Intent) -> impl Iterator<Item = BasketStep> {
    let &Intent { id: basket, coin, currency, cashier, .. } = intent;
    let parts = intent.parts.iter().map(move |part| {
        let sell = PartCommand::Sell { basket, part: part.clone(), coin };
        BasketStep::new(part.reservation.journal(), sell, Some(cashier))
    });
    let cards = intent.cards.iter().map(move |&card| {
        BasketStep::new(card.id.book(), CardCommand::IssueCard { card, currency }, Some(cashier))
    });
    parts.chain(cards)
}

fn undoing(intent: &Intent) -> impl Iterator<Item = BasketStep> {
    let holds = intent.parts.iter().map(|part| {
        let release = PartCommand::Release { basket: intent.id, part: part.clone() };
        BasketStep::new(part.reservation.journal(), release, None)
    });
    let uses = intent.uses().map(|&Use { redemption, voucher, .. }| {
        BasketStep::of_book(voucher.book(), BookCommand::Release { redemption })
    });
    let debits = intent.shares().filter_map(|share| {
        Some(BasketStep::new(share.card?.book(), CardCommand::UndoDebit(share.payment), None))
    });
    debits.chain(uses).chain(holds)
}
