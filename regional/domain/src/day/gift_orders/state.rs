//! What a day knows about orders of gift cards, its fold, and the work that is left.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use types::{GiftCodeId, JournalBound, ReservationId};

use super::{Card, GiftEvent, Milestone};
use crate::{Contact, Day, Folded, Goods, Order, Reservation, ReservationStatus, SalesChannel};

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct GiftOrder {
    pub card: Card,
    pub sealed: Contact,
    pub reached: BTreeSet<Milestone>,
}

/// The next step for an order.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Work {
    Issue(Card),
    Mail,
    Block(GiftCodeId),
    MailRefund,
}

impl Day {
    pub fn gift_order(&self, reservation: &Reservation) -> Option<&GiftOrder> {
        self.gift_orders.get(&ReservationId::within(self.sales.id(), reservation.own))
    }

    pub fn gift_work(&self) -> impl Iterator<Item = (ReservationId, Work)> {
        self.gift_orders.keys().filter_map(|id| Some((*id, self.gift_work_of(*id)?)))
    }

    /// Mails come last, because they wait for `global`.
    pub fn gift_work_of(&self, id: ReservationId) -> Option<Work> {
        let order = self.sales.reservations.get(&id).filter(|order| order.was_sold())?;
        let gift = self.gift_order(&order)?;
        let lacks = |milestone| !gift.reached.contains(&milestone);
        if lacks(Milestone::Issued) {
            Some(Work::Issue(gift.card))
        } else if order.status == ReservationStatus::Refunded {
            lacks(Milestone::RefundMailed).then_some(Work::MailRefund)
        } else if self.sales.has_dispute(&order) {
            lacks(Milestone::Blocked).then_some(Work::Block(gift.card.id))
        } else {
            [Milestone::Mailed, Milestone::NotMailed, Milestone::Blocked]
                .into_iter()
                .all(lacks)
                .then_some(Work::Mail)
        }
    }

    pub(crate) fn apply_gift(&mut self, event: &GiftEvent) -> Folded {
        match event {
            GiftEvent::Ordered { order, card, seller, sealed } => {
                let gift = GiftOrder { card: *card, sealed: sealed.clone(), reached: BTreeSet::new() };
                self.gift_orders.insert(*order, gift);
                let (terms, items) = card.as_goods(seller.as_ref());
                let goods = Order::new(Goods::GiftCard, terms.into(), SalesChannel::Online).as_placed(&items);
                let slot = self.sales.slot(*order)?;
                self.sales.reservations[slot].order = Some(Box::new(goods));
                self.sales.book_as_card(slot, card.id);
            }
            GiftEvent::Reached { order, milestone } => {
                let gift = self.gift_orders.get_mut(order).ok_or("an unknown order of a gift card")?;
                gift.reached.insert(*milestone);
            }
            GiftEvent::Sold { .. } | GiftEvent::Repaid { .. } => return Err("a day is no book".into()),
        }
        Ok(())
    }
}
