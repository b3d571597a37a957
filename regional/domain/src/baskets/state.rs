//! What a journal's state has of baskets, and its fold.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};
use types::{BasketId, GiftCodeId, ReservationId, ShowBound};

use super::events::{BasketEvent, Failure};
use super::intent::{Intent, Tender};
use crate::snapshot::{Pack, Reader, Writer, packed};
use crate::{Reservation, Show, Slot};

/// A younger basket is still being processed by its request.
const REQUEST_IS_LATE: SignedDuration = SignedDuration::from_secs(10);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Status {
    Begun,
    Committed,
    Aborted,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Basket {
    pub id: BasketId,
    /// `None` if it was aborted before it began.
    pub intent: Option<Intent>,
    pub status: Status,
    pub is_finished: bool,
    /// Counts the sold baskets of the day, from 1.
    pub number: Option<usize>,
    pub failure: Option<Failure>,
    pub at: Timestamp,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PartStatus {
    Held,
    Sold,
    Released,
}

#[derive(Clone, Debug, Default)]
pub struct Baskets {
    /// Of a day. Shared, because leaders copy their state.
    all: BTreeMap<BasketId, Arc<Basket>>,
    /// In the order of their numbers.
    pub sold: Vec<BasketId>,
    unfinished: BTreeSet<BasketId>,
    pub sold_out: BTreeSet<String>,
    /// Of a show or a day.
    pub parts: BTreeMap<(BasketId, ReservationId), PartStatus>,
    held: BTreeSet<ReservationId>,
    /// Of a book.
    pub cards: BTreeMap<GiftCodeId, Tender>,
    pub(crate) gifts: crate::gift_orders::GiftOrders,
}

impl Basket {
    /// One that is aborted before it began.
    pub fn refused(id: BasketId, at: Timestamp) -> Self {
        Self { id, intent: None, status: Status::Aborted, is_finished: true, number: None, failure: None, at }
    }

    /// From when the reconciler continues it.
    pub fn due_at(&self) -> Timestamp {
        self.at.saturating_add(REQUEST_IS_LATE).unwrap_or(self.at)
    }
}

impl Baskets {
    pub fn get(&self, id: BasketId) -> Option<&Basket> {
        self.all.get(&id).map(|basket| &**basket)
    }

    pub fn all(&self) -> impl Iterator<Item = &Basket> {
        self.all.values().map(|basket| &**basket)
    }

    pub fn unfinished(&self) -> impl Iterator<Item = &Basket> {
        self.unfinished.iter().filter_map(|id| self.get(*id))
    }

    /// The basket that sold a reservation of this journal.
    pub fn seller_of(&self, reservation: ReservationId) -> Option<BasketId> {
        let mut sold = self.parts.iter().filter(|(_, status)| **status == PartStatus::Sold);
        sold.find_map(|((basket, part), _)| (*part == reservation).then_some(*basket))
    }

    pub(crate) fn holds_any(&self) -> bool {
        !self.held.is_empty()
    }

    fn changed(&mut self, id: BasketId) -> Result<&mut Basket, String> {
        self.all.get_mut(&id).map(Arc::make_mut).ok_or_else(|| format!("there is no basket {id}"))
    }
}

impl Show {
    pub fn baskets(&self) -> &Baskets {
        &self.baskets
    }

    /// Whether the reservation waits for the decision on a basket.
    pub fn is_in_basket(&self, reservation: &Reservation) -> bool {
        self.baskets.held.contains(&ReservationId::within(self.id(), reservation.own))
    }

    /// After any event about a reservation, because several of them set its deadline.
    pub(crate) fn suspend_deadline(&mut self, slot: Slot) {
        if self.is_in_basket(&self.reservations[slot]) {
            self.deadlines.remove(&(self.reservations[slot].expires_at, slot));
        }
    }

    pub(crate) fn apply_basket(&mut self, event: &BasketEvent, at: Timestamp) -> Result<(), String> {
        let baskets = &mut self.baskets;
        match *event {
            BasketEvent::Begun(ref intent) => {
                let (id, intent) = (intent.id, Some(intent.clone()));
                let begun =
                    Basket { intent, status: Status::Begun, is_finished: false, ..Basket::refused(id, at) };
                baskets.all.insert(id, begun.into());
                baskets.unfinished.insert(id);
            }
            BasketEvent::Committed { basket } => {
                baskets.sold.push(basket);
                let (number, sold) = (baskets.sold.len(), baskets.changed(basket)?);
                (sold.status, sold.number) = (Status::Committed, Some(number));
            }
            BasketEvent::Aborted { basket, ref failure } => {
                baskets.all.entry(basket).or_insert_with(|| Basket::refused(basket, at).into());
                let aborted = baskets.changed(basket)?;
                (aborted.status, aborted.failure) = (Status::Aborted, failure.clone());
            }
            BasketEvent::Finished { basket } => {
                baskets.changed(basket)?.is_finished = true;
                baskets.unfinished.remove(&basket);
            }
            BasketEvent::ItemMarked { ref code, sold_out } => {
                baskets.sold_out.remove(code);
                baskets.sold_out.extend(sold_out.then(|| code.clone()));
            }
            BasketEvent::Held { basket, reservation } => {
                baskets.parts.insert((basket, reservation), PartStatus::Held);
                baskets.held.insert(reservation);
                self.suspend_deadline(self.slot(reservation)?);
            }
            BasketEvent::Sold { basket, reservation } => {
                baskets.parts.insert((basket, reservation), PartStatus::Sold);
                baskets.held.remove(&reservation);
            }
            BasketEvent::Released { basket, reservation } => {
                if baskets.parts.insert((basket, reservation), PartStatus::Released) == Some(PartStatus::Held)
                {
                    baskets.held.remove(&reservation);
                    let slot = self.slot(reservation)?;
                    self.deadlines.insert((self.reservations[slot].expires_at, slot));
                }
            }
            BasketEvent::CashRounded { payment, coin, carry } => {
                let paid = self.payments.get_mut(&payment).ok_or("an unknown payment")?;
                paid.write(|details| (details.coin, details.carry) = (coin, carry));
            }
            BasketEvent::Gift(ref event) => self.apply_gift(event)?,
            BasketEvent::CardPaid { card, tender } => {
                baskets.cards.insert(card, tender);
            }
        }
        Ok(())
    }
}

impl Pack for Arc<Basket> {
    fn pack(&self, writer: &mut Writer) {
        Basket::pack(self, writer);
    }

    fn unpack(reader: &mut Reader<'_>) -> Option<Self> {
        Basket::unpack(reader).map(Self::new)
    }
}

packed!(struct Baskets { all, sold, unfinished, sold_out, parts, held, cards, gifts });
packed!(
    enum PartStatus {
        Held,
        Sold,
        Released,
    }
);
