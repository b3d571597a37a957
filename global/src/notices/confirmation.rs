//! Prepares a confirmation that staff of a region have sent again. The mail itself follows as a notice.

use common::proto::notices::{ConfirmationRequest, Refusal};
use common::{Problem, ReservationId, UserId};

use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::message_limits::{self, Channel};
use crate::runtime::{account_rules, feed};
use crate::{accounts, guests};

/// Counts the mail for the limits of its recipient and of the member of staff, and corrects the address of a guest's order.
/// If the mail is refused, the address stays as it was.
pub async fn prepare(app: &App, request: &ConfirmationRequest) -> Result<Refusal> {
    let Ok(staff) = request.staff_id.parse::<UserId>() else { return Ok(Refusal::NoAccount) };
    let client = Client { address: request.staff_address.clone(), ..Client::default() };
    let address = common::email::canonical(&request.address);
    if !address.is_empty() && account_rules::email(&address).is_some() {
        return Ok(Refusal::InvalidAddress);
    }
    let mut db = app.db().await?;
    let tx = db.transaction().await?;
    let mut position = None;
    let recipient = match request.user_id.parse::<UserId>() {
        Err(_) => address,
        Ok(customer) => {
            feed::lock(&tx).await?;
            let account = accounts::store::find_for_update(&tx, customer).await?;
            let Some(account) = account.filter(|account| !account.deleted && !account.user.disabled) else {
                return Ok(Refusal::NoAccount);
            };
            let order = request.reservation_id.parse::<ReservationId>().ok();
            let corrected = match order.filter(|_| account.user.guest) {
                Some(order) => guests::orders::corrected_address(&tx, order).await?,
                None => None,
            };
            let present = corrected.or_else(|| account.user.email.clone()).unwrap_or_default();
            if address.is_empty() || address.to_lowercase() == present.to_lowercase() {
                present
            } else if account.user.guest {
                let detail = "the region must be upgraded before it corrects the address of a guest";
                let order = order.ok_or_else(|| Problem::unavailable("global-unavailable", detail, 60))?;
                let corrected = guests::orders::correct_address(
                    app,
                    &tx,
                    &account.user,
                    (order, &address),
                    staff,
                    &client,
                );
                position = Some(corrected.await?);
                address
            } else {
                return Ok(Refusal::NotAGuest);
            }
        }
    };
    if recipient.is_empty() {
        return Ok(Refusal::InvalidAddress);
    }
    message_limits::require(app, &tx, Channel::OrderMail, &recipient, staff, &client).await?;
    tx.commit().await?;
    app.feed.release_and_publish(db, position).await;
    Ok(Refusal::Unspecified)
}
