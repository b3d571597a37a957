//! The commands of a show, their outcomes, and all refusals.

use common::{PaymentId, RefundId, ReservationId, TicketId, UserId};
use jiff::Timestamp;

use super::contact::Contact;
use super::event::{CorrectableFacts, Created, Event, Key, Origin, PriceLine};
use super::exchange::ExchangeCommand;
use super::payment::Method;
use crate::{OrderedItem, SeatType, Terms};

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
    Refund(NewRefund),
    /// The provider's outcome of a refund; `failed` is the reason of a failure. A refund can fail after it succeeded,
    /// because the customer's bank returned the money.
    SettleRefund {
        refund: RefundId,
        failed: Option<String>,
    },
    RefundManually(ManualRefund),
    CheckIn(CheckIn),
    Exit(Exit),
    UndoScan(UndoScan),
    /// Ends the reservations whose deadline has passed.
    ExpireDue,
    Book(Box<crate::book::BookCommand>),
    Voucher(crate::vouchers::VoucherCommand),
    Block {
        seats: Vec<String>,
        reason: String,
    },
    Unblock {
        seats: Vec<String>,
    },
    ChangeShow(ChangeShow),
    /// The present data of the show's cinema and film. Fields that equal the show's change nothing.
    CorrectFacts(CorrectableFacts),
    MoveSeats(MoveSeats),
    Exchange(Box<ExchangeCommand>),
    /// Sends the confirmation of a paid reservation again. `contact` replaces the reservation's contact first.
    RequestConfirmation {
        reservation: ReservationId,
        contact: Option<Contact>,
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

#[derive(Clone, Debug, Default)]
pub struct ChangeShow {
    pub starts_at: Option<Timestamp>,
    /// `Some(None)`: on sale immediately.
    pub on_sale_at: Option<Option<Timestamp>>,
    /// The whole price list, for reservations from now on.
    pub prices: Option<Vec<PriceLine>>,
    /// The price list of the cinema's card. Ignored if the show's prices were set by hand.
    pub card_prices: Option<Vec<PriceLine>>,
    /// Whether the prices follow the card from now on. `prices` implies `false`.
    pub prices_from_card: Option<bool>,
    /// For reservations from now on. `Some(None)`: no limit.
    pub max_seats_per_customer: Option<Option<u32>>,
    /// For reservations from now on. `Some(None)`: no terms.
    pub terms: Option<Option<Box<Terms>>>,
}

/// Moves a paid customer to other free seats.
#[derive(Clone, Debug)]
pub struct MoveSeats {
    pub reservation: ReservationId,
    /// The names of each present seat and of the seat that replaces it.
    pub moves: Vec<(String, String)>,
    pub reason: String,
    /// Whether the old seats are taken off sale, for the same reason.
    pub blocks_old: bool,
    /// A correction by staff. Otherwise the rules for customers apply, and `reason` and `blocks_old` have no effect.
    pub by_staff: bool,
    /// Generates the ids of the new tickets.
    pub chance: u32,
}

/// Not a [`Command`]: the first entry of the journal creates the show, before there is a state.
pub type CreateShow = Created;

#[derive(Clone, Debug)]
pub struct Reserve {
    pub id: ReservationId,
    /// A short reference for people: printed in mails, and used at the counter.
    pub reference: String,
    pub customer: Option<UserId>,
    pub contact: Option<Contact>,
    /// The sealed name, phone number and metadata.
    pub details: Option<Contact>,
    pub selection: SeatSelection,
    /// Food and drink.
    pub items: Vec<OrderedItem>,
    /// A digest of the client's address, if that address identifies the client.
    pub origin: Option<Origin>,
    /// The caller has the rights of staff: may exceed the limits for customers and break the rule against single
    /// gaps, but not for a reservation of their own. The journal records which rules were waived.
    pub by_staff: bool,
}

/// The requested seats.
#[derive(Clone, Debug)]
pub enum SeatSelection {
    /// Name and category of each seat. Without a category, the adult price applies.
    Seats(Vec<(String, Option<String>)>),
    /// The best seats that are free when the command is decided.
    Best { count: usize, kind: Option<SeatType>, category: Option<String> },
}

#[derive(Clone, Debug)]
pub struct ChangeSeats {
    pub reservation: ReservationId,
    pub seats: Vec<(String, Option<String>)>,
    /// As in [`Reserve::by_staff`].
    pub by_staff: bool,
}

#[derive(Clone, Debug)]
pub struct StartPayment {
    pub id: PaymentId,
    pub reservation: ReservationId,
    pub method: Method,
    /// Not needed for cash or if there is nothing to pay.
    pub token: Option<String>,
    /// The most that the means of payment can pay, such as the balance of a gift card. It never comes from a client.
    pub limit: Option<i64>,
    /// Generates the tickets' ids if the payment completes immediately, without a provider: cash, or an
    /// amount of zero.
    pub chance: u32,
}

/// The outcome of a payment, as far as it is known.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The provider has created its record of the payment under this reference, and has moved no money.
    Prepared {
        reference: String,
    },
    /// The provider cannot charge without a reference, and the sender saw none. The payment fails, unless a reference
    /// was committed in the meantime.
    NotPrepared {
        reason: String,
    },
    Completed,
    Pending,
    /// The customer has disputed the captured payment, or the dispute has changed.
    Disputed(crate::Dispute),
    /// No money was charged, and none will be.
    Failed {
        reason: String,
        declined: bool,
    },
}

