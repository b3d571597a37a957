//! The model of vouchers in one show: which seat each makes cheaper, and when its use returns.

use types::RedemptionId;

use super::*;
use crate::vouchers::{Discount, DiscountType, VoucherCommand};

#[derive(Clone, Debug, PartialEq)]
pub enum Standing {
    Requested,
    OnSeat(String),
    /// `is_extended`: the cinema caused it, so the customer gets more time.
    Returning {
        is_extended: bool,
    },
    Returned,
}

pub struct Use {
    pub id: RedemptionId,
    of: ReservationId,
    discount: Discount,
    pub standing: Standing,
}

/// Lowers the price of the last of the dearest seats without a discount. Returns its name, unless it stays the same.
fn place(seats: &mut [Line], Discount { kind, value }: Discount) -> Option<String> {
    let highest = seats.iter().filter(|line| line.3 == 0).map(|line| line.2).max()?;
    let line = seats.iter_mut().rfind(|line| line.3 == 0 && line.2 == highest)?;
    let price = match kind {
        DiscountType::Percent => highest * (100 - value) / 100,
        DiscountType::AmountOff => (highest - value).max(0),
        DiscountType::FixedPrice => highest.min(value),
    };
    (line.2, line.3) = (price, highest - price);
    (price < highest).then(|| line.0.clone())
}

impl Slow {
    fn against_discounting(
        &self,
        id: ReservationId,
        discount: Discount,
        now: Timestamp,
        reasons: &mut Reasons,
    ) {
        let Some(booking) = self.against_touching(id, now, reasons) else { return };
        if place(&mut booking.seats.clone(), discount).is_none() {
            reasons.refusals.push(Refusal::WrongState(Obstacle::VoucherWithoutEffect));
        }
    }

    pub(super) fn against_voucher(&self, command: VoucherCommand, now: Timestamp, reasons: &mut Reasons) {
        let standing = |id| self.uses.iter().find(|used| used.id == id).map(|used| &used.standing);
        match command {
            VoucherCommand::Request { reservation, discount, .. } => {
                self.against_discounting(reservation, discount, now, reasons);
            }
            VoucherCommand::Apply(id) | VoucherCommand::Drop(id) => {
                reasons.already = standing(id) != Some(&Standing::Requested);
            }
            VoucherCommand::Return(id) => {
                reasons.already = !matches!(standing(id), Some(Standing::Returning { .. }))
            }
        }
    }

    /// A use moves to the end of the list, which so has the order in which they were applied.
    pub(super) fn uses_voucher(&mut self, command: VoucherCommand, now: Timestamp) {
        let mut used = match command {
            VoucherCommand::Request { id, reservation, discount, .. } => {
                return self.uses.push(Use { id, of: reservation, discount, standing: Standing::Requested });
            }
            VoucherCommand::Apply(id) | VoucherCommand::Drop(id) | VoucherCommand::Return(id) => {
                self.uses.remove(self.uses.iter().position(|used| used.id == id).unwrap())
            }
        };
        let mut reasons = Reasons::default();
        self.against_discounting(used.of, used.discount, now, &mut reasons);
        used.standing = match command {
            VoucherCommand::Apply(_) if reasons.refusals.is_empty() => {
                Standing::OnSeat(place(&mut self.booking(used.of).seats, used.discount).unwrap())
            }
            VoucherCommand::Return(_) => Standing::Returned,
            _ => Standing::Returning { is_extended: false },
        };
        self.uses.push(used);
    }

    /// Puts the vouchers that lose their seat on the new `seats` of a hold.
    pub(super) fn reseats_vouchers(&mut self, id: ReservationId, seats: &mut [Line]) {
        let kept: Vec<String> = seats.iter().filter(|line| line.3 > 0).map(|line| line.0.clone()).collect();
        for used in self.uses.iter_mut().filter(|used| used.of == id) {
            if matches!(&used.standing, Standing::OnSeat(seat) if !kept.contains(seat)) {
                let seat = if self.version >= MONEY { place(seats, used.discount) } else { None };
                used.standing = seat.map_or(Standing::Returning { is_extended: false }, Standing::OnSeat);
            }
        }
    }

    pub(super) fn moves_voucher(&mut self, from: &str, to: &str) {
        for used in self
            .uses
            .iter_mut()
            .filter(|used| matches!(&used.standing, Standing::OnSeat(seat) if seat == from))
        {
            used.standing = Standing::OnSeat(to.to_owned());
        }
    }

    /// Returns the uses whose seats a command has given up.
    pub(super) fn returns_vouchers(&mut self, request: &CommandRequest) {
        for used in &mut self.uses {
            let (booking, Standing::OnSeat(seat)) = (&self.bookings[&used.of], &used.standing) else {
                continue;
            };
            if booking.seats.iter().all(|line| line.0 != *seat) {
                let by_other = request.by.is_some() && request.by != booking.customer;
                let is_sold = !booking.tickets.is_empty();
                let is_extended = self.canceled || (is_sold && (by_other || booking.former_start.is_some()));
                used.standing = Standing::Returning { is_extended };
            }
        }
    }
}
