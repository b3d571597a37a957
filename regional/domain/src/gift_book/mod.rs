//! A gift book: the journal that owns the gift cards and vouchers of one cinema.
//!
//! Invariant: every command is idempotent by the id in it, without a time limit, and its committed result is final. So
//! commands may be repeated, delayed and reordered.

mod card_sales;
mod claim;
mod codes;
mod extension;
mod imports;
mod state;

pub use card_sales::{CardCommand, OrderedCard};
pub use claim::Claim;
pub use codes::{
    BookCommand, BookEvent, CodeDigest, Debit, GiftCode, Issue, PaidWith, VoucherUse, Worth, share_of_card,
};
pub use extension::Extension;
pub use imports::{CardImport, OldCard};
pub use state::{GiftBook, GiftBookCommand};
