//! Payments and refunds: their outcomes in the journal, and the steps that lead to these outcomes.

pub mod attempts;
mod balance;
mod commands;
mod decide;
mod events;
mod fold;
mod handouts;
mod method;
pub mod movements;
pub mod refund_steps;
mod refunds;
mod rounding;
mod state;
pub mod steps;

pub(crate) use balance::{lapse, refund_ids, spread, with_refunds};
pub use commands::{ManualRefund, NamedLines, NewRefund, Outcome, ReverseHandout, StartPayment};
pub(crate) use decide::{new_tickets, raise_due, return_stray, settle_payment, start_payment};
pub use events::{Dispute, DisputeStatus, GivenBack, Handout};
pub use handouts::CASH_NOT_COLLECTED;
pub(crate) use handouts::{owe_cash, refund_manually, reverse_handout};
pub use method::{Method, MethodFacts, Settler};
pub(crate) use refunds::{refund, settle_refund};
pub use rounding::RoundedPayment;
pub(crate) use rounding::{coin_of, round};
pub use state::{FirstResult, Payment, PaymentStatus, Refund, RefundStatus};
