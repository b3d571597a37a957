//! The result of a move as the API represents it.

use common::ReservationId;
use domain::{Event, ReservationStatus, SeatType, Show, is_anonymous};
use serde::Serialize;
use utoipa::ToSchema;

use crate::catalogue::shows::view::ShowView;

#[derive(Debug, Serialize, ToSchema)]
pub struct HallChangeView {
    /// The show after the move.
    show: ShowView,
    /// The held and the paid reservations that get seats.
    bookings: Vec<ReseatedBooking>,
    /// Those that do not fit. The move cancels them.
    unplaced: Vec<UnplacedBooking>,
    /// The number of blocked seats that are not blocked after the move.
    lifted_blocks: usize,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct ReseatedBooking {
    reservation_id: ReservationId,
    #[schema(example = "K7QM2XPD")]
    reference: String,
    status: ReservationStatus,
    /// Another system sold the tickets, so their holders get no mail.
    imported: bool,
    from: Vec<String>,
    /// In the order of `from`.
    to: Vec<String>,
    /// The seats were side by side, and no longer are.
    is_split: bool,
    /// A seat is of a lower type than before. The price stays.
    is_downgraded: bool,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct UnplacedBooking {
    reservation_id: ReservationId,
    #[schema(example = "K7QM2XPD")]
    reference: String,
    /// Before the move.
    status: ReservationStatus,
    /// Another system sold the tickets, and has their money.
    imported: bool,
    seats: Vec<String>,
    /// How many of the seats are wheelchair places.
    wheelchair_places: usize,
}

impl HallChangeView {
    /// `show` contains the events. `blocks`: the number of blocked seats before them.
    pub fn of(show: &Show, events: &[Event], blocks: usize) -> Self {
        let plan = &show.plan;
        let names =
            |seats: &[u32]| seats.iter().map(|seat| plan.place(*seat).name.to_owned()).collect::<Vec<_>>();
        let has_no_numbers = |seats: &[u32]| seats.iter().any(|seat| is_anonymous(plan.place(*seat).name));
        let (mut bookings, mut unplaced) = (Vec::new(), Vec::new());
        for event in events {
            match event {
                Event::Reseated { reservation, moves, .. } => {
                    let order = &show.sales.reservations[reservation];
                    let (from, to): (Vec<u32>, Vec<u32>) = moves.iter().copied().unzip();
                    let rank = |seat: &u32| plan.place(*seat).kind.rank();
                    let were_together = has_no_numbers(&from) || plan.are_together(&from);
                    bookings.push(ReseatedBooking {
                        reservation_id: *reservation,
                        reference: order.reference.to_string(),
                        status: order.status,
                        imported: order.is_imported(),
                        from: names(&from),
                        to: names(&to),
                        is_split: were_together && !has_no_numbers(&to) && !plan.are_together(&to),
                        is_downgraded: moves.iter().any(|(from, to)| rank(to) < rank(from)),
                    });
                }
                Event::Canceled(canceled) => {
                    let order = &show.sales.reservations[&canceled.reservation];
                    let is_for_wheelchair = |seat: &&u32| plan.place(**seat).kind == SeatType::Accessible;
                    unplaced.push(UnplacedBooking {
                        reservation_id: canceled.reservation,
                        reference: order.reference.to_string(),
                        status: canceled.was.as_ref().map_or(order.status, |was| was.status),
                        imported: order.is_imported(),
                        seats: names(&canceled.seats),
                        wheelchair_places: canceled.seats.iter().filter(is_for_wheelchair).count(),
                    });
                }
                _ => {}
            }
        }
        Self {
            show: ShowView::of(show),
            bookings,
            unplaced,
            lifted_blocks: blocks.saturating_sub(show.blocks.len()),
        }
    }
}
