//! The kinds of effect. Listeners match them without a wildcard, so a new kind does not compile until each has handled it.

use jiff::Timestamp;
use types::{GiftCodeId, Money, ReservationId, TicketId};

use crate::gift_book::{GiftBook, Issue, PaidWith};
use crate::{
    Cancellation, Created, DetailsChange, FilmChange, HallChange, Handout, OrderedItem, Payment, PriceLine,
    Refund, Reservation, Rule, Sales, ScanPurpose, SeatMove, Terms, WithId,
};

#[derive(Clone, Copy)]
pub enum Effect<'a> {
    Settings(&'a Sales, SettingsEffect<'a>),
    Order(&'a Sales, WithId<'a, Reservation>, OrderEffect<'a>),
    Payment(&'a Sales, WithId<'a, Payment>, PaymentEffect<'a>),
    GiftCode(&'a GiftBook, GiftCodeId, CodeEffect<'a>),
}

/// A change of what is on sale. Pairs have the old value and the new one.
#[derive(Clone, Copy)]
pub enum SettingsEffect<'a> {
    Created(&'a Created),
    Canceled { reason: &'a str },
    Start(Option<Timestamp>, Timestamp),
    Delay(u16, u16),
    OnSale(Option<Timestamp>, Option<Timestamp>),
    SeatLimit(Option<u32>, Option<u32>),
    Prices { was: &'a [PriceLine], prices: &'a [PriceLine], from_card: bool },
    Terms(Option<&'a Terms>, Option<&'a Terms>),
    Details(&'a DetailsChange),
    Film(&'a FilmChange),
    Hall(&'a HallChange),
    FactsCorrected,
    Blocked { seats: &'a [u32], reason: &'a str },
    Unblocked(&'a [u32]),
    WaitingListPaused(bool),
    ItemMarked { code: &'a str, sold_out: bool },
}

#[derive(Clone, Copy)]
pub enum OrderEffect<'a> {
    RulesWaived(&'a [Rule]),
    SeatsChangedByStaff {
        was: &'a [u32],
        waived: &'a [Rule],
    },
    KeptForCounter(Timestamp),
    /// The waiting list holds the seats for the customer.
    Offered,
    /// The deadline of an offer, or for the counter, followed the show from this start to a new one.
    DeadlineMoved(Timestamp),
    Expired,
    /// This payment completed it.
    Confirmed(WithId<'a, Payment>),
    Imported,
    ConfirmationRequested {
        is_corrected: bool,
    },
    TicketsReissued,
    SeatsMoved {
        moves: &'a [SeatMove],
        reason: &'a str,
    },
    /// It has seats in another hall, and with `was_start` also another time.
    Reseated {
        moves: &'a [(u32, u32)],
        was_start: Option<Timestamp>,
    },
    /// Its tickets name this start, if that is known, and the show has another.
    Rescheduled(Option<Timestamp>),
    /// Its tickets name the start in this time zone, which was wrong.
    TimeZoneCorrected(&'a str),
    Canceled(&'a Cancellation, CancelCause),
    /// A refund of everything ended it.
    Refunded,
    ItemsCanceled(&'a [OrderedItem]),
    ItemsHandedOut,
    Scanned {
        ticket: TicketId,
        at: Timestamp,
        purpose: ScanPurpose,
        forced: bool,
        reason: Option<&'a str>,
    },
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum CancelCause {
    Request,
    ShowCanceled,
    ExchangedFor(ReservationId),
}

#[derive(Clone, Copy)]
pub enum PaymentEffect<'a> {
    TakenByStaff,
    Captured,
    Failed,
    Disputed,
    RefundStarted(WithId<'a, Refund>),
    RefundRequested {
        refund: WithId<'a, Refund>,
        refunded_before: Option<i64>,
        frees_seats: bool,
        names_lines: bool,
    },
    RefundCompleted(WithId<'a, Refund>),
    RefundFailed(WithId<'a, Refund>),
    CashOwed(WithId<'a, Refund>),
    RefundedManually {
        amount: i64,
        cash: Option<i64>,
        reason: &'a str,
    },
    HandoutReversed(Handout),
}

#[derive(Clone, Copy)]
pub enum CodeEffect<'a> {
    Issued(&'a Issue),
    IssueRepeated,
    Imported { balance: Money },
    Blocked,
    SaleReversed { amount: Money, paid_with: PaidWith },
}
