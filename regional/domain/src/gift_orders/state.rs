//! What a day and a book know about orders of gift cards, its fold, and the work that is left.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use types::{GiftCodeId, ReservationId, ShowBound};

use super::events::{Card, GiftEvent, Milestone, TITLE};
use crate::snapshot::packed;
use crate::{Contact, Order, Reservation, ReservationStatus, SalesChannel, Show};

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct GiftOrder {
    pub card: Card,
    pub sealed: Contact,
    pub reached: BTreeSet<Milestone>,
}

#[derive(Clone, Debug, Default)]
pub struct GiftOrders {
    /// Of a day.
    pub(crate) orders: BTreeMap<ReservationId, GiftOrder>,
    /// Of a book: the cards whose sale is reversed, until their days have followed.
    pub(super) to_repay: BTreeMap<GiftCodeId, ReservationId>,
}

/// The next step for an order.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Work {
    Issue(Card),
    Mail,
    Block(GiftCodeId),
    MailRefund,
    /// The only work of a book.
    Repay(GiftCodeId),
}

impl Show {
    pub fn gift_order(&self, reservation: &Reservation) -> Option<&GiftOrder> {
        self.baskets.gifts.orders.get(&ReservationId::within(self.id(), reservation.own))
    }

    /// What an order is for, on the provider's page.
    pub fn title_of(&self, reservation: &Reservation) -> &str {
        if self.gift_order(reservation).is_some() { TITLE } else { &self.plan.facts.title }
    }

    pub fn gift_work(&self) -> impl Iterator<Item = (ReservationId, Work)> {
        let GiftOrders { orders, to_repay } = &self.baskets.gifts;
        let of_day = orders.keys().filter_map(|id| Some((*id, self.gift_work_of(*id)?)));
        of_day.chain(to_repay.iter().map(|(card, order)| (*order, Work::Repay(*card))))
    }

    /// Mails come last, because they wait for `global`.
    pub fn gift_work_of(&self, id: ReservationId) -> Option<Work> {
        let order = self.reservations.get(&id).filter(|order| order.was_sold())?;
        let gift = self.gift_order(&order)?;
        let lacks = |milestone| !gift.reached.contains(&milestone);
        if lacks(Milestone::Issued) {
            Some(Work::Issue(gift.card))
        } else if order.status == ReservationStatus::Refunded {
            lacks(Milestone::RefundMailed).then_some(Work::MailRefund)
        } else if self.has_dispute(&order) {
            lacks(Milestone::Blocked).then_some(Work::Block(gift.card.id))
        } else {
            [Milestone::Mailed, Milestone::NotMailed, Milestone::Blocked]
                .into_iter()
                .all(lacks)
                .then_some(Work::Mail)
        }
    }

    /// Whether a bank has taken the money of the order back, or may still do so.
    pub fn has_dispute(&self, order: &Reservation) -> bool {
        self.claimed_payments(order).any(|payment| payment.is_disputed())
    }

    pub(crate) fn apply_gift(&mut self, event: &GiftEvent) -> Result<(), String> {
        let gifts = &mut self.baskets.gifts;
        match event {
            GiftEvent::Ordered { order, card, seller, sealed } => {
                let gift = GiftOrder { card: *card, sealed: sealed.clone(), reached: BTreeSet::new() };
                gifts.orders.insert(*order, gift);
                let (terms, items) = card.as_goods(seller.as_ref());
                let mut goods = Order::new(terms.into(), SalesChannel::Online);
                (goods.items, goods.is_food) = (items, true);
                let slot = self.slot(*order)?;
                self.reservations[slot].order = Some(Box::new(goods));
            }
            GiftEvent::Reached { order, milestone } => {
                gifts
                    .orders
                    .get_mut(order)
                    .ok_or("an unknown order of a gift card")?
                    .reached
                    .insert(*milestone);
            }
            GiftEvent::Sold { card, order } => {
                let code = self.book.as_mut().and_then(|book| book.codes.get_mut(card));
                code.ok_or("an unknown gift card")?.order = Some(*order);
            }
            GiftEvent::Repaid { card } => {
                gifts.to_repay.remove(card);
            }
        }
        Ok(())
    }

    /// In a book: the order of a card that was bought online.
    pub(crate) fn order_of_card(&self, card: GiftCodeId) -> Option<ReservationId> {
        self.book.as_ref()?.codes.get(&card)?.order
    }

    pub(crate) fn note_reversal(&mut self, event: &crate::book::BookEvent) {
        if let crate::book::BookEvent::SaleReversed { id, .. } = *event
            && let Some(order) = self.order_of_card(id)
        {
            self.baskets.gifts.to_repay.insert(id, order);
        }
    }
}

packed!(struct GiftOrders { orders, to_repay });
