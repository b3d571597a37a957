//! What one journal states about baskets: a day its decisions, a show or a day its parts, and a book its new cards.

mod across;

use std::collections::{BTreeMap, BTreeSet};

use domain::baskets::{BasketEvent, Intent, PartStatus, Share, Status, Tender, Use};
use domain::vouchers::VoucherEvent;
use domain::{CommandRecord, Day, Event, GiftBook, Method, OrderedItem, Sales};
use types::{BasketId, GiftCodeId, JournalId, PaymentId, ReservationId, UserId};

use crate::{Fault, Ledger};

#[derive(Default)]
pub(crate) struct Baskets {
    decisions: BTreeMap<BasketId, Decision>,
    parts: BTreeMap<(BasketId, ReservationId), PartStatus>,
    held: BTreeSet<ReservationId>,
    sales: BTreeMap<ReservationId, Sale>,
    /// How each new card was paid, and to whom.
    cards: BTreeMap<GiftCodeId, (Tender, Option<UserId>)>,
}

struct Decision {
    intent: Option<Intent>,
    status: Status,
    is_finished: bool,
}

/// What the record that sold a part has booked.
#[derive(Default)]
struct Sale {
    cashier: Option<UserId>,
    shares: Vec<Share>,
    uses: Vec<Use>,
    items: Vec<OrderedItem>,
    /// `None` if no payment completed the order.
    tickets: Option<usize>,
}

impl Sale {
    fn of(record: &CommandRecord, items: Vec<OrderedItem>) -> Self {
        let mut sale = Self { cashier: record.by, items, ..Self::default() };
        for event in &record.events {
            match *event {
                Event::PaymentStarted { payment, method, amount, ref token, .. } => {
                    let card = token.as_ref().and_then(|card| card.parse().ok());
                    sale.shares.push(Share { payment, method, amount, card });
                }
                Event::PaymentCompleted { ref tickets, .. } => sale.tickets = Some(tickets.len()),
                Event::Voucher(ref event) => {
                    if let VoucherEvent::Requested { id, voucher, discount, .. } = **event {
                        sale.uses.push(Use { redemption: id, voucher, discount });
                    }
                }
                _ => {}
            }
        }
        sale
    }
}

impl Baskets {
    fn intents(&self) -> impl Iterator<Item = &Intent> {
        self.decisions.values().filter_map(|decision| decision.intent.as_ref())
    }

    /// Returns whether the basket was undecided. One that never began can only be aborted.
    fn decide(&mut self, basket: BasketId, status: Status) -> bool {
        let unknown = Decision { intent: None, status: Status::Begun, is_finished: true };
        let decision = self.decisions.entry(basket).or_insert(unknown);
        std::mem::replace(&mut decision.status, status) == Status::Begun
            && (decision.intent.is_some() || status == Status::Aborted)
    }

    /// Returns the status before.
    fn end_part(&mut self, basket: BasketId, id: ReservationId, status: PartStatus) -> Option<PartStatus> {
        let before = self.parts.insert((basket, id), status);
        if before == Some(PartStatus::Held) {
            self.held.remove(&id);
        }
        before
    }
}

impl Ledger {
    /// The business days of all baskets that this journal names.
    pub fn days(&self) -> BTreeSet<JournalId> {
        let of_parts = self.baskets.parts.keys().map(|(basket, _)| basket);
        self.baskets.decisions.keys().chain(of_parts).map(|basket| basket.journal()).collect()
    }

    /// The journals in which the baskets of this day have parts, cards or vouchers.
    pub fn journals_of_baskets(&self) -> BTreeSet<JournalId> {
        let mut journals = BTreeSet::new();
        for intent in self.baskets.intents() {
            journals.extend(intent.parts.iter().map(|part| part.reservation.journal()));
            journals.extend(intent.cards.iter().map(|card| card.id.journal()));
            journals.extend(intent.shares().filter_map(|share| Some(share.card?.journal())));
            journals.extend(intent.uses().map(|used| used.voucher.journal()));
        }
        journals
    }

    /// The payments by gift card in the baskets of this day. A show has them only after the sale.
    pub fn debits_of_baskets(&self) -> impl Iterator<Item = PaymentId> {
        self.baskets.intents().flat_map(Intent::shares).filter_map(|share| share.card.map(|_| share.payment))
    }

    pub(crate) fn basket(&mut self, event: &BasketEvent, record: &CommandRecord) {
        if !self.is_next_of_basket(event, record) {
            self.wrong(Fault::Basket, format!("repeated, or out of order: {event:?}"));
        }
    }

