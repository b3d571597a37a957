//! What a voucher takes off a price.

use serde::{Deserialize, Serialize};
use types::RedemptionId;

use crate::journal::snapshot::packed;
use crate::{Obstacle, Refusal, SeatLine};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum DiscountType {
    Percent,
    AmountOff,
    FixedPrice,
}

/// How a voucher changes the price of a seat. The price never rises and never becomes negative.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Discount {
    #[serde(rename = "type")]
    pub kind: DiscountType,
    /// Percent, or minor units of the cinema's currency.
    #[schema(minimum = 0, example = 20)]
    pub value: i64,
}

impl Discount {
    /// What it takes off a price. Rounding favours the customer.
    pub fn off(self, price: i64) -> i64 {
        let rest = match self.kind {
            DiscountType::Percent => price * (100 - self.value) / 100,
            DiscountType::AmountOff => price - self.value,
            DiscountType::FixedPrice => self.value,
        };
        price - rest.clamp(0, price)
    }

    /// Discounts the dearest seat without a discount, and returns it.
    pub(crate) fn take_off(self, seats: &mut [SeatLine]) -> Result<&SeatLine, Refusal> {
        let dearest = seats.iter_mut().filter(|line| line.discount == 0).max_by_key(|line| line.amount);
        let line = dearest.filter(|line| self.off(line.amount) > 0);
        let line = line.ok_or(Refusal::WrongState(Obstacle::VoucherWithoutEffect))?;
        line.discount = self.off(line.amount);
        line.amount -= line.discount;
        Ok(line)
    }
}

/// The voucher of a ticket that is given back in an exchange.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Offered {
    /// In the show of the ticket.
    pub redemption: RedemptionId,
    /// The id of the use in the book.
    pub taken_as: RedemptionId,
    pub discount: Discount,
}

packed!(struct Discount { kind, value });
packed!(enum DiscountType);
