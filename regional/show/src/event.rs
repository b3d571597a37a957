//! The events of a show, as the journal stores them.
//!
//! Events are versioned ([`FORMAT`]), self-describing JSON. Fields may be added with a default, but never
//! renamed or reused; a test folds a stored sample of every format. All events of a command form one
//! [`CommandRecord`], so that a reader never sees a part of a command.

use std::borrow::Borrow;

use common::{
    CinemaId, Currency, HallId, MovieId, PaymentId, RefundId, RegionName, ReservationId, ShowId, TicketId,
    UserId,
};
use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};

use super::book::BookEvent;
use super::contact::Contact;
use super::exchange::{Share, TradeIn};
use super::payment::Method;
use super::price_rules::ShowFormat;
use super::seating::SeatNumber;
use super::state::ReservationStatus;
use super::vouchers::VoucherEvent;
use crate::{OrderedItem, SeatType, Terms};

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

/// A digest of the client address from which a reservation was made, or of the partner that sold it to a guest, for
/// counting. It is keyed for one show, and neither can be recovered from it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Origin(pub u64);

/// A rule that staff can override.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "kebab-case")]
pub enum Rule {
    SeatLimit,
    AddressLimit,
    HoldLimit,
    SingleSeatGap,
}

/// The purpose of a scan at the door.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ScanPurpose {
    #[default]
    Entry,
    /// The visitor left and may enter again.
    Exit,
    /// The last scan of the ticket was a mistake.
    Undo,
}

