//! The means of payment, and everything that distinguishes them. Code asks [`Method::facts`] instead of listing
//! methods.

use serde::{Deserialize, Serialize};

use crate::journal::snapshot::packed;
use crate::versions::{BASKETS, ORDERS};

/// How a reservation is paid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Method {
    Card,
    Online,
    Cash,
    GiftCard,
    /// The value of tickets that were given back in an exchange. Clients cannot choose it. No money enters or leaves
    /// the cinema with such a payment or its refunds; the payments of the old tickets count instead.
    Exchange,
    /// A card on a terminal that is not connected to the platform. Staff charge and refund it there.
    Terminal,
}

/// Who decides the outcome of a payment and of its refunds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Settler {
    /// The payment provider.
    Provider,
    /// Staff have the money already, so the payment completes when it starts.
    Counter,
    /// The book of the cinema that issued the gift card.
    Book,
    /// The journal of the tickets that are given back in an exchange.
    OldShow,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MethodFacts {
    /// The lowest platform version at which such a payment may start.
    pub version: u32,
    pub settler: Settler,
    /// Only staff take it, and not for their own orders. The audit log records who did.
    pub needs_staff: bool,
    /// Whether it is rounded, and counts in the drawer.
    pub is_cash: bool,
    /// Whether reports count its payments and refunds as movements of money.
    pub is_money: bool,
}

impl Method {
    /// Whether a cashier moves the money, so that no refund takes place without one.
    pub fn is_at_counter(self) -> bool {
        self.facts().settler == Settler::Counter
    }

    pub const fn facts(self) -> MethodFacts {
        let usual = MethodFacts {
            version: 1,
            settler: Settler::Provider,
            needs_staff: false,
            is_cash: false,
            is_money: true,
        };
        match self {
            Self::Card | Self::Online => usual,
            Self::Cash => {
                MethodFacts { settler: Settler::Counter, needs_staff: true, is_cash: true, ..usual }
            }
            Self::Terminal => {
                MethodFacts { version: BASKETS, settler: Settler::Counter, needs_staff: true, ..usual }
            }
            Self::GiftCard => MethodFacts { version: ORDERS, settler: Settler::Book, ..usual },
            Self::Exchange => {
                MethodFacts { version: ORDERS, settler: Settler::OldShow, is_money: false, ..usual }
            }
        }
    }
}

packed!(enum Method);
