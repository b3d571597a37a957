//! Has `global` mail a gift card that was bought online, or the notice of its refund.

use std::time::Duration;

use common::proto::notices::GiftRequest;
use common::proto::notices::gifts_client::GiftsClient;
use common::{DayId, Problem, ReservationId};
use domain::ReservationStatus;

use crate::catalogue::cinemas;
use crate::runtime::app::App;
use crate::runtime::global;

const MAILED_WITHIN: Duration = Duration::from_secs(3);

/// Returns whether `global` sends the mail.
pub async fn mail(app: &App, id: ReservationId) -> Result<bool, Problem> {
    if !app.config.notices {
        return Ok(false);
    }
    let day = app.engine.leaders.get(DayId::unchecked(id.journal())).await?;
    let cinema = cinemas::find(app, day.read(|day| day.sales.heading.cinema)).await?;
    let request = day.read(|day| {
        let order = day.sales.reservations.get(&id)?;
        let gift = day.gift_order(&order)?;
        Some(GiftRequest {
            region: app.region().to_string(),
            order_id: id.to_string(),
            reference: order.reference.to_string(),
            user_id: order.customer?.to_string(),
            company_id: cinema.company_id.to_string(),
            cinema: cinema.name.clone(),
            cinema_id: cinema.id.to_string(),
            country: papers::country_of(cinema.profile.country.as_deref(), cinema.currency.as_str()).into(),
            amount: format!("{} {}", gift.card.amount.decimal(), gift.card.amount.currency),
            sealed: gift.sealed.sealed().to_vec().into(),
            is_refunded: order.status == ReservationStatus::Refunded,
        })
    });
    let request = request.ok_or_else(|| Problem::not_found("gift card"))?;
    let mut client = GiftsClient::new(app.global.clone());
    match global::within(MAILED_WITHIN, client.mail_gift(request)).await {
        Ok(reply) => Ok(reply.is_mailed),
        Err(status) => Err(Problem::unavailable("gift-codes-unavailable", status.to_string(), 2)),
    }
}
