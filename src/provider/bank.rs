//! The page of the customer's bank, on which the customer confirms or rejects a charge, as with 3-D Secure.

use std::sync::Arc;

use axum::Json;
use axum::extract::{Path, Query, State};
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{Html, IntoResponse, Response};
use serde::Deserialize;
use serde_json::json;

use super::api::{Refusal, error, run_on_store};
use super::store::{BankStep, Charge, ChargeStatus, Store};

/// Responds with the charge, and with `action_url` while it waits for the customer.
pub async fn with_action(
    store: Arc<Store>,
    request: &HeaderMap,
    charge: Charge,
) -> Result<Response, Refusal> {
    if charge.status != ChargeStatus::Pending {
        return Ok(Json(charge).into_response());
    }
    let (mut body, id) = (json!(charge), charge.id.clone());
    if let Some(step) = run_on_store(store, move |s| s.bank_step(&id)).await?
        && let Some(host) = request.get(header::HOST).and_then(|host| host.to_str().ok())
    {
        body["action_url"] = format!("http://{host}/bank/{}/{}", charge.id, step.secret).into();
    }
    Ok(Json(body).into_response())
}

async fn find_step(store: Arc<Store>, id: String, secret: &str) -> Result<BankStep, Refusal> {
    let step = run_on_store(store, move |s| s.bank_step(&id)).await?;
    step.filter(|step| step.secret == secret)
        .ok_or_else(|| error(StatusCode::NOT_FOUND, "not_found", "there is no such page"))
}

pub async fn page(
    State(store): State<Arc<Store>>,
    Path((id, secret)): Path<(String, String)>,
) -> Result<Html<&'static str>, Refusal> {
    find_step(store, id, &secret).await.map(|_| Html(include_str!("bank.html")))
}

#[derive(Deserialize)]
pub struct Choice {
    confirm: bool,
}

pub async fn decide(
    State(store): State<Arc<Store>>,
    Path((id, secret)): Path<(String, String)>,
    Query(choice): Query<Choice>,
) -> Result<Response, Refusal> {
    let step = find_step(store.clone(), id.clone(), &secret).await?;
    run_on_store(store, move |s| s.end_bank_step(&id, choice.confirm)).await?;
    Ok(match step.return_url {
        Some(url) => (StatusCode::SEE_OTHER, [(header::LOCATION, url)]).into_response(),
        None => "You can close this page.\n".into_response(),
    })
}
