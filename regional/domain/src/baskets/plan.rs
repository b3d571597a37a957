//! Spreads the vouchers and the payment of a basket over its parts.

use std::cmp::Reverse;

use jiff::Timestamp;
use types::{BasketId, Currency, GiftCodeId, PaymentId, RedemptionId, ReservationId, UserId};

use super::{Appraisal, Intent, NewCard, Part, PartGoods, Share, Tender, Use};
use crate::gift_book::{CodeDigest, GiftCode, Worth};
use crate::sales::payments::round;
use crate::sales::pricing::Discount;
use crate::{Key, Method};

/// Each use is a step of its own, and all steps must end before the basket is late.
const MAX_USES: usize = 100;

/// A basket whose parts are appraised.
#[derive(Clone, Debug)]
pub struct Draft {
    pub id: BasketId,
    pub request: Key,
    pub cashier: UserId,
    pub currency: Currency,
    pub coin: Option<u32>,
    pub parts: Vec<DraftPart>,
    /// New gift cards, with their amounts.
    pub cards: Vec<(GiftCodeId, CodeDigest, i64)>,
}

#[derive(Clone, Debug)]
pub struct DraftPart {
    pub reservation: ReservationId,
    pub goods: PartGoods,
    pub vouchers: Vec<(GiftCodeId, Discount)>,
    pub appraisal: Appraisal,
}

/// What the customer pays with, in minor units.
#[derive(Clone, Debug, Default)]
pub struct Offer {
    /// Gift cards, with their balances.
    pub cards: Vec<(GiftCodeId, i64)>,
    pub terminal: i64,
    pub cash: i64,
}

/// Gives each voucher the dearest tickets that are left, as many as it has uses. The parts that get one need a new
/// appraisal.
pub fn assign_vouchers(parts: &mut [DraftPart], vouchers: &[GiftCode]) {
    let mut tickets: Vec<(i64, usize)> = Vec::new();
    for (at, part) in parts.iter().enumerate() {
        tickets.extend(
            part.appraisal.seats.iter().filter(|seat| seat.discount == 0).map(|seat| (seat.price, at)),
        );
    }
    tickets.sort_by_key(|(price, _)| Reverse(*price));
    let mut tickets = tickets.into_iter().take(MAX_USES).peekable();
    for voucher in vouchers {
        let Worth::Voucher { discount, .. } = voucher.worth else { continue };
        for _ in 0..voucher.left {
            let Some((_, at)) = tickets.next_if(|(price, _)| discount.off(*price) > 0) else { break };
            parts[at].vouchers.push((voucher.id, discount));
        }
    }
}

/// Gift cards pay first, but not for new cards; then the terminal; cash pays the rest. The caller compares the result
/// with the offer: the terminal may pay less than was offered, and the cash may not suffice.
pub fn plan(draft: Draft, offer: &Offer, chance: u32, now: Timestamp) -> Intent {
    let Draft { id, request, cashier, currency, coin, parts, cards } = draft;
    let mut purse = Purse { left: offer.clone(), cash: 0, coin, chance, now };
    let parts = parts.into_iter().map(|part| purse.pay_part(part)).collect();
    let cards =
        cards.into_iter().map(|(id, digest, amount)| NewCard { id, digest, tender: purse.pay(amount) });
    Intent { id, request, cashier, currency, parts, cards: cards.collect(), coin, tendered: offer.cash }
}

struct Purse {
    left: Offer,
    /// What cash has paid so far, before rounding.
    cash: i64,
    coin: Option<u32>,
    chance: u32,
    now: Timestamp,
}

impl Purse {
    /// The first of `count` numbers that no other id of the basket has.
    fn draw(&mut self, count: usize) -> u32 {
        let first = self.chance;
        self.chance = first.wrapping_add(count as u32);
        first
    }

    fn pay(&mut self, mut due: i64) -> Tender {
        let terminal = take(&mut self.left.terminal, &mut due);
        let rounding = round(self.cash + due, self.coin) - round(self.cash, self.coin) - due;
        self.cash += due;
        Tender { cash: due, rounding, terminal }
    }

    fn pay_part(&mut self, DraftPart { reservation, goods, vouchers, appraisal }: DraftPart) -> Part {
        let (journal, now, mut due) = (reservation.journal(), self.now, appraisal.due);
        let cards = self.left.cards.iter_mut();
        let mut paid: Vec<_> =
            cards.map(|(card, left)| (Method::GiftCard, take(left, &mut due), Some(*card))).collect();
        let carry = (self.cash % i64::from(self.coin.unwrap_or(1).max(1))) as u32;
        let Tender { cash, terminal, .. } = self.pay(due);
        paid.extend([(Method::Terminal, terminal, None), (Method::Cash, cash, None)]);
        // Tickets are issued by a payment, also free ones.
        paid.retain(|(method, amount, _)| *amount > 0 || (appraisal.due == 0 && *method == Method::Cash));
        let share = |(method, amount, card)| Share {
            payment: PaymentId::new(journal, now, self.draw(1)),
            method,
            amount,
            card,
        };
        let shares = paid.into_iter().map(share).collect();
        let used = |(voucher, discount)| Use {
            redemption: RedemptionId::new(journal, now, self.draw(1)),
            voucher,
            discount,
        };
        let (vouchers, tickets) = (vouchers.into_iter().map(used).collect(), appraisal.seats.len());
        Part { reservation, goods, tickets, vouchers, shares, carry, chance: self.draw(tickets) }
    }
}

fn take(left: &mut i64, due: &mut i64) -> i64 {
    let amount = (*left).min(*due);
    (*left, *due) = (*left - amount, *due - amount);
    amount
}
