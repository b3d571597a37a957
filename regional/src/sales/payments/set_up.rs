//! Lets a manager see where a cinema's card payments go, and try the account's key before the first customer does.

use axum::extract::State;
use common::http::{Json, Path};
use common::{CinemaId, Problem};
use serde::Serialize;
use utoipa::ToSchema;

use crate::catalogue::cinemas;
use crate::runtime::app::App;
use crate::runtime::providers::{KeyCheck, Priority, ProviderName};

#[derive(Serialize, ToSchema)]
pub(super) struct PaymentAccount {
    provider: ProviderName,
    /// The account's name in the operator's settings. Null: the cinema has none, and takes no cards.
    account: Option<String>,
    /// Whether payments move real money.
    is_live: bool,
}

async fn account_of(app: &App, id: CinemaId) -> Result<Option<String>, Problem> {
    let company = cinemas::find(app, id).await?.company_id;
    Ok(app.provider.account_of(id, company).map(str::to_owned))
}

/// Read a cinema's payment account
///
/// The operator connects accounts in the settings of the regions.
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/payment-account", tag = "payments", operation_id = "get_payment_account",
    params(("id" = CinemaId, Path)),
    responses(
        (status = 200, description = "The account", body = PaymentAccount),
        (status = 421, description = "`not-owner`: the cinema's home region did not respond"),
    )
)]
pub(super) async fn read(
    State(app): State<App>,
    Path(id): Path<CinemaId>,
) -> Result<Json<PaymentAccount>, Problem> {
    let account = account_of(&app, id).await?;
    let is_live = account.as_deref().is_some_and(|account| app.provider.is_live(account));
    Ok(Json(PaymentAccount { provider: app.provider.name(), account, is_live }))
}

/// Check the key of a cinema's payment account
///
/// Reads from the provider with the account's key. No money moves, so the key's right to write is not checked.
#[utoipa::path(
    post, path = "/v1/cinemas/{id}/payment-account/check", tag = "payments", operation_id = "check_payment_account",
    params(("id" = CinemaId, Path)),
    responses(
        (status = 200, description = "The result, also of a check that failed", body = KeyCheck),
        (status = 421, description = "`not-owner`: the cinema's home region did not respond"),
    )
)]
pub(super) async fn check(
    State(app): State<App>,
    Path(id): Path<CinemaId>,
) -> Result<Json<KeyCheck>, Problem> {
    let account = account_of(&app, id).await?;
    // Customers' payments share the account's rate limit, and come first.
    Ok(Json(Priority::Due.scope(KeyCheck::run(&*app.provider, account.as_deref())).await))
}
