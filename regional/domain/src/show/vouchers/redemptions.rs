//! Decides and folds the steps of a redemption.

use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};
use types::{GiftCodeId, RedemptionId, ReservationId};

use crate::gift_book::BookCommand;
use crate::journal::snapshot::packed;
use crate::sales::orders::unpaid;
use crate::sales::pricing::{Discount, Offered};
use crate::show::orders::within_change_limit;
use crate::versions::MONEY;
use crate::{Event, Folded, Obstacle, Refusal, Show, ShowStatus, Slot, Verdict};

/// A younger redemption is still being processed by its request.
const REQUEST_IS_LATE: SignedDuration = SignedDuration::from_secs(20);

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
    /// The change of seats that follows has the discount on `seat`, or on none.
    Reseated {
        id: RedemptionId,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        seat: Option<u32>,
    },
    /// The new reservation of an exchange was made with the discount of an old ticket on `seat`.
    Carried {
        id: RedemptionId,
        reservation: ReservationId,
        seat: u32,
        offered: Offered,
    },
    /// The use belongs to the successor of the exchange that follows.
    Passed {
        id: RedemptionId,
    },
}

impl From<VoucherEvent> for Event {
    fn from(event: VoucherEvent) -> Self {
        Self::Voucher(Box::new(event))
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
    /// The other reservation of an exchange has the use: the new one, or the old one if the new one never got tickets.
    Passed,
}

#[derive(Clone, Copy, Debug)]
pub struct Redemption {
    pub reservation: ReservationId,
    pub status: RedemptionStatus,
    /// The id of the use in the book: that of the first redemption, if exchanges have carried it here.
    pub taken_as: RedemptionId,
    /// The redemption of the old ticket in an exchange.
    pub(super) carried_from: Option<RedemptionId>,
    pub(super) discount: Discount,
    /// The use returns because of the cinema.
    is_cinemas_doing: bool,
    changed_at: Timestamp,
}

impl Redemption {
    fn requested(id: RedemptionId, reservation: ReservationId, discount: Discount, at: Timestamp) -> Self {
        Self {
            reservation,
            status: RedemptionStatus::Requested,
            taken_as: id,
            carried_from: None,
            discount,
            is_cinemas_doing: false,
            changed_at: at,
        }
    }

    /// The command with which the book returns the use, at this platform version.
    pub fn release(&self, version: u32) -> BookCommand {
        let redemption = self.taken_as;
        if self.is_cinemas_doing && version >= MONEY {
            BookCommand::Restore { redemption }
        } else {
            BookCommand::Release { redemption }
        }
    }

    /// The status after its seat was given up.
    fn without_seat(&self, has_tickets: bool) -> RedemptionStatus {
        let is_borrowed = self.carried_from.is_some() && !has_tickets;
        if is_borrowed { RedemptionStatus::Passed } else { RedemptionStatus::Returning }
    }

