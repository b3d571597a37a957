//! Which accounts have access to a reservation, its payments and its tickets.
//!
//! A reservation belongs to its customer or, for a guest without an account, to the account that sold it. Staff have
//! access to all reservations of their cinemas. In their own reservations they are ordinary customers, which is a rule of
//! selling ([`domain::acts_as_staff`]).
//!
//! Invariant: the reservation is in the journal of the id in the path, for which [`Authorized::may_here`] decides.

use common::authz::Authorized;
use common::{JournalId, Problem, ReservationId, UserId};
use domain::{Named, Owned, Reservation, Sales, Show, WithId};
use engine::leaders::Handle;

use crate::runtime::app::App;

/// Whether the caller may sell the show to guests. The right to cancel any reservation includes it.
pub fn may_sell(authorized: &Authorized) -> bool {
    ["sell", "cancel"].iter().any(|action| authorized.may_here("reservation", action))
}

/// The account that the reservation belongs to. Sellers lose access together with the right to sell. A session
/// for one order owns no other.
pub fn owner(authorized: &Authorized, journal: JournalId, reservation: &Reservation) -> Option<UserId> {
    if !is_in_scope(authorized, journal, &reservation.own()) {
        return None;
    }
    reservation.customer.or_else(|| reservation.seller().filter(|_| may_sell(authorized)))
}

/// False if the session opens only another reservation. `own` is the part of the id that differs within the show.
pub fn is_in_scope(authorized: &Authorized, journal: JournalId, own: &[u8]) -> bool {
    authorized.only_order().is_none_or(|order| order.journal() == journal && order.own() == own)
}

/// Allows the owner, and staff whom the route's permission allows. Staff must also be allowed to read the reservation, so
/// that a partner with the right to take cash can use it only for its own sales.
pub fn require(
    authorized: &Authorized,
    journal: JournalId,
    reservation: &Reservation,
) -> Result<(), Problem> {
    let owner = owner(authorized, journal, reservation);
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
) -> Result<(Handle<Sales>, Owned<Reservation>), Problem> {
    let handle = app.sales(id.journal(), "reservation").await?;
    let reservation = handle.read(|sales| sales.reservations.get(&id).map(WithId::to_owned));
    let Some(reservation) = reservation else {
        return Err(handle.if_current(Problem::not_found("reservation")).await);
    };
    require(authorized, id.journal(), &reservation)?;
    Ok((handle, reservation))
}

/// Reads the sales, and the show that names their seats if they have any.
pub fn read_with_seats<T>(handle: &Handle<Sales>, look: impl FnOnce(&Sales, Option<&Show>) -> T) -> T {
    handle.read_journal(|state| look(state.sales().expect("the handle is one of sales"), state.as_show()))
}
