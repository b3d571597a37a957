//! Vouchers in a show. A redemption is one use of a voucher, and lowers the price of one seat.
//!
//! Invariant: a redemption is committed here before the book takes the use. It then either discounts a seat or stays
//! open until the book has released it, so no failure loses a use or returns it twice. `carry.rs` moves it to other seats.

pub(crate) mod carry;
mod redemptions;

pub(crate) use redemptions::decide;
pub use redemptions::{Redemption, RedemptionStatus, VoucherCommand, VoucherEvent};

pub use crate::sales::pricing::{Discount, DiscountType, Offered};
