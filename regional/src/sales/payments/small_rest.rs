//! Keeps a hold payable whose partial payments leave less than the provider charges.

use common::{RefundId, ReservationId, clock};
use domain::{Command, CommandRequest, Reservation};
use engine::leaders::{CommandResult, LeaderError, ShowHandle};

use super::saga;
use crate::runtime::app::App;

/// Returns enough to the gift cards of the reservation that `minimum` is due. A refusal is left to the payment that follows,
/// which gets the same one.
pub(super) async fn raise(
    app: &App,
    handle: &ShowHandle,
    (id, reservation): (ReservationId, &Reservation),
    minimum: i64,
) -> Result<(), LeaderError> {
    let (due, paid) = handle.read(|show| (show.due_minor(reservation), show.paid_minor(reservation)));
    if paid == 0 || !(1..minimum).contains(&due) {
        return Ok(());
    }
    let refund = RefundId::new(id.show(), clock::now(), rand::random());
    let command = Command::RaiseDue { reservation: id, minimum, refund };
    let request = CommandRequest { command, by: None, key: None, trace: None, from: None };
    if let (handle, CommandResult::Done { group, .. }) =
        app.engine.leaders.execute(id.show(), request).await?
    {
        saga::execute_refunds(app, &handle, &group, false).await;
    }
    Ok(())
}
