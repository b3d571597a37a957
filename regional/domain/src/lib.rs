//! The rules of the platform's journals.
//!
//! A journal is a list of [`Event`]s, and its state is the result of folding them. Each kind of state is an [`Aggregate`]
//! with its own id and commands: a [`Show`], a business [`Day`], a [`GiftBook`], or [`records`]. [`JournalState`] is any of
//! them. Shows and days contain [`Sales`]. [`baskets`] span several journals, [`work`] finishes what a command has left
//! open, and [`effects`] tell others what has happened.
//!
//! Invariant: no I/O, no clock, no randomness, no async code (a test reads the source files and checks this). Times,
//! ids and random numbers arrive with the command, so that every replica folds the same journal to the same state.

pub mod baskets;
mod compact;
mod day;
pub mod effects;
pub mod gift_book;
mod journal;
pub mod legacy;
mod obstacles;
pub mod problems;
pub mod records;
mod refusals;
pub mod sales;
mod show;
#[cfg(any(test, feature = "testing"))]
pub mod testing;
#[cfg(test)]
mod tests;
pub mod versions;
pub mod work;

pub use compact::{Moment, Named, Owned, Slab, Slot, WithId};
pub use day::{Day, DayCommand, gift_orders};
pub use gift_book::{Claim, GiftBook};
pub use journal::snapshot::SNAPSHOT_FORMAT;
pub use journal::{
    Aggregate, CashFlow, Command, CommandFacts, CommandRecord, CommandRequest, Context, Decision, Event,
    EventFacts, FORMAT, Folded, Head, JournalState, Key, Touch, Verdict, decode, encode,
};
pub use obstacles::Obstacle;
pub use refusals::Refusal;
pub use sales::orders::{
    Before, CancelItems, Cancellation, Category, Contact, ContactDigest, Goods, Line, Origin, Purpose,
    Reservation, ReservationStatus, Rule, SeatLine, Ticket, TicketStatus, Waiver, acts_as_staff, chosen,
    quote_items,
};
pub use sales::payments::{
    CASH_NOT_COLLECTED, Dispute, DisputeStatus, FirstResult, GivenBack, Handout, ManualRefund, Method,
    MethodFacts, NamedLines, NewRefund, Outcome, Payment, PaymentStatus, Refund, RefundStatus,
    ReverseHandout, RoundedPayment, Settler, StartPayment, attempts, movements,
};
pub use sales::pricing::{
    Breakdown, BreakdownLine, CategoryTerms, Credit, Fee, FeeBasis, LineId, LineKind, MenuItem, Order,
    OrderLine, OrderedItem, PayAtCounter, Quote, Rate, Receipt, ReceiptHeading, ReceiptKind, RefundTier,
    SalesChannel, Seller, Tax, TaxPart, TaxRate, TaxTotal, Terms,
};
pub use sales::{Heading, Sales, SalesCommand, SeatChange, Sells};
pub use show::admission::{
    AddressCorrection, Admission, CheckIn, Exit, GroupScan, Party, Reissue, ScanPurpose, UndoScan,
    UsedCancellation,
};
pub use show::life_cycle::{
    ChangeShow, CorrectableFacts, Created, DetailsChange, DetailsPatch, FactsCorrection, FilmChange,
    KNOWN_ATTRIBUTES, MAX_ADVERTISING_MIN, MAX_ATTRIBUTES, MAX_CLEANING_MIN, MAX_DELAY_MIN, MAX_INTERVAL_MIN,
    Rules, SaleEnds, ShowDetails, ShowFilm, USUAL_CLEANING_MIN, Visibility, attribute, checked_attributes,
    language_tag,
};
pub use show::orders::{
    Cancel, ChangeSeats, ForGuest, Reserve, Right, check_confirmation, offers_counter_online, quote,
    right_to_cancel,
};
pub use show::prices::{
    PriceLine, PriceRule, RuleDates, RulePrice, RuleTimes, Screening, ShowFormat, select_prices,
};
pub use show::seating::{
    ChangeHall, HallChange, MoveSeats, Place, Plan, PlanRow, PlanSeat, Row, Seat, SeatMove, SeatNumber,
    SeatSelection, SeatState, SeatStatus, SeatType, ShowHall, Spot, anonymous_rows, best_seats, neighbours,
    prices_for, seat_name, seat_types,
};
pub use show::{Show, ShowCommand, ShowStatus, exchange, imports, vouchers, waiting};
pub use types::places::{ANY_PLACE, ANY_WHEELCHAIR_PLACE, is_anonymous};
