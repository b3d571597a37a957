//! Mails a guest new links to the tickets: `POST /v1/auth/guest/links`, for guests who have lost the mails about their
//! orders.
//!
//! Invariant: as for a forgotten password, the request does the same work for every address. The mail sender searches for
//! guests after the request has been answered, and sends nothing if there are none.

use axum::extract::State;
use common::http::{Json, reject_invalid_fields};
use http::StatusCode;
use serde::Deserialize;
use uuid::Uuid;

use super::{orders, store};
use crate::outbox::texts::Text;
use crate::outbox::tokens::{self, Purpose};
use crate::outbox::{self, Kind};
use crate::runtime::account_rules;
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::message_limits::{self, Channel};

#[derive(Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub struct LostLinks {
    /// The address that was given with the order.
    #[schema(example = "ann@example.org", max_length = 254)]
    pub email: String,
}

/// Mail a guest new links to the tickets, if somebody has bought tickets with this email address and without an account.
#[utoipa::path(post, path = "/v1/auth/guest/links", tag = "auth", operation_id = "send_guest_links",
    request_body = LostLinks,
    responses(
        (status = 202, description = "Accepted, whether or not there are tickets"),
        (status = 429, description = "`too-many-messages`: too many mails were requested from this network")))]
pub async fn send(State(app): State<App>, client: Client, Json(body): Json<LostLinks>) -> Result<StatusCode> {
    let email = &common::email::canonical(&body.email);
    reject_invalid_fields(account_rules::email(email).into_iter().collect())?;
    let db = app.db().await?;
    message_limits::require_for_network(&app, &db, Channel::LinksMail, &client).await?;
    // When the address has just received several mails, the links in them still work.
    if message_limits::allows_recipient(&app, &db, Channel::LinksMail, email).await? {
        outbox::enqueue(&db, Kind::GuestLinks, None, email).await?;
        app.mail_sender.wake();
    }
    Ok(StatusCode::ACCEPTED)
}

/// Composes the mail with a link for each guest with this address that has tickets, newest first. `None` without guests.
/// Sets `language` to that of the mail.
pub async fn compose(
    app: &App,
    mail: Uuid,
    address: &str,
    language: &mut Option<String>,
) -> Result<Option<Text>> {
    let base = app.config.mail.link_url.trim_end_matches('/');
    if base.is_empty() {
        return Ok(None);
    }
    let db = app.db().await?;
    let guests = store::with_tickets(&db, &app.sealing, address).await?;
    let Some(newest) = guests.first() else { return Ok(None) };
    let locale = app.locale(newest.language.as_deref());
    language.clone_from(&newest.language);
    let mut links = Vec::new();
    for guest in &guests {
        // A mail that is sent again contains the same tokens.
        let order =
            guest.order.iter().flat_map(|order| order.own()).fold(0, |all, byte| all << 8 | u128::from(byte));
        let token = Uuid::from_u128(mail.as_u128() ^ guest.id.0.as_u128() ^ order);
        let token = tokens::derive(&app.sealing, Purpose::Tickets, token);
        tokens::add(&db, &token, Purpose::Tickets, guest.id, address).await?;
        if let Some(order) = guest.order {
            orders::bind(&db, &token, order).await?;
        }
        let link = format!("{base}/account/tickets?token={token}");
        let date = guest.opened_at.strftime(&locale.text("numeric.date")).to_string();
        links.push(locale.format("guest_links.link", &[("date", &date), ("link", &link)]));
    }
    Ok(Some(Text::new(locale, "guest_links", &[("links", &links.join("\n\n"))])))
}
