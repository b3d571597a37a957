//! Payments and refunds, and the movements of money that they cause.

pub mod attempts;
mod balance;
mod commands;
mod decide;
mod events;
mod fold;
mod handouts;
mod method;
pub mod movements;
mod refunds;
mod rounding;
mod state;

pub(crate) use balance::{lapse, nth_after, refund_ids, spread, with_refunds};
pub use commands::{ManualRefund, NamedLines, NewRefund, Outcome, ReverseHandout, StartPayment};
pub(crate) use decide::{new_tickets, raise_due, return_stray, settle_payment, start_payment};
pub use events::{Dispute, DisputeStatus, GivenBack, Handout};
pub use handouts::CASH_NOT_COLLECTED;
pub(crate) use handouts::{Refunder, given_back, owe_cash, refund_manually, reverse_handout};
pub use method::{Method, MethodFacts, Settler};
pub(crate) use movements::Movements;
pub(crate) use refunds::{refund, refund_by_staff, settle_refund};
pub use rounding::RoundedPayment;
pub(crate) use rounding::{coin_of, round};
pub(crate) use state::First;
pub use state::{FirstResult, Payment, PaymentStatus, Refund, RefundStatus};