    /// From when the reconciler must settle it. `None` if it is settled.
    pub fn due_at(&self) -> Option<Timestamp> {
        match self.status {
            RedemptionStatus::Requested => Some(self.changed_at + REQUEST_IS_LATE),
            RedemptionStatus::Returning => Some(self.changed_at),
            RedemptionStatus::Applied { .. } | RedemptionStatus::Returned | RedemptionStatus::Passed => None,
        }
    }
}

pub(crate) fn decide(show: &Show, command: VoucherCommand, now: Timestamp) -> Verdict {
    use RedemptionStatus::{Requested, Returning};
    let in_status =
        |id: RedemptionId, status: RedemptionStatus| show.redemptions.get(&id).filter(|r| r.status == status);
    let event = match command {
        VoucherCommand::Request { id, .. } if show.redemptions.contains_key(&id) => None,
        VoucherCommand::Request { id, reservation, voucher, discount } => {
            best_seat(show, reservation, discount, now)?;
            within_change_limit(show, &show.sales.reservations[&reservation])?;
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
    Ok(event.into_iter().map(Event::from).collect())
}

/// The dearest seat without a discount, and the amount to take off.
fn best_seat(
    show: &Show,
    id: ReservationId,
    discount: Discount,
    now: Timestamp,
) -> Result<(u32, i64), Refusal> {
    let lines = unpaid(&show.sales, id, now)?.value().seats.iter().filter(|line| line.discount == 0);
    let dearest = lines.max_by_key(|line| line.amount).map(|line| (line.seat, discount.off(line.amount)));
    dearest.filter(|(_, amount)| *amount > 0).ok_or(Refusal::WrongState(Obstacle::VoucherWithoutEffect))
}

impl Show {
    pub(crate) fn apply_voucher(&mut self, event: VoucherEvent, at: Timestamp) -> Folded {
        let (id, status) = match event {
            VoucherEvent::Requested { id, reservation, discount, .. } => {
                self.redemptions.insert(id, Redemption::requested(id, reservation, discount, at));
                self.sales.count_change(reservation);
                return Ok(());
            }
            VoucherEvent::Applied { id, reservation, seat, amount } => {
                let held = self.sales.reservations.get_mut(&reservation).ok_or("an unknown reservation")?;
                let line = held.seats.iter_mut().find(|line| line.seat == seat).ok_or("an unknown seat")?;
                (line.amount, line.discount) = (line.amount.saturating_sub(amount), amount);
                self.applied_redemptions.entry(reservation).or_default().push(id);
                (id, RedemptionStatus::Applied { seat })
            }
            VoucherEvent::Carried { id, reservation, seat, offered } => {
                let carried = Redemption {
                    carried_from: Some(offered.redemption),
                    ..Redemption::requested(offered.taken_as, reservation, offered.discount, at)
                };
                self.redemptions.insert(id, carried);
                self.applied_redemptions.entry(reservation).or_default().push(id);
                (id, RedemptionStatus::Applied { seat })
            }
            VoucherEvent::Reseated { id, seat: Some(seat) } => (id, RedemptionStatus::Applied { seat }),
            VoucherEvent::Reseated { id, seat: None } => {
                (id, self.redemptions.get(&id).ok_or("an unknown redemption")?.without_seat(false))
            }
            VoucherEvent::Passed { id } => (id, RedemptionStatus::Passed),
            VoucherEvent::Dropped { id } => (id, RedemptionStatus::Returning),
            VoucherEvent::Returned { id } => (id, RedemptionStatus::Returned),
        };
        let redemption = self.redemptions.get_mut(&id).ok_or("an unknown redemption")?;
        (redemption.status, redemption.changed_at) = (status, at);
        Ok(())
    }

    /// After any event about a reservation: ends the redemptions whose discounted seats it no longer has.
    pub(crate) fn update_redemptions(&mut self, slot: Slot, event: &Event, at: Timestamp) {
        let held = self.sales.reservations.at(slot);
        if !self.applied_redemptions.contains_key(&held.id) {
            return;
        }
        let by_staff = match event {
            Event::Canceled(canceled) => canceled.was.is_some(),
            event => matches!(event, Event::RefundStarted { .. }),
        };
        let is_cinemas_doing = self.status == ShowStatus::Canceled
            || (held.has_tickets() && (by_staff || self.full_refund_until(&held).is_some()));
        let Some(applied) = self.applied_redemptions.get_mut(&held.id) else { return };
        applied.retain(|id| {
            let Some(redemption) = self.redemptions.get_mut(id) else { return false };
            let RedemptionStatus::Applied { mut seat } = redemption.status else { return false };
            if let Event::SeatsMoved { moves, .. } = event {
                seat = moves.iter().find(|moved| moved.from == seat).map_or(seat, |moved| moved.to);
            }
            if let Event::Reseated { moves, .. } = event {
                seat = moves.iter().find(|(from, _)| *from == seat).map_or(seat, |(_, to)| *to);
            }
            let still_applies = held.seats.iter().any(|line| line.seat == seat && line.discount > 0);
            if still_applies {
                redemption.status = RedemptionStatus::Applied { seat };
            } else {
                redemption.status = redemption.without_seat(held.has_tickets());
                (redemption.is_cinemas_doing, redemption.changed_at) = (is_cinemas_doing, at);
            }
            still_applies
        });
    }
}

packed!(struct Redemption {
    reservation, status, taken_as, carried_from, discount, is_cinemas_doing, changed_at,
});
packed!(enum RedemptionStatus { Requested, Applied { seat }, Returning, Returned, Passed });
