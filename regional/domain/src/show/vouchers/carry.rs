//! Takes vouchers along to other seats, when a hold changes and in an exchange.
//!
//! Invariant: the book knows one use however often it moves, and exactly one redemption is responsible for returning it.
//! The new reservation of an exchange only borrows the use until it has tickets, which it gets only after the old show has
//! committed [`VoucherEvent::Passed`].

use types::{JournalBound, RedemptionId, ReservationId};

use super::{Redemption, RedemptionStatus, VoucherEvent};
use crate::sales::payments::nth_after;
use crate::sales::pricing::Offered;
use crate::{Event, SeatLine, Show};

/// The redemptions that discount seats of a reservation, with these seats, in the order in which they were applied.
fn applied(
    show: &Show,
    reservation: ReservationId,
) -> impl Iterator<Item = (RedemptionId, &Redemption, u32)> {
    show.applied_redemptions.get(&reservation).into_iter().flatten().filter_map(|id| {
        let redemption = show.redemptions.get(id)?;
        let RedemptionStatus::Applied { seat } = redemption.status else { return None };
        Some((*id, redemption, seat))
    })
}

/// Puts the vouchers that would lose their seat on the new `lines` of a hold. The events precede the change of seats.
pub(crate) fn reseat(show: &Show, reservation: ReservationId, lines: &mut [SeatLine]) -> Vec<Event> {
    let is_kept = |seat: u32| lines.iter().any(|line| line.seat == seat && line.discount > 0);
    let loose: Vec<_> = applied(show, reservation).filter(|(.., seat)| !is_kept(*seat)).collect();
    let placed: Vec<_> = loose
        .into_iter()
        .map(|(id, loose, _)| (id, loose.discount.take_off(lines).ok().map(|line| line.seat)))
        .collect();
    if placed.iter().all(|(_, seat)| seat.is_none()) {
        return Vec::new();
    }
    placed.into_iter().map(|(id, seat)| VoucherEvent::Reseated { id, seat }.into()).collect()
}

/// The vouchers on these seats of a reservation.
pub(crate) fn offered(show: &Show, reservation: ReservationId, seats: &[u32]) -> Vec<Offered> {
    let on_seats = applied(show, reservation).filter(|(.., seat)| seats.contains(seat));
    on_seats
        .map(|(redemption, found, _)| Offered {
            redemption,
            taken_as: found.taken_as,
            discount: found.discount,
        })
        .collect()
}

/// Puts the vouchers of the old tickets on the `lines` of a new reservation. The events follow its creation.
pub(crate) fn carry(reservation: ReservationId, offered: &[Offered], lines: &mut [SeatLine]) -> Vec<Event> {
    let carried = (0..).zip(offered).filter_map(|(n, &offered)| {
        let seat = offered.discount.take_off(lines).ok()?.seat;
        // No command supplies these ids.
        let id = RedemptionId::within(reservation.journal(), nth_after(reservation.own(), n));
        Some(VoucherEvent::Carried { id, reservation, seat, offered }.into())
    });
    carried.collect()
}

/// The redemptions of the old show whose uses the new reservation of an exchange needs.
pub(crate) fn borrowed(show: &Show, reservation: ReservationId) -> Vec<RedemptionId> {
    applied(show, reservation).filter_map(|(_, redemption, _)| redemption.carried_from).collect()
}

/// The events with which the old show gives up the `wanted` uses. `None` unless all of them are on the canceled `seats`.
pub(crate) fn pass(
    show: &Show,
    reservation: ReservationId,
    seats: &[u32],
    wanted: &[RedemptionId],
) -> Option<Vec<Event>> {
    let offered = offered(show, reservation, seats);
    let is_offered = |id: RedemptionId| offered.iter().any(|offered| offered.redemption == id);
    wanted.iter().map(|&id| is_offered(id).then(|| VoucherEvent::Passed { id }.into())).collect()
}
