//! Shows the barcodes of imported tickets to callers who may read tickets.

use common::Problem;
use common::authz::Authorized;

use super::view::{ReservationView, TicketBrief};
use crate::catalogue::rights::Reach;
use crate::runtime::app::App;

/// For a route whose path names the reservation or its show.
pub(super) fn reveal(authorized: &Authorized, view: &mut ReservationView) {
    if view.imported.is_some() && authorized.may_here("ticket", "read") {
        view.tickets.iter_mut().for_each(TicketBrief::reveal_barcode);
    }
}

/// For a list of several cinemas, in each of which the caller may have other roles.
pub(super) async fn reveal_by_cinema(
    app: &App,
    authorized: &Authorized,
    views: &mut [ReservationView],
) -> Result<(), Problem> {
    if views.iter().any(|view| view.imported.is_some()) {
        let reach = Reach::of(app, authorized, "ticket", &["read"]).await?;
        let reached = views.iter_mut().filter(|view| reach.contains(view.show.cinema_id));
        reached.flat_map(|view| &mut view.tickets).for_each(TicketBrief::reveal_barcode);
    }
    Ok(())
}
