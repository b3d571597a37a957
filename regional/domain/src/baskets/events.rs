//! What journals store about baskets.

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use types::problem::FieldError;
use types::{BasketId, GiftCodeId, JournalId, JournalKind, PaymentId, Problem, ReservationId};

use super::{Intent, Tender};
use crate::{Event, Refusal};

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum BasketEvent {
    Begun(Intent),
    /// The basket is sold.
    Committed {
        basket: BasketId,
    },
    /// The basket is not sold and never will be. It need not have begun. Without a failure, it was abandoned or late.
    Aborted {
        basket: BasketId,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        failure: Option<Failure>,
    },
    /// All other journals have followed the decision.
    Finished {
        basket: BasketId,
    },
    ItemMarked {
        code: String,
        sold_out: bool,
    },
    /// The reservation waits for the basket's decision.
    Held {
        basket: BasketId,
        reservation: ReservationId,
    },
    /// Its vouchers and payments follow in the same record.
    Sold {
        basket: BasketId,
        reservation: ReservationId,
    },
    /// The basket does not hold the reservation and never will. The reservation need not exist.
    Released {
        basket: BasketId,
        reservation: ReservationId,
    },
    /// The cash of a value `v` of this payment is `round(carry + v) - round(carry)`. The carry is the cash of the
    /// basket's earlier parts, less whole coins, so all parts together are rounded once.
    CashRounded {
        payment: PaymentId,
        coin: Option<u32>,
        carry: u32,
    },
    /// In a book: how the card that the same record issues was paid.
    CardPaid {
        card: GiftCodeId,
        tender: Tender,
    },
    /// Online orders of gift cards use the same days and books.
    Gift(Box<crate::gift_orders::GiftEvent>),
}

impl From<BasketEvent> for Event {
    fn from(event: BasketEvent) -> Self {
        Self::Basket(Box::new(event))
    }
}

/// An error of the API in a form that can be stored and sent to another process.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Failure {
    pub status: u16,
    pub code: String,
    pub detail: String,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub errors: Vec<FieldError>,
    #[serde(default, skip_serializing_if = "Map::is_empty")]
    pub members: Map<String, Value>,
}

impl From<Problem> for Failure {
    fn from(Problem { status, code, detail, errors, members, .. }: Problem) -> Self {
        Self { status: status.as_u16(), code: code.into(), detail, errors, members }
    }
}

impl Failure {
    /// The refusal of a part. It names the show, because a basket has several.
    pub fn of(refusal: Refusal, journal: JournalId) -> Self {
        let problem = Problem::from(refusal);
        let JournalKind::Show(show) = journal.kind() else { return problem.into() };
        problem.with("show_id", show).into()
    }
}
