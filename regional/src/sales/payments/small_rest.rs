//! Keeps a hold payable whose partial payments leave less than the provider charges.

use common::{RefundId, ReservationId, clock};
use domain::{CommandRequest, Reservation, Sales, ShowCommand};
use engine::leaders::{CommandResult, Handle, LeaderError};

use crate::runtime::app::App;
use crate::runtime::sagas;

/// Returns enough to the gift cards of the reservation that `minimum` is due. A refusal is left to the payment that follows,
/// which gets the same one.
pub(super) async fn raise(
    app: &App,
    handle: &Handle<Sales>,
    (id, reservation): (ReservationId, &Reservation),
    minimum: i64,
) -> Result<(), LeaderError> {
    let (due, paid) = handle.read(|sales| (sales.due_minor(reservation), sales.paid_minor(reservation)));
    if paid == 0 || !(1..minimum).contains(&due) {
        return Ok(());
    }
    let refund = RefundId::new(id.journal(), clock::now(), rand::random());
    let command = ShowCommand::RaiseDue { reservation: id, minimum, refund };
    let request = CommandRequest::new(command.into());
    if let (handle, CommandResult::Done { group, .. }) =
        app.engine.leaders.dispatch(id.journal(), request).await?
    {
        sagas::follow_up(app, &handle, &group, false).await;
    }
    Ok(())
}
