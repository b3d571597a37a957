//! The commands of a show, and the decision on one. Each feature's folder has the contents of its commands.

use types::{PaymentId, RefundId, ReservationId, UserId};

use crate::book::BookCommand;
use crate::exchange::ExchangeCommand;
use crate::vouchers::VoucherCommand;
use crate::{
    Cancel, CancelItems, ChangeSeats, ChangeShow, CheckIn, Contact, CorrectableFacts, Event, Exit, Key,
    ManualRefund, MoveSeats, NewRefund, OrderedItem, Outcome, Refusal, Reserve, StartPayment, UndoScan,
};

pub type KeyUse = Key;

/// A command with its context. The caller supplies ids and random numbers; the core generates none.
#[derive(Clone, Debug)]
pub struct CommandRequest {
    pub command: Command,
    pub by: Option<UserId>,
    pub key: Option<KeyUse>,
    pub trace: Option<String>,
    /// The IP address of staff, for the audit log; none for customers.
    pub from: Option<String>,
}

#[derive(Clone, Debug)]
pub enum Command {
    Reserve(Reserve),
    ChangeSeats(ChangeSeats),
    /// Replaces the food and drink of an unpaid reservation.
    ChangeItems {
        reservation: ReservationId,
        items: Vec<OrderedItem>,
    },
    /// Holds an unpaid reservation until shortly before the show. The sender has checked a customer's address.
    KeepForCounter {
        /// The cinema takes no payments online, so its customers can choose the counter whatever the terms say.
        is_only_way: bool,
        reservation: ReservationId,
        by_staff: bool,
    },
    HandOutItems {
        reservation: ReservationId,
    },
    StartPayment(StartPayment),
    /// The provider's outcome of a payment. `refund` is used if the reservation can no longer take the money.
    SettlePayment {
        payment: PaymentId,
        outcome: Outcome,
        chance: u32,
        refund: RefundId,
    },
    /// The provider has charged a payment that this journal does not contain.
    ReturnStray {
        payment: PaymentId,
        refund: RefundId,
        amount: i64,
    },
    Cancel(Cancel),
    CancelItems(CancelItems),
    Refund(NewRefund),
    /// The provider's outcome of a refund; `failed` is the reason of a failure. A refund can fail after it succeeded,
    /// because the customer's bank returned the money.
    SettleRefund {
        refund: RefundId,
        failed: Option<String>,
    },
    RefundManually(ManualRefund),
    ReverseHandout(crate::ReverseHandout),
    CheckIn(CheckIn),
    Exit(Exit),
    UndoScan(UndoScan),
    ScanGroup(Box<crate::GroupScan>),
    /// Ends the reservations whose deadline has passed.
    ExpireDue,
    Book(Box<BookCommand>),
    Basket(Box<crate::baskets::BasketCommand>),
    /// Only for books. Leaves out the cards that cannot be imported.
    ImportCards(Vec<crate::imports::OldCard>),
    /// Imports some of the tickets that can be imported; repeat it until it changes nothing. The tickets' ids are derived
    /// from `chance`.
    ImportTickets {
        sales: std::sync::Arc<[crate::imports::OldSale]>,
        chance: u32,
    },
    Voucher(VoucherCommand),
    Waiting(crate::waiting::WaitingCommand),
    /// Only for journals of records, which take no other command.
    Store(Box<crate::records::Store>),
    Block {
        seats: Vec<String>,
        reason: String,
    },
    Unblock {
        seats: Vec<String>,
    },
    ChangeShow(ChangeShow),
    /// The whole delay, at most [`crate::MAX_DELAY_MIN`].
    Delay {
        minutes: u16,
    },
    /// The present data of the show's cinema and film. Fields that equal the show's change nothing.
    CorrectFacts(CorrectableFacts),
    MoveSeats(MoveSeats),
    ChangeHall(Box<crate::ChangeHall>),
    Exchange(Box<ExchangeCommand>),
    /// Sends the confirmation of a paid reservation again. `contact` replaces the reservation's contact first.
    RequestConfirmation {
        reservation: ReservationId,
        contact: Option<Contact>,
    },
    Reissue(crate::Reissue),
    /// The sender has checked that all these accounts belong to one person.
    LinkAccounts {
        account: UserId,
        others: Vec<UserId>,
    },
    /// Cancels the reservation of an erased account, unless it is paid.
    Release {
        reservation: ReservationId,
        refund: RefundId,
    },
    /// If less than `minimum` is due, returns enough of the partial payments that a provider can charge the rest.
    RaiseDue {
        reservation: ReservationId,
        minimum: i64,
        refund: RefundId,
    },
    CancelShow {
        reason: String,
    },
    /// After a show is canceled: cancels and refunds up to `limit` of the remaining reservations. The
    /// refunds' ids are derived from `chance`.
    CancelRest {
        limit: usize,
        chance: u32,
    },
}

/// The decision on a command.
#[derive(Clone, Debug, PartialEq)]
pub enum Decision {
    /// Append these events.
    Do(Vec<Event>),
    /// The command was executed before under the same key, at (seq, index): return the same result again.
    Repeat {
        seq: u64,
        index: u32,
    },
    /// The state is already as requested; there is nothing to append.
    Already,
    Refuse(Refusal),
}
