//! What things cost: price lists, terms of sale, tax, the lines that refunds belong to, and receipts.

mod account;
mod bill;
mod breakdown;
mod credits;
mod decide;
mod events;
mod fold;
mod order;
mod portions;
mod price_rules;
mod quote;
mod receipts;
pub(crate) mod tax;
mod terms;
mod validation;

pub use account::OrderLine;
pub use breakdown::{Breakdown, BreakdownLine, LineKind, TaxTotal};
pub(crate) use credits::{Named, Refundable};
pub(crate) use decide::{change_terms, within_category_limits, within_channels};
pub(crate) use events::credited;
pub use events::{Credit, LineId, PriceLine};
pub use order::{Order, OrderedItem};
pub use price_rules::{PriceRule, RuleDates, RulePrice, RuleTimes, Screening, ShowFormat, select_prices};
pub use quote::{Quote, quote};
pub(crate) use quote::{Settlement, settle, settle_canceled_show};
pub(crate) use receipts::Series;
pub use receipts::{Receipt, ReceiptHeading, ReceiptKind};
pub use tax::{Rate, Tax, TaxPart, TaxRate};
pub use terms::{CategoryTerms, Fee, FeeBasis, MenuItem, SalesChannel, Seller, Terms};
