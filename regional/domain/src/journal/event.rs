//! The events of all kinds of journal, as they are stored. Each feature's folder has the contents of its events.
//!
//! Events are versioned ([`FORMAT`]), self-describing JSON. Fields may be added with a default, but never
//! renamed or reused; a test folds a stored sample of every format. All events of a command form one
//! [`CommandRecord`], so that a reader never sees a part of a command.

use std::borrow::Borrow;

use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use types::{BookId, PaymentId, RecordsId, RefundId, ReservationId, TicketId, UserId};

use crate::gift_book::BookEvent;
use crate::journal::snapshot::packed;
use crate::sales::transfers::{Share, TradeIn};
use crate::vouchers::VoucherEvent;
use crate::{
    Cancellation, Contact, Created, Credit, DetailsChange, FactsCorrection, FilmChange, GivenBack, Method,
    OrderedItem, Origin, PriceLine, Rule, ScanPurpose, SeatLine, SeatMove, Terms,
};

/// The format that this program writes. Readers reject higher ones.
pub const FORMAT: i16 = 1;

/// All events of one command, with the actor and the idempotency key.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct CommandRecord {
    pub at: Timestamp,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by: Option<UserId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub key: Option<Key>,
    /// The trace of the request, to which later traces link.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub trace: Option<String>,
    /// The IP address of staff, for events that appear in the audit log.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
    pub events: Vec<Event>,
}

impl CommandRecord {
    /// A record that no request has caused.
    pub fn new(at: Timestamp, events: Vec<Event>) -> Self {
        Self { at, by: None, key: None, trace: None, from: None, events }
    }

    /// Whether it counts in [`crate::Show::revision`].
    pub(crate) fn is_revision(&self) -> bool {
        let revises = |event: &Event| !matches!(event, Event::Created(_)) && event.facts().touches_show;
        self.by.is_some() && self.events.iter().any(revises)
    }
}

/// A used idempotency key: a digest of actor and key, and one of the request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Key {
    #[serde(with = "hex16")]
    pub id: [u8; 16],
    #[serde(with = "hex16")]
    pub body: [u8; 16],
}

