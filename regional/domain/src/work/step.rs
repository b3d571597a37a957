//! What a saga asks for, and what it gets back.

use std::time::Duration;

use serde::{Deserialize, Serialize};
use types::{BasketId, BookId, JournalId, Money, PaymentId, RefundId, ReservationId, UserId};

use super::{BasketStep, Call, Charge, Job, ProviderError, RefundCall, Refunded};
use crate::baskets::{Basket, Failure};
use crate::exchange::{PutBack, Take};
use crate::gift_book::{BookCommand, CardCommand, Debit, OrderedCard, VoucherUse};
use crate::gift_orders::GiftCommand;
use crate::{Command, Event, GiftBook, Owned, Payment, SalesCommand};

/// `Sales` and `Show` are commands for the saga's own journal. Other journals may be led in another region.
#[derive(Clone, Debug)]
pub enum Step {
    Sales(SalesCommand),
    Show { command: Command, by: Option<UserId> },
    Prepare(PaymentId),
    Charge { call: Call, payment: Owned<Payment>, amount: Money },
    Refund { call: RefundCall, refund: ProviderRefund },
    Pause(Duration),
    Book(BookId, BookCommand),
    FindDebit(BookId, PaymentId),
    Take(Take),
    PutBack(JournalId, PutBack),
    Basket(BasketId, BasketStep),
    Gift(JournalId, GiftStep),
    MailGift(ReservationId),
    Fork(Vec<Job>, Pace),
}

/// How to run jobs that a saga has started. Their faults do not concern it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pace {
    InTurn,
    Background,
    /// They are many. Those for which the provider has no time are left to the reconciler.
    Throttled,
}

#[derive(Clone, Debug)]
pub struct ProviderRefund {
    pub id: RefundId,
    pub payment: PaymentId,
    /// See [`Payment::reference`].
    pub reference: Option<String>,
    pub amount: Money,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(untagged)]
pub enum GiftStep {
    Day(GiftCommand),
    Book(OrderedCard),
}

impl From<GiftStep> for Command {
    fn from(step: GiftStep) -> Self {
        match step {
            GiftStep::Day(command) => command.into(),
            GiftStep::Book(card) => CardCommand::Gift(card).into(),
        }
    }
}

pub type StepResult = Result<Reply, Fault>;

#[derive(Clone, Debug)]
pub enum Reply {
    Done,
    /// To `Sales` and `Show`. Empty if the command changed nothing.
    Committed(Vec<Event>),
    /// A provider that needs no reference replies `Done` instead.
    Prepared(Prepared),
    /// `None`: the provider does not know the id.
    Charge(Option<Charge>),
    Refund(Option<Refunded>),
    /// See [`debit_after`] and [`is_granted`].
    Book {
        debit: Option<Debit>,
        is_granted: bool,
    },
    /// To `Take`, `PutBack` and `MailGift`.
    Granted(bool),
    /// `basket` is its state after a step in its day.
    Basket {
        failure: Option<Failure>,
        basket: Option<Box<Basket>>,
    },
}

impl Reply {
    pub fn is_granted(&self) -> bool {
        matches!(self, Self::Granted(true) | Self::Book { is_granted: true, .. })
    }

    pub(super) fn into_events(self) -> Vec<Event> {
        if let Self::Committed(events) = self { events } else { Vec::new() }
    }
}

/// A payment that the provider has created, without moving money.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Prepared {
    pub reference: String,
    /// The page on which the customer pays; no charge follows then. Reveal it only when the reference is committed.
    pub action_url: Option<String>,
}

#[derive(Clone, Debug, thiserror::Error)]
pub enum Fault {
    #[error(transparent)]
    Provider(#[from] ProviderError),
    /// The step may have taken effect.
    #[error("a journal does not respond")]
    Unreachable,
    #[error("a journal does not exist, or is archived")]
    Gone,
    /// Repeating the step at once would not help, so the run ends.
    #[error("a step was refused: {0}")]
    Refused(String),
}

impl Fault {
    /// A book takes the place of the provider. Only its reply tells whether a step took effect.
    pub(super) fn of_provider(self) -> ProviderError {
        match self {
            Self::Provider(error) => error,
            other => ProviderError::Unknown(other.to_string()),
        }
    }
}

/// The debit that a command is about, in the book's state after it.
pub fn debit_after(book: &GiftBook, command: &BookCommand) -> Option<Debit> {
    let (BookCommand::Take { payment, .. } | BookCommand::Cancel { payment }) = command else { return None };
    book.debits.get(payment).copied()
}

/// Whether the refund is put back, or the use of the voucher is taken, in the book's state after the command.
pub fn is_granted(book: &GiftBook, command: &BookCommand) -> bool {
    match command {
        BookCommand::PutBack { refund, .. } => book.refunds.contains_key(refund),
        BookCommand::Redeem { redemption, .. } => {
            matches!(book.uses.get(redemption), Some(VoucherUse::Taken(_)))
        }
        _ => false,
    }
}