    fn is_next_of_basket(&mut self, event: &BasketEvent, record: &CommandRecord) -> bool {
        let baskets = &mut self.baskets;
        match *event {
            BasketEvent::Begun(ref intent) => {
                let begun =
                    Decision { intent: Some(intent.clone()), status: Status::Begun, is_finished: false };
                baskets.decisions.insert(intent.id, begun).is_none() && self.is_day
            }
            BasketEvent::Committed { basket } => baskets.decide(basket, Status::Committed),
            BasketEvent::Aborted { basket, .. } => baskets.decide(basket, Status::Aborted),
            BasketEvent::Finished { basket } => baskets.decisions.get_mut(&basket).is_some_and(|decision| {
                !std::mem::replace(&mut decision.is_finished, true) && decision.status != Status::Begun
            }),
            BasketEvent::Gift(ref event) => self.gift_order(event),
            BasketEvent::ItemMarked { .. } => self.is_day,
            BasketEvent::Held { basket, reservation } => {
                baskets.parts.insert((basket, reservation), PartStatus::Held).is_none()
                    && baskets.held.insert(reservation)
                    && self
                        .bookings
                        .get(&reservation)
                        .is_some_and(|held| !held.is_over() && !held.had_tickets)
            }
            BasketEvent::Sold { basket, reservation } => {
                let items = self.orders.placed.get(&reservation).map(|placed| placed.items.clone());
                let is_first =
                    baskets.sales.insert(reservation, Sale::of(record, items.unwrap_or_default())).is_none();
                baskets.end_part(basket, reservation, PartStatus::Sold) == Some(PartStatus::Held) && is_first
            }
            BasketEvent::Released { basket, reservation } => {
                matches!(
                    baskets.end_part(basket, reservation, PartStatus::Released),
                    None | Some(PartStatus::Held)
                )
            }
            BasketEvent::CashRounded { payment, coin, carry } => {
                self.charges.get_mut(&payment).is_some_and(|charge| {
                    (charge.coin, charge.carry) = (coin.unwrap_or(1).max(1).into(), carry.into());
                    charge.method == Method::Cash && charge.carry < charge.coin
                })
            }
            BasketEvent::CardPaid { card, tender } => {
                baskets.cards.insert(card, (tender, record.by)).is_none()
            }
        }
    }

    /// Nothing changes, pays or ends a reservation that waits for a basket's decision.
    pub(crate) fn leaves_held_parts_alone(&mut self, event: &Event) {
        let id = match event {
            Event::Lapsed { reservation }
            | Event::SeatsChanged { reservation, .. }
            | Event::ItemsChanged { reservation, .. }
            | Event::PaymentStarted { reservation, .. } => Some(*reservation),
            Event::Canceled(cancellation) => Some(cancellation.reservation),
            Event::PaymentCompleted { payment, .. } | Event::PartPaid { payment } => {
                self.charges.get(payment).map(|charge| charge.reservation)
            }
            _ => None,
        };
        if let Some(id) = id.filter(|id| self.baskets.held.contains(id)) {
            self.wrong(Fault::Basket, format!("{id} changes while a basket holds it"));
        }
    }

    pub(crate) fn decisions_agree_with(&self, day: &Day) -> bool {
        let own = self.baskets.decisions.iter().map(|(id, own)| (*id, own.status, own.is_finished));
        day.baskets.all().map(|basket| (basket.id, basket.status, basket.is_finished)).eq(own)
    }

    pub(crate) fn parts_agree_with(&self, sales: &Sales) -> bool {
        sales.parts == self.baskets.parts
    }

    /// Whether the fold has booked the money of the new cards.
    pub(crate) fn cards_agree_with(&self, book: &GiftBook) -> bool {
        let received = book.movements(0).filter(|moved| moved.payment.is_none() && moved.amount.amount > 0);
        let received: BTreeMap<_, _> = received
            .map(|moved| ((String::from(moved.reference), moved.method == Method::Cash), moved.amount.amount))
            .collect();
        let is_booked = |(id, (tender, _)): (&GiftCodeId, &(Tender, _))| {
            [true, false].map(|is_cash| received.get(&(id.to_string(), is_cash)).copied().unwrap_or(0))
                == [tender.cash.saturating_add(tender.rounding), tender.terminal]
        };
        self.baskets.cards.iter().all(is_booked)
    }
}