/// Defines [`Event`], and the same variants again for `reading.rs`, because serde's derived code writes
/// events in the stored form, but reads them too slowly.
macro_rules! written_and_read {
    ($(#[$about:meta])* pub enum Event $kinds:tt) => {
        $(#[$about])*
        #[derive(Clone, Debug, PartialEq, Serialize)]
        #[serde(tag = "e", rename_all = "snake_case")]
        pub enum Event $kinds

        #[derive(Deserialize)]
        #[serde(remote = "Event", rename_all = "snake_case")]
        pub(crate) enum Kinds $kinds
    };
}

written_and_read! {
    pub enum Event {
        /// A process began to lead under this ballot. Every entry before this one is committed.
        Led {
            epoch: u64,
            session: u64,
            attempt: u64,
        },
        Created(Box<Created>),
        /// Only in gift books.
        Book(Box<BookEvent>),
        Voucher(Box<VoucherEvent>),
        Waiting(Box<crate::waiting::WaitingEvent>),
        Basket(Box<crate::baskets::BasketEvent>),
        /// Begins a journal of records, which has no other events except `Stored` and `Led`.
        RecordsOpened {
            journal: RecordsId,
        },
        Stored(Box<crate::records::Store>),
        /// Seats were taken until a deadline.
        Reserved {
            reservation: ReservationId,
            reference: String,
            #[serde(default, skip_serializing_if = "Option::is_none")]
            customer: Option<UserId>,
            /// Named `contact` in entries from before contacts were sealed.
            #[serde(default, rename = "sealed", alias = "contact", skip_serializing_if = "Option::is_none")]
            contact: Option<Contact>,
            /// The sealed name, phone number and metadata.
            #[serde(default, skip_serializing_if = "Option::is_none")]
            details: Option<Contact>,
            seats: Vec<SeatLine>,
            expires_at: Timestamp,
            /// Since when this buyer has held seats without paying, if earlier than this reservation.
            #[serde(default, skip_serializing_if = "Option::is_none")]
            held_since: Option<Timestamp>,
            #[serde(default, skip_serializing_if = "Option::is_none")]
            origin: Option<Origin>,
            /// The rules that staff waived for this reservation. The group names the actor.
            #[serde(default, skip_serializing_if = "Vec::is_empty")]
            waived: Vec<Rule>,
            /// Staff did not say that the seats are their own. It needs no version: it only permits later commands,
            /// whose events every release folds.
            #[serde(default, skip_serializing_if = "std::ops::Not::not")]
            may_be_sale: bool,
        },
        /// Another system sold the seats that the same record has reserved. The reservation is paid, without a payment,
        /// and has these tickets, in the order of its seats.
        TicketsImported {
            reservation: ReservationId,
            tickets: Vec<crate::imports::ImportedTicket>,
        },
        /// The reservation has other seats; its deadline is unchanged.
        SeatsChanged {
            reservation: ReservationId,
            seats: Vec<SeatLine>,
            #[serde(default, skip_serializing_if = "Vec::is_empty")]
            waived: Vec<Rule>,
            /// The seats before, if not the customer but staff or a partner changed them.
            #[serde(default, skip_serializing_if = "Option::is_none")]
            was: Option<Vec<u32>>,
        },
        /// The deadline passed, and the seats are free.
        Lapsed {
            reservation: ReservationId,
        },
        /// The customer will pay at the counter, until this deadline.
        KeptForCounter {
            reservation: ReservationId,
            expires_at: Timestamp,
        },
        /// Another deadline: the old one passed while no process led the show, or it is for the counter and follows the start.
        Extended {
            reservation: ReservationId,
            expires_at: Timestamp,
        },
        /// Committed before the call to the provider.
        PaymentStarted {
            payment: PaymentId,
            reservation: ReservationId,
            method: Method,
            amount: i64,
            #[serde(default, skip_serializing_if = "Option::is_none")]
            token: Option<String>,
            /// The book that the payment debits, if it is not that of the show's cinema.
            #[serde(default, skip_serializing_if = "Option::is_none")]
            book: Option<BookId>,
        },
        /// The provider knows the payment under this reference. Providers that choose their own ids charge only after
        /// this event is committed.
        PaymentPrepared {
            payment: PaymentId,
            reference: String,
        },
        /// The provider accepted the payment, and will report its outcome later.
        PaymentPending {
            payment: PaymentId,
        },
        /// The provider charged the payment. The reservation is paid, and has these tickets, in the order of
        /// its seats.
        PaymentCompleted {
            payment: PaymentId,
            tickets: Vec<TicketId>,
        },
        /// The payment was captured, and covers a part of the total. The seats stay held until their deadline.
        PartPaid {
            payment: PaymentId,
        },
        /// A refund began that changes no seat: a further share of a cancellation's refund, or a partial payment
        /// that its reservation no longer needs.
        MoneyReturned(GivenBack),
        /// The provider charged nothing, and will charge nothing under this id.
        PaymentFailed {
            payment: PaymentId,
            reason: String,
            declined: bool,
        },
        /// The provider charged a payment whose seats are gone or whose reservation has ended. The whole
        /// amount is refunded.
        PaymentUnclaimed {
            payment: PaymentId,
            refund: RefundId,
        },
        /// The provider charged a payment that no entry mentions, because the owner's entries were lost
        /// together with a majority of the replicas. The amount is refunded.
        StrayReturned {
            payment: PaymentId,
            refund: RefundId,
            amount: i64,
        },
        /// Seats were canceled, with a refund if they were paid.
        Canceled(Cancellation),
        /// A refund began. `release`: the seats are free too.
        RefundStarted {
            refund: RefundId,
            payment: PaymentId,
            amount: i64,
            reason: String,
            release: bool,
            /// How much of the payment was refunded before.
            #[serde(default, skip_serializing_if = "Option::is_none")]
            was: Option<i64>,
            /// The refund names its lines or repeats failed ones, so it does not end the reservation even if it completes all
            /// payments.
            #[serde(default, skip_serializing_if = "std::ops::Not::not")]
            keeps_seats: bool,
        },
        /// The lines that the following cancellation or refund of the same record belongs to.
        Credited {
            reservation: ReservationId,
            lines: Vec<Credit>,
        },
        /// An expired reservation takes its seats again, because its payment arrived late and all of them are free.
        Retaken {
            reservation: ReservationId,
        },
        Blocked {
            seats: Vec<u32>,
            reason: String,
        },
        Unblocked {
            seats: Vec<u32>,
        },
        Rescheduled {
            starts_at: Timestamp,
            #[serde(default, skip_serializing_if = "Option::is_none")]
            was: Option<Timestamp>,
        },
        /// The show begins this many minutes after its planned start.
        Delayed {
            minutes: u16,
            was: u16,
        },
        OnSaleChanged {
            #[serde(default, skip_serializing_if = "Option::is_none")]
            on_sale_at: Option<Timestamp>,
            #[serde(default, skip_serializing_if = "Option::is_none")]
            was: Option<Timestamp>,
        },
        /// The data of the cinema or the film was corrected.
        FactsCorrected(Box<FactsCorrection>),
        DetailsChanged(Box<DetailsChange>),
        /// Another film, or another length for this show.
        FilmChanged(Box<FilmChange>),
        /// The price list of later reservations. Existing reservations keep their prices.
        PricesChanged {
            prices: Vec<PriceLine>,
            #[serde(default, skip_serializing_if = "Vec::is_empty")]
            was: Vec<PriceLine>,
            /// Whether the prices follow the cinema's price card from now on.
            #[serde(default, skip_serializing_if = "std::ops::Not::not")]
            from_card: bool,
        },
        /// The terms of later reservations; absent: none.
        TermsChanged {
            #[serde(default, skip_serializing_if = "Option::is_none")]
            terms: Option<Box<Terms>>,
            #[serde(default, skip_serializing_if = "Option::is_none")]
            was: Option<Box<Terms>>,
        },
        /// All food and drink of an unpaid reservation. The prices are those of the reservation's terms.
        ItemsChanged {
            reservation: ReservationId,
            items: Vec<OrderedItem>,
        },
        /// Staff took this food and drink out of a paid reservation. The refunds follow.
        ItemsCanceled {
            reservation: ReservationId,
            items: Vec<OrderedItem>,
        },
        /// The customer got the food and drink of the reservation.
        ItemsHandedOut {
            reservation: ReservationId,
        },
        /// The limit on the seats of one customer for later reservations; absent: none.
        SeatLimitChanged {
            #[serde(default, skip_serializing_if = "Option::is_none")]
            limit: Option<u32>,
            #[serde(default, skip_serializing_if = "Option::is_none")]
            was: Option<u32>,
        },
        /// A paid reservation got other seats, at the price of the old ones. Only staff state a reason.
        SeatsMoved {
            reservation: ReservationId,
            moves: Vec<SeatMove>,
            reason: String,
        },
        /// The show has other seats, none of them blocked. The same record reseats or cancels every reservation.
        HallChanged(Box<crate::HallChange>),
        /// A held or paid reservation got seats in the new hall. Its tickets stay valid.
        Reseated {
            reservation: ReservationId,
            /// Each old seat with its new one.
            moves: Vec<(u32, u32)>,
            /// For the customer, hall and seats are as before.
            #[serde(default, skip_serializing_if = "std::ops::Not::not")]
            is_unnoticed: bool,
        },
        /// The reservation replaces other tickets. Their value counts towards its total.
        ExchangeStarted {
            reservation: ReservationId,
            trade_in: Box<TradeIn>,
        },
        /// Money of the reservation was transferred to `payment` of `successor`, which may belong to another show. The
        /// cancellation of the seats follows.
        Exchanged {
            reservation: ReservationId,
            successor: ReservationId,
            payment: PaymentId,
            shares: Vec<Share>,
        },
        /// Nothing was or will be transferred to this payment of a successor.
        ExchangeDeclined {
            payment: PaymentId,
        },
        /// `refund` of a successor's `payment` returned transferred money. The refunds of the shares follow.
        TransferReturned {
            payment: PaymentId,
            refund: RefundId,
            shares: Vec<Share>,
        },
        /// Staff requested the confirmation again, after they corrected the customer's address if there is a
        /// new contact.
        ConfirmationRequested {
            reservation: ReservationId,
            #[serde(default, rename = "sealed", skip_serializing_if = "Option::is_none")]
            contact: Option<Contact>,
        },
        /// The earlier codes of the order's group are void. So is the first ticket of each pair, which the second replaces.
        TicketsReissued {
            reservation: ReservationId,
            tickets: Vec<(TicketId, TicketId)>,
        },
        /// Both accounts belong to one person, and share the limits of a customer.
        AccountsLinked {
            account: UserId,
            other: UserId,
        },
        /// The sale has ended for good. Later events cancel and refund the reservations.
        ShowCanceled {
            reason: String,
            /// Orders that had ended before get back the fees that their cancellations kept.
            #[serde(default, skip_serializing_if = "std::ops::Not::not")]
            returns_kept: bool,
        },
        RefundCompleted {
            refund: RefundId,
        },
        /// The provider rejected the refund, or money that it had refunded came back to it. The amount is owed to the
        /// customer.
        RefundFailed {
            refund: RefundId,
            reason: String,
        },
        /// A dispute began or changed. Seats and tickets stay as they are.
        PaymentDisputed {
            payment: PaymentId,
            dispute: crate::Dispute,
        },
        /// Staff returned owed money without the provider, for instance in cash.
        RefundedManually {
            payment: PaymentId,
            amount: i64,
            reason: String,
            /// What left the drawer of the record's actor, after rounding.
            #[serde(default, skip_serializing_if = "Option::is_none")]
            cash: Option<i64>,
        },
        /// Nobody hands out the cash of this refund, which the same record has started. The amount is owed to the
        /// customer.
        CashOwed {
            refund: RefundId,
        },
        /// The last handout of the payment did not take place. Its amount is owed to the customer.
        HandoutReversed {
            payment: PaymentId,
            handout: crate::Handout,
        },
        /// A ticket was scanned at the door. Programs that do not know `purpose` read each scan as an entry, which
        /// leaves a ticket that was used before as it is.
        CheckedIn {
            ticket: TicketId,
            nonce: String,
            at: Timestamp,
            #[serde(default, skip_serializing_if = "std::ops::Not::not")]
            forced: bool,
            #[serde(default, skip_serializing_if = "ScanPurpose::is_entry")]
            purpose: ScanPurpose,
            /// Why staff undid the last scan.
            #[serde(default, skip_serializing_if = "Option::is_none")]
            reason: Option<String>,
        },
    }
}

/// Serializes a batch of groups for the journal.
pub fn encode<G: Borrow<CommandRecord>>(groups: &[G]) -> Vec<u8> {
    let groups: Vec<&CommandRecord> = groups.iter().map(Borrow::borrow).collect();
    serde_json::to_vec(&groups).expect("events are plain data")
}

/// Rejects unknown formats and incomplete data.
pub fn decode(format: i16, bytes: &[u8]) -> Result<Vec<CommandRecord>, String> {
    if !(1..=FORMAT).contains(&format) {
        return Err(format!("unknown format {format} (this program reads up to {FORMAT})"));
    }
    serde_json::from_slice(bytes).map_err(|e| e.to_string())
}

pub(crate) mod hex16 {
    use std::fmt;

    use data_encoding::HEXLOWER;
    use serde::de::{Error, Unexpected, Visitor};
    use serde::{Deserializer, Serializer};

    pub fn serialize<S: Serializer>(bytes: &[u8; 16], s: S) -> Result<S::Ok, S::Error> {
        s.serialize_str(&HEXLOWER.encode(bytes))
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(d: D) -> Result<[u8; 16], D::Error> {
        d.deserialize_str(Text)
    }

    /// Decodes a string without copying it first.
    struct Text;

    impl Visitor<'_> for Text {
        type Value = [u8; 16];

        fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            f.write_str("16 bytes in lower-case hex")
        }

        fn visit_str<E: Error>(self, text: &str) -> Result<[u8; 16], E> {
            let mut bytes = [0; 16];
            let whole = text.len() == 32 && HEXLOWER.decode_mut(text.as_bytes(), &mut bytes).is_ok();
            if whole { Ok(bytes) } else { Err(E::invalid_value(Unexpected::Str(text), &self)) }
        }
    }
}

pub(crate) fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

packed!(struct Key { id, body });
