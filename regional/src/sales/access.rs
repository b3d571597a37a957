//! Which accounts have access to a reservation, its payments and its tickets.
//!
//! A reservation belongs to its customer or, for a guest without an account, to the account that sold it. Staff have
//! access to all reservations of their cinemas. In their own reservations they are ordinary customers, which is a rule of
//! selling ([`domain::acts_as_staff`]).
//!
//! Invariant: the reservation is in the show of the id in the path, for which [`Authorized::may_here`] decides.

use common::authz::Authorized;
use common::{Problem, ReservationId, ShowId, UserId};
use domain::{Named, Owned, Reservation, WithId};
use engine::leaders::ShowHandle;

use crate::runtime::app::App;

/// Whether the caller may sell the show to guests. The right to cancel any reservation includes it.
pub fn may_sell(authorized: &Authorized) -> bool {
    ["sell", "cancel"].iter().any(|action| authorized.may_here("reservation", action))
}

/// The account that the reservation belongs to. Sellers lose access together with the right to sell. A session
/// for one order owns no other.
pub fn owner(authorized: &Authorized, show: ShowId, reservation: &Reservation) -> Option<UserId> {
    if !is_in_scope(authorized, show, &reservation.own()) {
        return None;
    }
    reservation.customer.or_else(|| reservation.seller().filter(|_| may_sell(authorized)))
}

/// False if the session opens only another reservation. `own` is the part of the id that differs within the show.
pub fn is_in_scope(authorized: &Authorized, show: ShowId, own: &[u8]) -> bool {
    authorized.only_order().is_none_or(|order| order.show() == show && order.own() == own)
}

/// Allows the owner, and staff whom the route's permission allows. Staff must also be allowed to read the reservation, so
/// that a partner with the right to take cash can use it only for its own sales.
pub fn require(authorized: &Authorized, show: ShowId, reservation: &Reservation) -> Result<(), Problem> {
    let owner = owner(authorized, show, reservation);
    let may_read = authorized.may_here("reservation", "read");
    if authorized.is(owner) || may_read {
        authorized.require_owner(owner, "reservation")
    } else {
        Err(authorized.not_owner("reservation"))
    }
}

/// Returns the reservation and its show's handle, if the caller may read it.
pub async fn load_authorized(
    app: &App,
    authorized: &Authorized,
    id: ReservationId,
) -> Result<(ShowHandle, Owned<Reservation>), Problem> {
    let handle = app.show_handle(id.show(), "reservation").await?;
    let reservation = handle.read(|show| show.reservations.get(&id).map(WithId::to_owned));
    let Some(reservation) = reservation else {
        return Err(handle.if_current(Problem::not_found("reservation")).await);
    };
    require(authorized, id.show(), &reservation)?;
    Ok((handle, reservation))
}
