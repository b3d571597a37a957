//! Business days in the read models, where they share the rows of shows.

use common::{JournalId, JournalKind, UserId};
use domain::Goods;

/// The goods of an order whose row does not state them. In a day, only the buyers of gift cards have accounts.
pub fn implied_goods(journal: JournalId, customer: Option<UserId>) -> Goods {
    match journal.kind() {
        JournalKind::Day(_) => customer.map_or(Goods::Concessions, |_| Goods::GiftCard),
        JournalKind::Show(_) | JournalKind::Book(_) | JournalKind::Records(_) => Goods::Tickets,
    }
}
