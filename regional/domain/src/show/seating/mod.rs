//! The seats of a show: the hall's plan, which seats a buyer may choose, blocks, moves of paid customers, free
//! seating, and moves to another hall.

mod best;
mod choice;
mod commands;
mod decide;
mod events;
mod fold;
mod hall_change;
mod names;
mod placement;
mod places;
mod plan;
mod seat_type;
mod state;

pub(crate) use best::best_among;
pub use best::best_seats;
pub(crate) use choice::{DEFAULT_CATEGORY, best, no_companion_alone, no_single_gaps, price_seats};
pub use commands::{ChangeHall, MoveSeats, SeatSelection};
pub(crate) use decide::{block, move_seats, unblock};
pub use events::{HallChange, PlanRow, PlanSeat, SeatMove, ShowHall};
pub(crate) use hall_change::change_hall;
pub use hall_change::{prices_for, seat_types};
pub use names::{SeatNumber, neighbours, seat_name};
pub use places::anonymous_rows;
pub(crate) use places::name_places;
pub use plan::{Place, Plan, Row, Spot};
pub use seat_type::SeatType;
pub use state::{Seat, SeatState, SeatStatus};
