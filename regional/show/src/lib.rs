//! The show core: the rules of selling seats.
//!
//! [`decide`] turns a command and the present state into events or a refusal; [`Show::apply`] folds events
//! into the state. A show's journal is the list of its events, and its state is the result of folding them.
//!
//! Invariant: no I/O, no clock, no randomness, no async code (a test reads the source files and checks this). Times,
//! ids and random numbers arrive with the command, so that every replica folds the same journal to the same state.

mod apply;
mod balance;
mod best;
pub mod book;
pub mod book_ledger;
mod breakdown;
mod buyers;
mod change_times;
mod command;
mod contact;
mod corrections;
mod decide;
mod event;
pub mod exchange;
mod index;
mod keys;
pub mod ledger;
mod manage;
mod moment;
mod money;
pub mod movements;
mod order;
mod payment;
mod plan;
mod price_rules;
mod reading;
mod receipts;
pub mod refund_steps;
mod refusals;
mod seat_holds;
mod seat_type;
mod seating;
mod slab;
mod state;
pub mod steps;
mod tax;
mod terms;
#[cfg(any(test, feature = "testing"))]
pub mod testing;
#[cfg(test)]
mod tests;
pub mod versions;
pub mod vouchers;

pub use best::best_seats;
pub use breakdown::{Breakdown, BreakdownLine, LineKind, TaxTotal};
pub use command::{
    Cancel, ChangeSeats, ChangeShow, CheckIn, Command, CommandRequest, CreateShow, Decision, Exit, KeyUse,
    ManualRefund, MoveSeats, NewRefund, Outcome, Refusal, Reserve, SeatSelection, StartPayment, UndoScan,
};
pub use contact::{Contact, ContactDigest};
pub use corrections::check_confirmation;
pub use decide::{acts_as_staff, chosen, decide, due};
pub use event::{
    Before, Cancellation, CommandRecord, CorrectableFacts, Created, Event, FORMAT, FactsCorrection,
    GivenBack, Key, Origin, PlanRow, PlanSeat, PriceLine, RefundTier, Rule, ScanPurpose, SeatLine, SeatMove,
    decode, encode,
};
pub use moment::Moment;
pub use money::{Quote, quote};
pub use order::{Order, OrderedItem};
pub use payment::{
    Dispute, DisputeStatus, FirstResult, Method, Payment, PaymentStatus, Refund, RefundStatus,
};
pub use plan::{Category, Place, Plan, Row, Spot};
pub use price_rules::{PriceRule, RuleDates, RulePrice, RuleTimes, Screening, ShowFormat, select_prices};
pub use receipts::{Receipt, ReceiptHeading, ReceiptKind};
pub use seat_type::SeatType;
pub use seating::{SeatNumber, neighbours, seat_name};
pub use slab::{Named, Owned, Slab, Slot, WithId};
pub use state::{
    Admission, Line, Reservation, ReservationStatus, Seat, SeatState, SeatStatus, Show, ShowStatus, Ticket,
    TicketStatus, Waiver,
};
pub use terms::{CategoryTerms, Fee, FeeBasis, MenuItem, SalesChannel, Seller, Terms};
