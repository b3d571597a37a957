//! The show core: the rules of selling seats.
//!
//! [`decide`] turns a command and the present state into events or a refusal; [`Show::apply`] folds events
//! into the state. A show's journal is the list of its events, and its state is the result of folding them.
//! A journal of [`records`] has another kind of state, and [`JournalState`] is either.
//!
//! Each feature has a folder with the contents of its commands and events, its decisions, its fold and its part of the
//! state. [`Command`], [`Event`] and [`Refusal`] list all kinds. `decide.rs`, `apply.rs` and `facts.rs` match on them
//! without a wildcard, so a new kind does not compile until each of the three handles it.
//!
//! Invariant: no I/O, no clock, no randomness, no async code (a test reads the source files and checks this). Times,
//! ids and random numbers arrive with the command, so that every replica folds the same journal to the same state.

mod admission;
mod apply;
pub mod baskets;
mod change_times;
mod command;
mod compact;
mod decide;
mod event;
pub mod exchange;
mod facts;
mod gift_codes;
pub mod gift_orders;
pub mod imports;
mod journal_state;
mod keys;
mod life_cycle;
mod obstacles;
mod orders;
mod payments;
mod pricing;
pub mod problems;
mod reading;
pub mod records;
mod refusals;
mod seating;
mod snapshot;
mod state;
#[cfg(any(test, feature = "testing"))]
pub mod testing;
#[cfg(test)]
mod tests;
pub mod versions;
pub mod waiting;

pub use admission::{
    AddressCorrection, Admission, CheckIn, Exit, GroupScan, Party, Reissue, ScanPurpose, Ticket,
    TicketStatus, UndoScan, UsedCancellation,
};
pub use command::{Command, CommandRequest, Decision, KeyUse};
pub use compact::{Moment, Named, Owned, Slab, Slot, WithId};
pub use decide::{decide, decide_at};
pub use event::{CommandRecord, Event, FORMAT, Key, decode, encode};
pub use facts::{CashFlow, CommandFacts, EventFacts, Touch};
pub use gift_codes::{Claim, book, vouchers};
pub use journal_state::JournalState;
pub use life_cycle::{
    ChangeShow, CorrectableFacts, Created, DetailsChange, DetailsPatch, FactsCorrection, FilmChange,
    KNOWN_ATTRIBUTES, MAX_ADVERTISING_MIN, MAX_ATTRIBUTES, MAX_CLEANING_MIN, MAX_DELAY_MIN, MAX_INTERVAL_MIN,
    RefundTier, Rules, SaleEnds, ShowDetails, ShowFilm, USUAL_CLEANING_MIN, Visibility, attribute,
    checked_attributes, language_tag,
};
pub use obstacles::Obstacle;
pub use orders::{
    Before, Cancel, CancelItems, Cancellation, ChangeSeats, Contact, ContactDigest, ForGuest, Line, Origin,
    PayAtCounter, Purpose, Reservation, ReservationStatus, Reserve, Right, Rule, SeatLine, Waiver,
    acts_as_staff, check_confirmation, chosen, due, offers_counter_online, quote_items, right_to_cancel,
};
pub use payments::{
    CASH_NOT_COLLECTED, Dispute, DisputeStatus, FirstResult, GivenBack, Handout, ManualRefund, Method,
    MethodFacts, NamedLines, NewRefund, Outcome, Payment, PaymentStatus, Refund, RefundStatus,
    ReverseHandout, RoundedPayment, Settler, StartPayment, attempts, movements, refund_steps, steps,
};
pub use pricing::{
    Breakdown, BreakdownLine, CategoryTerms, Credit, Fee, FeeBasis, LineId, LineKind, MenuItem, Order,
    OrderLine, OrderedItem, PriceLine, PriceRule, Quote, Rate, Receipt, ReceiptHeading, ReceiptKind,
    RuleDates, RulePrice, RuleTimes, SalesChannel, Screening, Seller, ShowFormat, Tax, TaxPart, TaxRate,
    TaxTotal, Terms, quote, select_prices,
};
pub use refusals::Refusal;
pub use seating::{
    Category, ChangeHall, HallChange, MoveSeats, Place, Plan, PlanRow, PlanSeat, Row, Seat, SeatMove,
    SeatNumber, SeatSelection, SeatState, SeatStatus, SeatType, ShowHall, Spot, anonymous_rows, best_seats,
    neighbours, prices_for, seat_name, seat_types,
};
pub use snapshot::SNAPSHOT_FORMAT;
pub use state::{Show, ShowStatus};
pub use types::places::{ANY_PLACE, ANY_WHEELCHAIR_PLACE, is_anonymous};
