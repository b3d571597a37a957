//! What journals store about orders of gift cards. Never rename a field.

use serde::{Deserialize, Serialize};
use types::{GiftCodeId, Money, ReservationId};

use crate::baskets::BasketEvent;
use crate::gift_book::CodeDigest;
use crate::sales::orders::TITLE;
use crate::{Contact, Event, MenuItem, OrderedItem, Seller, Terms};

const CODE: &str = "gift_card";

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum GiftEvent {
    /// In a day: the reservation that the same record makes is for this card. `sealed` has the code, the recipient and
    /// the message, under the buyer's key.
    Ordered { order: ReservationId, card: Card, seller: Option<Seller>, sealed: Contact },
    /// In a day.
    Reached { order: ReservationId, milestone: Milestone },
    /// In a book: this order has paid for the card that the same record issues.
    Sold { card: GiftCodeId, order: ReservationId },
    /// In a book: the day has dealt with the money of a card whose sale was reversed.
    Repaid { card: GiftCodeId },
}

impl From<GiftEvent> for Event {
    fn from(event: GiftEvent) -> Self {
        BasketEvent::Gift(Box::new(event)).into()
    }
}

/// A step outside the day's journal that needs no repetition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Milestone {
    Issued,
    Mailed,
    /// The buyer has to pass the code on.
    NotMailed,
    /// Because the payment is disputed.
    Blocked,
    RefundMailed,
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Card {
    pub id: GiftCodeId,
    pub digest: CodeDigest,
    pub amount: Money,
}

impl Card {
    /// The terms and the items of its order. Tax is due when the card is spent, so the line has none.
    pub fn as_goods(&self, seller: Option<&Seller>) -> (Terms, Vec<OrderedItem>) {
        let item = MenuItem {
            code: CODE.into(),
            label: TITLE.into(),
            price: self.amount,
            tax_ppm: 0,
            taxes: Vec::new(),
        };
        let terms = Terms { seller: seller.cloned(), items: vec![item], ..Terms::default() };
        (terms, vec![OrderedItem { code: CODE.into(), quantity: 1 }])
    }
}