#[derive(Clone, Debug)]
pub struct Cancel {
    pub reservation: ReservationId,
    /// `None`: all seats.
    pub seats: Option<Vec<String>>,
    /// As in [`Reserve::by_staff`].
    pub by_staff: bool,
    /// The id of the refund, if the cancellation causes one.
    pub refund: RefundId,
}

#[derive(Clone, Debug)]
pub struct NewRefund {
    pub id: RefundId,
    pub payment: PaymentId,
    /// In minor units. `None`: the whole remainder.
    pub amount: Option<i64>,
    pub reason: String,
}

/// Staff have returned money that the provider did not refund.
#[derive(Clone, Debug)]
pub struct ManualRefund {
    pub payment: PaymentId,
    /// In minor units. `None`: all that is owed.
    pub amount: Option<i64>,
    /// How the customer got the money.
    pub reason: String,
}

#[derive(Clone, Debug)]
pub struct CheckIn {
    pub ticket: TicketId,
    pub nonce: String,
    /// The time of the scan, for scanners that were offline.
    pub at: Option<Timestamp>,
    pub force: bool,
}

/// Someone leaves the hall and may enter again with the same ticket.
#[derive(Clone, Debug)]
pub struct Exit {
    pub ticket: TicketId,
    pub nonce: String,
    /// As in [`CheckIn::at`].
    pub at: Option<Timestamp>,
}

/// The last scan of a ticket was a mistake.
#[derive(Clone, Debug)]
pub struct UndoScan {
    pub ticket: TicketId,
    pub nonce: String,
    pub reason: String,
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

/// The reasons for which a show refuses a command. Each has a stable code in the API.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Refusal {
    SeatsUnavailable(Vec<String>),
    UnknownSeats(Vec<String>),
    UnknownCategory {
        seat: String,
        category: String,
    },
    /// The order has more tickets of a category than the terms allow.
    CategoryLimit {
        category: String,
        limit: u32,
    },
    /// The terms have no food or drink with this code.
    UnknownItem(String),
    NoSeats,
    /// Fewer seats are free than [`SeatSelection::Best`] requests.
    NotEnoughSeats {
        free: usize,
    },
    /// The request would leave these single seats free between taken ones.
    SingleSeatGap(Vec<String>),
    /// A companion seat can only be taken together with the accessible seat beside it.
    CompanionAlone(Vec<String>),
    DuplicateSeat(String),
    SeatLimit {
        limit: u32,
    },
    /// The limit for all customers behind one IP address together.
    AddressLimit {
        limit: u32,
    },
    /// The buyer, or customers at the same network address, held seats repeatedly without paying. They must wait
    /// until then, so that others can buy.
    HoldLimit {
        until: Timestamp,
        /// The seats that this applies to; empty: all.
        seats: Vec<String>,
    },
    NotOnSale(&'static str),
    UnknownReservation,
    UnknownPayment,
    UnknownTicket,
    /// Staff act as ordinary customers in their own orders, and this needs staff.
    OwnOrder,
    /// The payment needs the provider's token for a card or account.
    NoToken,
    /// The provider has declined too many payments of the reservation, whose hold ends within `hold_secs`.
    TooManyDeclines {
        hold_secs: u32,
    },
    ReservationExpired,
    /// The present state does not allow the command: already paid, canceled, …
    WrongState(&'static str),
    PaymentUnderWay(PaymentId),
    RefundWindowClosed,
    RefundTooLarge {
        remainder: i64,
    },
    AlreadyAdmitted {
        at: Timestamp,
        recorded_at: Timestamp,
        by: Option<UserId>,
    },
    TicketCanceled,
    TicketRefunded,
    NonceReused,
    KeyReused,
    /// The command needs a higher platform version than the one in force.
    UpgradeNotFinished,
}
