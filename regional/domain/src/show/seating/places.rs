//! Free seating. The show still has seats, so that none is sold twice, but they are anonymous and the show chooses them.

use jiff::Timestamp;
use types::ReservationId;
use types::places::{ANY_PLACE, ANY_WHEELCHAIR_PLACE};

use super::choice::DEFAULT_CATEGORY;
use crate::{Line, PlanRow, PlanSeat, Refusal, SeatType, Show};

/// The hall as a show with free seating has it: its wheelchair places, and one standard place for each other seat.
pub fn anonymous_rows(hall: &[PlanRow]) -> Vec<PlanRow> {
    let row = |name: &str, kind: SeatType| {
        let is_alike =
            |seat: &&PlanSeat| (seat.kind == SeatType::Accessible) == (kind == SeatType::Accessible);
        let count = hall.iter().flat_map(|row| &row.seats).filter(is_alike).count();
        PlanRow::new(name, (1..=u16::MAX).take(count).map(|number| PlanSeat::new(number, kind)).collect())
    };
    let rows = [row(ANY_PLACE, SeatType::Standard), row(ANY_WHEELCHAIR_PLACE, SeatType::Accessible)];
    rows.into_iter().filter(|row| !row.seats.is_empty()).collect()
}

/// Replaces each request for any place by the name of one. The reservation `own` keeps its places as far as possible, and
/// with them their prices. Places that are `barred` come last.
pub(crate) fn name_places(
    show: &Show,
    wanted: &[(String, Option<String>)],
    own: Option<ReservationId>,
    barred: &dyn Fn(u32) -> Option<Timestamp>,
) -> Result<Vec<(String, Option<String>)>, Refusal> {
    let (plan, mut named) = (&show.plan, wanted.to_vec());
    if !plan.facts.rules.free_seating {
        let is_any = wanted.iter().any(|(name, _)| name == ANY_PLACE || name == ANY_WHEELCHAIR_PLACE);
        return if is_any { Err(Refusal::SeatNotNamed) } else { Ok(named) };
    }
    let stated: Vec<u32> = wanted.iter().filter_map(|(name, _)| plan.seat(name)).collect();
    let held = own
        .and_then(|id| show.sales.reservations.get(&id))
        .map_or(&[][..], |own| own.value().seats.as_slice());
    for (any, kind) in [(ANY_PLACE, SeatType::Standard), (ANY_WHEELCHAIR_PLACE, SeatType::Accessible)] {
        let is_open = |seat: u32| plan.place(seat).kind == kind && !stated.contains(&seat);
        let mut held: Vec<&Line> = held.iter().filter(|line| is_open(line.seat)).collect();
        let mut available = held.len();
        for (name, category) in named.iter_mut().filter(|(name, _)| name == any) {
            let category = category.as_deref().unwrap_or(DEFAULT_CATEGORY);
            if let Some(at) = held.iter().position(|line| show.sales.category(line.category) == category) {
                plan.place(held.remove(at).seat).name.clone_into(name);
            }
        }
        let free = || plan.present().filter(|seat| show.seats[*seat as usize].is_free() && is_open(*seat));
        let mut next = held
            .iter()
            .map(|line| line.seat)
            .chain(free().filter(|seat| barred(*seat).is_none()))
            .chain(free().filter(|seat| barred(*seat).is_some()));
        for (name, _) in named.iter_mut().filter(|(name, _)| name == any) {
            let Some(seat) = next.next() else {
                available += free().count();
                return Err(Refusal::NotEnoughSeats { free: available });
            };
            plan.place(seat).name.clone_into(name);
        }
    }
    Ok(named)
}
