//! Opens a guest's session. Gateways publish the description that `global` gives of the same call.

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use common::Problem;
use common::address::{caller_address, counted_network_key};
use common::authz::{Claims, region_token};
use common::guests::{self, NewGuest};
use common::http::Json;
use common::proto::notices::Guest;
use common::seal::SealingKey;
use http::{HeaderMap, HeaderName, header};
use serde::Serialize;
use sha2::{Digest, Sha256};

use super::copies;
use super::outbox::{self, SealedGuest};
use crate::runtime::app::App;
use crate::runtime::global::unavailable;
use crate::runtime::outage::db_failed;
use crate::sales::tickets::TicketKeys;

/// What is kept of the headers that name the device and the languages.
const MAX_HEADER_CHARS: usize = 200;

/// RFC 6749, section 5.1.
#[derive(Serialize, utoipa::ToSchema)]
pub struct GuestTokens {
    access_token: String,
    token_type: &'static str,
    expires_in: u32,
    refresh_token: String,
}

/// Open a session without a password while the global service is away.
#[utoipa::path(post, path = "/v1/auth/guest", tag = "auth", operation_id = "open_guest_session_in_region",
    request_body = NewGuest,
    responses((status = 200, description = "The tokens", body = GuestTokens)))]
pub async fn open(
    State(app): State<App>,
    headers: HeaderMap,
    Json(body): Json<NewGuest>,
) -> Result<Response, Problem> {
    let NewGuest { email, name } = body.checked()?;
    if app.view.version() < guests::VERSION {
        return Err(unavailable("until the upgrade is finished, only the global service opens sessions"));
    }
    let (id, person_key) = (region_token::new_guest(app.region()), SealingKey::generate());
    let (shared, claims) = guests::shared_key(&app.month_keys, id)
        .zip(region_token::claims(&app.config.issuer, id))
        .ok_or_else(|| unavailable("this region has not received the keys of personal data yet"))?;
    let claims = Claims { pk: app.month_keys.to_claim(id, claims.iat, &person_key), ..claims };
    let tokens = GuestTokens {
        access_token: app.state::<TicketKeys>().guest_token(&claims),
        token_type: "Bearer",
        expires_in: region_token::LIFETIME_SECS,
        refresh_token: guests::new_refresh_token(&shared, id),
    };

    let address = caller_address(&headers);
    let guest = Guest {
        user_id: id.to_string(),
        email,
        name,
        accept_language: start_of(&headers, &header::ACCEPT_LANGUAGE),
        device: start_of(&headers, &header::USER_AGENT),
        address: address.map(|address| address.to_string()).unwrap_or_default(),
        person_key: person_key.bytes().to_vec().into(),
        access_hash: Sha256::digest(&tokens.access_token).to_vec().into(),
        refresh_hash: Sha256::digest(&tokens.refresh_token).to_vec().into(),
    };
    let guest = SealedGuest::new(&shared, id, &guest, &address.map(counted_network_key).unwrap_or_default());
    let db = app.db().await?;
    if outbox::is_limited(&db, &guest).await.map_err(db_failed)? {
        return Err(guests::too_many());
    }
    outbox::put(&db, &guest).await.map_err(db_failed)?;
    drop(db);
    // Nobody gets the tokens then, and `global` erases the guest like any other that is not used.
    if !copies::spread(&app, &guest).await {
        return Err(unavailable("neither the global service nor a second region can store the session"));
    }
    Ok(([(header::CACHE_CONTROL, "no-store")], Json(tokens)).into_response())
}

fn start_of(headers: &HeaderMap, name: &HeaderName) -> String {
    let value = headers.get(name).and_then(|value| value.to_str().ok());
    value.unwrap_or_default().chars().take(MAX_HEADER_CHARS).collect()
}
