//! Decides and folds the hold, the sale and the release of a basket's parts, each in its own journal.

use jiff::Timestamp;
use types::BasketId;

use super::appraisal::seats_of;
use super::{Appraisal, BasketEvent, Part, PartCommand, PartGoods, Share, Use};
use crate::sales::orders::PartStatus;
use crate::sales::payments::{coin_of, new_tickets};
use crate::vouchers::VoucherEvent;
use crate::{Cancellation, Event, Folded, Obstacle, Refusal, Sales, SeatLine, Verdict};

impl PartCommand {
    pub(crate) fn decide(
        &self,
        sales: &Sales,
        now: Timestamp,
        appraise: impl FnOnce(&Part) -> Result<(Appraisal, Vec<Event>), Refusal>,
    ) -> Verdict {
        use PartStatus::{Held, Released, Sold};
        let (Self::Hold { basket, part } | Self::Sell { basket, part, .. } | Self::Release { basket, part }) =
            self;
        let (basket, reservation) = (*basket, part.reservation);
        match (self, sales.parts.get(&(basket, reservation))) {
            (Self::Hold { .. }, None) => {
                let (appraisal, mut events) = appraise(part)?;
                if (appraisal.due, appraisal.seats.len()) != (part.due(), part.tickets) {
                    return Err(Refusal::WrongState(Obstacle::PriceChanged));
                }
                events.push(BasketEvent::Held { basket, reservation }.into());
                Ok(events)
            }
            // A basket that is continued after an interruption should not sell a show that was canceled meanwhile.
            (Self::Hold { .. }, Some(Held)) if sales.heading.is_canceled => {
                Err(Refusal::WrongState(Obstacle::ShowCanceled))
            }
            (Self::Sell { coin, .. }, Some(Held)) => sell(sales, basket, part, *coin, now),
            (Self::Release { .. }, status @ (None | Some(Held))) => {
                let mut events = vec![BasketEvent::Released { basket, reservation }.into()];
                if status.is_some() && part.goods != PartGoods::Reservation {
                    events.push(Event::Canceled(Cancellation::whole(sales.order(reservation)?)));
                }
                Ok(events)
            }
            (Self::Hold { .. }, Some(Held | Sold))
            | (Self::Sell { .. }, Some(Sold))
            | (Self::Release { .. }, Some(Released)) => Ok(Vec::new()),
            _ => Err(Refusal::WrongState(Obstacle::NotInBasket)),
        }
    }
}

/// Succeeds also in a show that was canceled after the hold, which then refunds the order like any other.
fn sell(sales: &Sales, basket: BasketId, part: &Part, coin: Option<u32>, now: Timestamp) -> Verdict {
    let (reservation, held) = (part.reservation, &sales.reservations[&part.reservation]);
    let mut events: Vec<Event> = vec![BasketEvent::Sold { basket, reservation }.into()];
    let mut seats = seats_of(sales, held);
    for &Use { redemption: id, voucher, discount } in &part.vouchers {
        let &SeatLine { seat, discount: amount, .. } = discount.take_off(&mut seats)?;
        events.push(VoucherEvent::Requested { id, reservation, voucher, discount }.into());
        events.push(VoucherEvent::Applied { id, reservation, seat, amount }.into());
    }
    for (count, &Share { payment, method, amount, card }) in (1..).zip(&part.shares) {
        let token = card.map(|card| card.to_string());
        let book = card.map(|card| card.book()).filter(|book| *book != sales.heading.cinema.book());
        events.push(Event::PaymentStarted { payment, reservation, method, amount, token, book });
        if method.facts().is_cash && (coin, part.carry) != (coin_of(held), 0) {
            events.push(BasketEvent::CashRounded { payment, coin, carry: part.carry }.into());
        }
        events.push(if count < part.shares.len() {
            Event::PartPaid { payment }
        } else {
            Event::PaymentCompleted { payment, tickets: new_tickets(sales, &held.seats, part.chance, now) }
        });
    }
    Ok(events)
}

pub(crate) fn apply_part(sales: &mut Sales, event: &BasketEvent) -> Folded {
    match *event {
        BasketEvent::Held { basket, reservation } => {
            sales.parts.insert((basket, reservation), PartStatus::Held);
            sales.in_baskets.insert(reservation);
            sales.suspend_deadline(sales.slot(reservation)?);
        }
        BasketEvent::Sold { basket, reservation } => {
            sales.parts.insert((basket, reservation), PartStatus::Sold);
            sales.in_baskets.remove(&reservation);
        }
        BasketEvent::Released { basket, reservation } => {
            if sales.parts.insert((basket, reservation), PartStatus::Released) == Some(PartStatus::Held) {
                sales.in_baskets.remove(&reservation);
                let slot = sales.slot(reservation)?;
                sales.deadlines.insert((sales.reservations[slot].expires_at, slot));
            }
        }
        BasketEvent::CashRounded { payment, coin, carry } => {
            sales.payment(payment)?.write(|details| (details.coin, details.carry) = (coin, carry));
        }
        _ => return Err("not an event about a part of a basket".into()),
    }
    Ok(())
}