impl ScanPurpose {
    fn is_entry(&self) -> bool {
        *self == Self::Entry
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
        pub(super) enum Kinds $kinds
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
        /// Only in books, which have no other events except `Led`.
        Book(Box<BookEvent>),
        Voucher(Box<VoucherEvent>),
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
        /// The deadline passed while no process led the show. The new leader grants some more time.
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
        OnSaleChanged {
            #[serde(default, skip_serializing_if = "Option::is_none")]
            on_sale_at: Option<Timestamp>,
            #[serde(default, skip_serializing_if = "Option::is_none")]
            was: Option<Timestamp>,
        },
        /// The data of the cinema or the film was corrected.
        FactsCorrected(Box<FactsCorrection>),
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
        /// The sale has ended for good. Later events cancel and refund the reservations.
        ShowCanceled {
            reason: String,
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

impl Event {
    /// Whether the event appears in the audit log: changes by staff to a show, to customers' orders or to money, and
    /// waived rules.
    pub fn is_audited(&self) -> bool {
        match self {
            Self::Created(_)
            | Self::RefundStarted { .. }
            | Self::RefundedManually { .. }
            | Self::Canceled(_)
            | Self::Blocked { .. }
            | Self::Unblocked { .. }
            | Self::Rescheduled { .. }
            | Self::OnSaleChanged { .. }
            | Self::PricesChanged { .. }
            | Self::TermsChanged { .. }
            | Self::ItemsHandedOut { .. }
            | Self::SeatLimitChanged { .. }
            | Self::SeatsMoved { .. }
            | Self::ConfirmationRequested { .. }
            | Self::ShowCanceled { .. } => true,
            Self::Reserved { waived, .. } => !waived.is_empty(),
            Self::SeatsChanged { waived, was, .. } => !waived.is_empty() || was.is_some(),
            // Only staff take cash.
            Self::PaymentStarted { method, .. } => *method == Method::Cash,
            Self::CheckedIn { forced, purpose, .. } => *forced || *purpose == ScanPurpose::Undo,
            Self::Book(event) => matches!(**event, BookEvent::Issued(_) | BookEvent::CodeAdded { .. } | BookEvent::Blocked { .. }),
            Self::Led { .. }
            | Self::Voucher(_)
            | Self::ItemsChanged { .. }
            | Self::Lapsed { .. }
            | Self::Extended { .. }
            | Self::PaymentPrepared { .. }
            | Self::PaymentDisputed { .. }
            | Self::PaymentPending { .. }
            | Self::PaymentCompleted { .. }
            | Self::PartPaid { .. }
            | Self::MoneyReturned(_)
            | Self::ExchangeStarted { .. }
            | Self::Exchanged { .. }
            | Self::ExchangeDeclined { .. }
            | Self::TransferReturned { .. }
            | Self::PaymentFailed { .. }
            | Self::PaymentUnclaimed { .. }
            | Self::StrayReturned { .. }
            | Self::Retaken { .. }
            // The change of the cinema or of the film has its own line.
            | Self::FactsCorrected(_)
            | Self::RefundCompleted { .. }
            | Self::RefundFailed { .. } => false,
        }
    }
}

/// Everything that any region needs to sell the show.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Created {
    pub show: ShowId,
    pub home: RegionName,
    pub cinema: CinemaId,
    pub cinema_name: String,
    pub address: String,
    pub hall: HallId,
    pub hall_name: String,
    pub layout_version: i32,
    pub movie: MovieId,
    pub title: String,
    pub runtime_min: i32,
    pub time_zone: String,
    pub currency: Currency,
    pub starts_at: Timestamp,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub on_sale_at: Option<Timestamp>,
    #[serde(default, skip_serializing_if = "ShowFormat::is_default")]
    pub format: ShowFormat,
    /// Whether `prices` follow the cinema's price card. Otherwise they were set by hand.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub prices_from_card: bool,
    pub rows: Vec<PlanRow>,
    pub prices: Vec<PriceLine>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub max_seats_per_customer: Option<u32>,
    #[serde(default)]
    pub single_gap_rule: bool,
    /// Whether visitors may leave and enter again with the same ticket.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub re_entry: bool,
    /// The refundable share when a customer cancels, by the time left before the start. The first matching
    /// tier applies.
    pub refund_tiers: Vec<RefundTier>,
    pub hold_secs: u32,
    /// The fold moves them to [`crate::Show::terms`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub terms: Option<Box<Terms>>,
}

impl Created {
    /// When the film ends.
    pub fn ends_at(&self, starts_at: Timestamp) -> Timestamp {
        starts_at + SignedDuration::from_mins(self.runtime_min.into())
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PlanRow {
    pub row: String,
    /// Between the row and the number in the names of its seats. Absent in halls that were named without.
    #[serde(default, rename = "sep", skip_serializing_if = "String::is_empty")]
    pub separator: String,
    /// In rows from the screen.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub y: Option<f32>,
    pub seats: Vec<PlanSeat>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PlanSeat {
    #[serde(rename = "n")]
    pub number: SeatNumber,
    #[serde(rename = "t")]
    pub kind: SeatType,
    /// In seats to the right.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub x: Option<f32>,
    /// In rows from the screen, if it is not the row's: curved rows, and boxes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub y: Option<f32>,
}

impl PlanRow {
    /// A row without positions: the seats stand side by side from the left.
    pub fn new(row: impl Into<String>, seats: Vec<PlanSeat>) -> Self {
        Self { row: row.into(), separator: String::new(), y: None, seats }
    }
}

impl PlanSeat {
    pub fn new(number: u16, kind: SeatType) -> Self {
        Self { number: number.into(), kind, x: None, y: None }
    }
}

/// The price of a seat type for a category of visitor (adult, child, …), in minor units.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PriceLine {
    pub seat_type: SeatType,
    pub category: String,
    pub amount: i64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RefundTier {
    pub until_secs_before_start: i64,
    pub percent: u8,
}

impl RefundTier {
    pub fn fits(&self, left: SignedDuration) -> bool {
        left.as_secs() >= self.until_secs_before_start
    }
}

/// One seat of a reservation, with its price at the time of the reservation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeatLine {
    #[serde(rename = "s")]
    pub seat: u32,
    #[serde(rename = "c")]
    pub category: String,
    /// The price after the discount.
    #[serde(rename = "a")]
    pub amount: i64,
    /// What a voucher took off the price list's amount.
    #[serde(rename = "d", default, skip_serializing_if = "is_no_discount")]
    pub discount: i64,
}

fn is_no_discount(discount: &i64) -> bool {
    *discount == 0
}

/// The corrected fields, and their values before.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FactsCorrection {
    pub now: CorrectableFacts,
    pub was: CorrectableFacts,
    /// The show's start when it was corrected. A corrected time zone changes the local time, not the start.
    pub starts_at: Timestamp,
}

/// The data that a show copied from its cinema and its film. Absent fields are unchanged.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CorrectableFacts {
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cinema_name: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub time_zone: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub runtime_min: Option<i32>,
}

/// One seat of a reservation that was replaced by another, with a new ticket.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeatMove {
    pub from: u32,
    pub to: u32,
    /// The ticket of the old seat, which is no longer valid.
    pub void: TicketId,
    pub ticket: TicketId,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cancellation {
    pub reservation: ReservationId,
    /// The canceled seats of the reservation.
    pub seats: Vec<u32>,
    /// The refund, if the seats were paid.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub refund: Option<GivenBack>,
    /// The state before, if not the customer but staff or a partner canceled the seats.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub was: Option<Before>,
    /// The cinema keeps the fees of these seats that are not refundable.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub keeps_fees: bool,
}

/// A reservation before its cancellation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Before {
    pub status: ReservationStatus,
    pub seats: Vec<u32>,
}

/// A refund that a cancellation starts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct GivenBack {
    pub refund: RefundId,
    pub payment: PaymentId,
    pub amount: i64,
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
