//! What a basket sells and how it is paid, with all ids, so that any process can finish or undo it. Amounts are in minor
//! units. Journals contain these types: never rename a field.

use serde::{Deserialize, Serialize};
use types::{BasketId, Currency, GiftCodeId, PaymentId, RedemptionId, ReservationId, UserId};

use crate::gift_book::{CodeDigest, Issue, PaidWith, Worth};
use crate::journal::snapshot::packed;
use crate::sales::payments::round;
use crate::sales::pricing::Discount;
use crate::sales::pricing::tax::sum;
use crate::{Key, Method, OrderedItem, SeatType};

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Intent {
    pub id: BasketId,
    /// Tells a repetition from another request with the same id.
    pub request: Key,
    pub cashier: UserId,
    pub currency: Currency,
    pub parts: Vec<Part>,
    pub cards: Vec<NewCard>,
    /// The smallest cash amount.
    pub coin: Option<u32>,
    /// The cash that the customer handed over.
    pub tendered: i64,
}

/// One order of a basket.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Part {
    pub reservation: ReservationId,
    pub goods: PartGoods,
    pub tickets: usize,
    /// In this order, each discounts the dearest seat that has no discount.
    pub vouchers: Vec<Use>,
    /// Never empty. They add up to what is due.
    pub shares: Vec<Share>,
    /// See [`super::BasketEvent::CashRounded`].
    pub carry: u32,
    /// Generates the ids of the tickets.
    pub chance: u32,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PartGoods {
    Seats {
        reference: String,
        seats: Vec<SeatWish>,
    },
    Items {
        reference: String,
        items: Vec<OrderedItem>,
    },
    /// The reservation exists, and stays if the basket is not sold.
    Reservation,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SeatWish {
    /// Absent: the best free seat, or any place with free seating.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 32, example = "A1")]
    pub seat: Option<String>,
    /// The default is `adult`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 32, example = "adult")]
    pub category: Option<String>,
    /// The type of the seat, if `seat` is absent.
    #[serde(default, rename = "type", skip_serializing_if = "Option::is_none")]
    pub kind: Option<SeatType>,
}

/// One use of a voucher.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Use {
    pub redemption: RedemptionId,
    pub voucher: GiftCodeId,
    pub discount: Discount,
}

/// What one means of payment pays of a part.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Share {
    pub payment: PaymentId,
    pub method: Method,
    /// Before rounding.
    pub amount: i64,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub card: Option<GiftCodeId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct NewCard {
    pub id: GiftCodeId,
    pub digest: CodeDigest,
    pub tender: Tender,
}

/// How a new gift card is paid.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Tender {
    /// Before rounding.
    pub cash: i64,
    /// What rounding adds to `cash`.
    pub rounding: i64,
    pub terminal: i64,
}

impl Tender {
    /// The method, the amount after rounding, and the rounding of each means that pays something.
    pub fn amounts(self) -> impl Iterator<Item = (Method, i64, i64)> {
        let all = [(Method::Terminal, self.terminal, 0), (Method::Cash, self.cash, self.rounding)];
        let used = all.into_iter().filter(|(_, value, _)| *value != 0);
        used.map(|(method, value, rounding)| (method, value.saturating_add(rounding), rounding))
    }
}

impl NewCard {
    pub fn amount(&self) -> i64 {
        self.tender.cash.saturating_add(self.tender.terminal)
    }

    /// Its key follows from the id, so that a repeated sale can add a code to the card.
    pub fn issue(&self, currency: Currency) -> Issue {
        let mut key = [0; 16];
        key[..10].copy_from_slice(&self.id.own());
        let paid_with = if self.tender.cash > 0 { PaidWith::Cash } else { PaidWith::Card };
        let worth = Worth::GiftCard { amount: self.amount(), paid_with };
        Issue { id: self.id, digest: self.digest, key: Key { id: key, body: key }, currency, worth }
    }
}

impl Part {
    pub fn due(&self) -> i64 {
        sum(self.shares.iter().map(|share| share.amount))
    }

    pub fn discounts(&self) -> Vec<Discount> {
        self.vouchers.iter().map(|used| used.discount).collect()
    }
}

impl Intent {
    pub fn shares(&self) -> impl Iterator<Item = &Share> {
        self.parts.iter().flat_map(|part| &part.shares)
    }

    pub fn uses(&self) -> impl Iterator<Item = &Use> {
        self.parts.iter().flat_map(|part| &part.vouchers)
    }

    /// Before rounding.
    pub fn total(&self) -> i64 {
        sum(self.parts.iter().map(Part::due).chain(self.cards.iter().map(NewCard::amount)))
    }

    /// What a method pays, before rounding.
    pub fn paid_by(&self, method: Method) -> i64 {
        let of_parts = self.shares().filter(|share| share.method == method).map(|share| share.amount);
        let of_cards =
            self.cards.iter().flat_map(|card| card.tender.amounts()).filter(|paid| paid.0 == method);
        sum(of_parts.chain(of_cards.map(|(_, amount, rounding)| amount - rounding)))
    }

    /// What stays in the drawer.
    pub fn cash(&self) -> i64 {
        round(self.paid_by(Method::Cash), self.coin)
    }
}

packed!(struct Tender { cash, rounding, terminal });
