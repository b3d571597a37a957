//! Vouchers in a show. A redemption is one use of a voucher, and lowers the price of one seat.
//!
//! Invariant: a redemption is committed here before the book takes the use. It then either discounts a seat or stays
//! open until the book has released it, so no failure loses a use or returns it twice.

use common::{GiftCodeId, RedemptionId, ReservationId};
use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};

use crate::decide::unpaid;
use crate::{Event, Refusal, Show, Slot};

/// A younger redemption is still being processed by its request.
const REQUEST_IS_LATE: SignedDuration = SignedDuration::from_secs(20);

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
}

#[derive(Clone, Copy, Debug)]
pub enum VoucherCommand {
    Request {
        id: RedemptionId,
        reservation: ReservationId,
        voucher: GiftCodeId,
        discount: Discount,
    },
    /// The book has taken the use.
    Apply(RedemptionId),
    /// Gives up a redemption, unless it is applied.
    Drop(RedemptionId),
    /// The book has released the use.
    Return(RedemptionId),
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum VoucherEvent {
    Requested {
        id: RedemptionId,
        reservation: ReservationId,
        voucher: GiftCodeId,
        discount: Discount,
    },
    /// The seat costs `amount` less.
    Applied {
        id: RedemptionId,
        reservation: ReservationId,
        seat: u32,
        amount: i64,
    },
    Dropped {
        id: RedemptionId,
    },
    Returned {
        id: RedemptionId,
    },
}

impl VoucherEvent {
    /// The reservation whose price the event changes.
    pub fn discounted(&self) -> Option<ReservationId> {
        match *self {
            Self::Applied { reservation, .. } => Some(reservation),
            _ => None,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RedemptionStatus {
    Requested,
    Applied {
        seat: u32,
    },
    /// It was dropped, or the reservation gave up the seat. The book must release the use.
    Returning,
    Returned,
}

#[derive(Clone, Copy, Debug)]
pub struct Redemption {
    pub reservation: ReservationId,
    pub status: RedemptionStatus,
    discount: Discount,
    changed_at: Timestamp,
}

impl Redemption {
    /// From when the reconciler must settle it. `None` if it is settled.
    pub fn due_at(&self) -> Option<Timestamp> {
        match self.status {
            RedemptionStatus::Requested => Some(self.changed_at + REQUEST_IS_LATE),
            RedemptionStatus::Returning => Some(self.changed_at),
            RedemptionStatus::Applied { .. } | RedemptionStatus::Returned => None,
        }
    }
}

pub(super) fn decide(show: &Show, command: VoucherCommand, now: Timestamp) -> Result<Vec<Event>, Refusal> {
    use RedemptionStatus::{Requested, Returning};
    let in_status =
        |id: RedemptionId, status: RedemptionStatus| show.redemptions.get(&id).filter(|r| r.status == status);
    let event = match command {
        VoucherCommand::Request { id, .. } if show.redemptions.contains_key(&id) => None,
        VoucherCommand::Request { id, reservation, voucher, discount } => {
            best_seat(show, reservation, discount, now)?;
            Some(VoucherEvent::Requested { id, reservation, voucher, discount })
        }
        VoucherCommand::Apply(id) => {
            in_status(id, Requested).map(|&Redemption { reservation, discount, .. }| {
                match best_seat(show, reservation, discount, now) {
                    Ok((seat, amount)) => VoucherEvent::Applied { id, reservation, seat, amount },
                    Err(_) => VoucherEvent::Dropped { id },
                }
            })
        }
        VoucherCommand::Drop(id) => in_status(id, Requested).map(|_| VoucherEvent::Dropped { id }),
        VoucherCommand::Return(id) => in_status(id, Returning).map(|_| VoucherEvent::Returned { id }),
    };
    Ok(event.into_iter().map(|event| Event::Voucher(Box::new(event))).collect())
}

/// The dearest seat without a discount, and the amount to take off.
fn best_seat(
    show: &Show,
    id: ReservationId,
    discount: Discount,
    now: Timestamp,
) -> Result<(u32, i64), Refusal> {
    let lines = unpaid(show, id, now)?.value().seats.iter().filter(|line| line.discount == 0);
    let dearest = lines.max_by_key(|line| line.amount).map(|line| (line.seat, discount.off(line.amount)));
    dearest
        .filter(|(_, amount)| *amount > 0)
        .ok_or(Refusal::WrongState("the voucher makes no further seat cheaper"))
}

impl Show {
    pub(super) fn apply_voucher(&mut self, event: VoucherEvent, at: Timestamp) -> Result<(), String> {
        let (id, status) = match event {
            VoucherEvent::Requested { id, reservation, discount, .. } => {
                let status = RedemptionStatus::Requested;
                self.redemptions.insert(id, Redemption { reservation, status, discount, changed_at: at });
                return Ok(());
            }
            VoucherEvent::Applied { id, reservation, seat, amount } => {
                let held = self.reservations.get_mut(&reservation).ok_or("an unknown reservation")?;
                let line = held.seats.iter_mut().find(|line| line.seat == seat).ok_or("an unknown seat")?;
                (line.amount, line.discount) = (line.amount.saturating_sub(amount), amount);
                self.applied_redemptions.entry(reservation).or_default().push(id);
                (id, RedemptionStatus::Applied { seat })
            }
            VoucherEvent::Dropped { id } => (id, RedemptionStatus::Returning),
            VoucherEvent::Returned { id } => (id, RedemptionStatus::Returned),
        };
        let redemption = self.redemptions.get_mut(&id).ok_or("an unknown redemption")?;
        (redemption.status, redemption.changed_at) = (status, at);
        Ok(())
    }

    /// After any event about a reservation: ends the redemptions whose discounted seats it no longer has.
    pub(super) fn update_redemptions(&mut self, slot: Slot, event: &Event, at: Timestamp) {
        let held = self.reservations.at(slot);
        let Some(applied) = self.applied_redemptions.get_mut(&held.id) else { return };
        applied.retain(|id| {
            let Some(redemption) = self.redemptions.get_mut(id) else { return false };
            let RedemptionStatus::Applied { mut seat } = redemption.status else { return false };
            if let Event::SeatsMoved { moves, .. } = event {
                seat = moves.iter().find(|moved| moved.from == seat).map_or(seat, |moved| moved.to);
            }
            let still_applies = held.seats.iter().any(|line| line.seat == seat && line.discount > 0);
            if still_applies {
                redemption.status = RedemptionStatus::Applied { seat };
            } else {
                (redemption.status, redemption.changed_at) = (RedemptionStatus::Returning, at);
            }
            still_applies
        });
    }
}
