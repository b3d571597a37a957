//! What things cost: terms of sale, tax, the lines that refunds belong to, and receipts.

mod account;
mod bill;
mod breakdown;
mod credits;
mod discount;
mod events;
mod order;
mod portions;
mod quote;
mod receipts;
pub(crate) mod tax;
mod terms;
mod validation;

pub use account::OrderLine;
pub use breakdown::{Breakdown, BreakdownLine, LineKind, TaxTotal};
pub(crate) use credits::{Named, Refundable};
pub use discount::{Discount, DiscountType, Offered};
pub(crate) use events::credited;
pub use events::{Credit, LineId};
pub use order::{Order, OrderedItem};
pub use quote::Quote;
pub(crate) use quote::{Returned, Settlement, settle_canceled_show};
pub(crate) use receipts::Series;
pub use receipts::{Receipt, ReceiptHeading, ReceiptKind};
pub use tax::{Rate, Tax, TaxPart, TaxRate};
pub use terms::{
    CategoryTerms, Fee, FeeBasis, MenuItem, PayAtCounter, RefundTier, SalesChannel, Seller, Terms,
};
