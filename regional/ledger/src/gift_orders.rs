//! What one journal states about gift cards that were bought online. `verify` compares a day with its book.

use domain::gift_orders::GiftEvent;

use crate::Ledger;

impl Ledger {
    /// Returns whether the event is possible here.
    pub(crate) fn gift_order(&mut self, event: &GiftEvent) -> bool {
        match event {
            GiftEvent::Ordered { order, card, seller, .. } => {
                let Some(placed) = self.orders.placed.get_mut(order) else { return false };
                let (is_first, (terms, items)) = (placed.items.is_empty(), card.as_goods(seller.as_ref()));
                (placed.terms, placed.items) = (terms.into(), items);
                is_first && self.is_day && self.total(*order) == card.amount.amount
            }
            GiftEvent::Reached { order, .. } => self.bookings.get(order).is_some_and(|paid| paid.had_tickets),
            GiftEvent::Sold { card, .. } | GiftEvent::Repaid { card } => {
                self.gift_codes.issued.contains_key(card)
            }
        }
    }
}
