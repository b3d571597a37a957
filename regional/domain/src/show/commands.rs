//! The commands that only a show takes. Each feature's folder has their contents.

use types::{RefundId, ReservationId, UserId};

use crate::exchange::ExchangeCommand;
use crate::vouchers::VoucherCommand;
use crate::{
    Cancel, ChangeSeats, ChangeShow, CheckIn, Contact, CorrectableFacts, Exit, MoveSeats, OrderedItem,
    Reserve, UndoScan,
};

#[derive(Clone, Debug)]
pub enum ShowCommand {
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
    Cancel(Cancel),
    CheckIn(CheckIn),
    Exit(Exit),
    UndoScan(UndoScan),
    ScanGroup(Box<crate::GroupScan>),
    /// Imports some of the tickets that can be imported; repeat it until it changes nothing. The tickets' ids are derived
    /// from `chance`.
    ImportTickets {
        sales: std::sync::Arc<[crate::imports::OldSale]>,
        chance: u32,
    },
    Voucher(VoucherCommand),
    Waiting(crate::waiting::WaitingCommand),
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
