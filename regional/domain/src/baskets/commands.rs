//! The commands about baskets, and which kind of journal takes each.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use types::{BasketId, Currency, UserId};

use super::events::Failure;
use super::intent::{Intent, NewCard, Part};
use super::{day, parts};
use crate::{Event, Obstacle, Refusal, Show, Terms};

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum BasketCommand {
    /// `terms` become those of the day.
    Begin {
        intent: Intent,
        terms: Option<Box<Terms>>,
    },
    Commit(BasketId),
    /// Changes nothing if the basket is decided.
    Abort {
        basket: BasketId,
        failure: Option<Failure>,
    },
    /// Like `Abort`, but only if the basket has not begun: a request may have failed at what its own repetition holds.
    Refuse {
        basket: BasketId,
        failure: Failure,
    },
    Finish(BasketId),
    MarkItem {
        code: String,
        sold_out: bool,
    },
    Hold {
        basket: BasketId,
        part: Part,
    },
    Sell {
        basket: BasketId,
        part: Part,
        coin: Option<u32>,
    },
    Release {
        basket: BasketId,
        part: Part,
    },
    /// Returns what a book has debited for an aborted basket, or stops a debit that is still on its way.
    UndoDebit(types::PaymentId),
    IssueCard {
        card: NewCard,
        currency: Currency,
    },
    Gift(crate::gift_orders::GiftCommand),
}

pub(crate) fn decide(
    show: &Show,
    command: &BasketCommand,
    by: Option<UserId>,
    now: Timestamp,
) -> Result<Vec<Event>, Refusal> {
    match command {
        BasketCommand::Gift(command) => crate::gift_orders::decide(show, command, now),
        BasketCommand::IssueCard { card, currency } => parts::issue_card(show, card, *currency),
        BasketCommand::UndoDebit(payment) => parts::undo_debit(show, *payment),
        _ if show.book.is_some() => Err(Refusal::WrongState(Obstacle::NotAShow)),
        BasketCommand::Hold { basket, part } => parts::hold(show, *basket, part, by, now),
        BasketCommand::Sell { basket, part, coin } => parts::sell(show, *basket, part, *coin, now),
        BasketCommand::Release { basket, part } => parts::release(show, *basket, part),
        _ if !show.id().is_day() => Err(Refusal::WrongState(Obstacle::NoBaskets)),
        BasketCommand::Begin { intent, terms } => day::begin(show, intent, terms.as_deref()),
        BasketCommand::Commit(basket) => Ok(day::commit(show, *basket)),
        BasketCommand::Abort { basket, failure } => Ok(day::abort(show, *basket, failure.as_ref())),
        BasketCommand::Refuse { basket, .. } if show.baskets.get(*basket).is_some() => Ok(Vec::new()),
        BasketCommand::Refuse { basket, failure } => Ok(day::abort(show, *basket, Some(failure))),
        BasketCommand::Finish(basket) => Ok(day::finish(show, *basket)),
        BasketCommand::MarkItem { code, sold_out } => Ok(day::mark_item(show, code, *sold_out)),
    }
}
