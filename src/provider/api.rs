//! The provider's HTTP API. Errors have the form `{"error": {"code", "message"}}`, which deliberately differs from
//! Marquee's problems: Marquee's client must not depend on a provider that uses Marquee's own format.

use std::sync::Arc;
use std::time::Duration;

use axum::extract::rejection::JsonRejection;
use axum::extract::{Path, Query, Request, State};
use axum::http::{HeaderMap, StatusCode, header};
use axum::middleware::{self, Next};
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post};
use axum::{Json, Router};
use jiff::Timestamp;
use ring::hmac;
use serde::Deserialize;
use serde_json::Value;

use super::bank;
use super::store::{BANK_TOKENS, Charge, Created, DisputeStatus, Refunded, Store};

/// Delay of a response that simulates a timeout; longer than clients wait.
const LOST_RESPONSE: Duration = Duration::from_secs(30);
const MAX_AMOUNT: i64 = common::money::MAX_AMOUNT;

pub fn routes(store: Arc<Store>, api_key: &str) -> Router {
    let key = Arc::new(ApiKey::new(api_key));
    Router::new()
        .route("/v1/charges", post(create_charge).get(list_charges))
        .route("/v1/charges/{id}", get(get_charge))
        .route("/v1/changes", get(list_changes))
        .route("/v1/charges/{id}/cancel", post(cancel_charge))
        .route("/v1/charges/{id}/dispute", post(end_dispute))
        .route("/v1/refunds", post(create_refund))
        .route("/v1/refunds/{id}", get(get_refund))
        .route("/v1/payouts", post(create_payouts).get(list_payouts))
        .route("/v1/payouts/{id}/transactions", get(list_payout_transactions))
        .layer(middleware::from_fn_with_state(key, require_key))
        .route("/bank/{id}/{secret}", get(bank::page).post(bank::decide))
        .route("/livez", get(async || "alive\n"))
        .with_state(store)
}

/// The required API key. Both keys are hashed with a random secret before they are compared, so that the comparison's
/// duration reveals neither the length nor a prefix of the key.
struct ApiKey {
    key: hmac::Key,
    expected: hmac::Tag,
}

impl ApiKey {
    fn new(api_key: &str) -> Self {
        let key = hmac::Key::new(hmac::HMAC_SHA256, &rand::random::<[u8; 32]>());
        let expected = hmac::sign(&key, api_key.as_bytes());
        Self { key, expected }
    }

    fn accepts(&self, presented: &str) -> bool {
        hmac::verify(&self.key, presented.as_bytes(), self.expected.as_ref()).is_ok()
    }
}

async fn require_key(State(key): State<Arc<ApiKey>>, request: Request, next: Next) -> Response {
    let presented = request
        .headers()
        .get(header::AUTHORIZATION)
        .and_then(|v| v.to_str().ok())
        .and_then(|v| v.strip_prefix("Bearer "))
        .unwrap_or_default();
    if key.accepts(presented) {
        next.run(request).await
    } else {
        error(StatusCode::UNAUTHORIZED, "unauthorized", "send the API key as a bearer token").into_response()
    }
}

/// An error response.
pub struct Refusal {
    status: StatusCode,
    code: &'static str,
    message: String,
}

impl IntoResponse for Refusal {
    fn into_response(self) -> Response {
        let body = serde_json::json!({ "error": { "code": self.code, "message": self.message } });
        (self.status, Json(body)).into_response()
    }
}

pub fn error(status: StatusCode, code: &'static str, message: &str) -> Refusal {
    Refusal { status, code, message: message.to_owned() }
}

fn bad_request(message: &str) -> Refusal {
    error(StatusCode::BAD_REQUEST, "bad_request", message)
}

/// Runs blocking work on the store, and writes its changes and those that it has read to disk. An error is logged, and the caller gets a 500 without details.
pub async fn run_on_store<T: Send + 'static>(
    store: Arc<Store>,
    work: impl FnOnce(&Store) -> anyhow::Result<T> + Send + 'static,
) -> Result<T, Refusal> {
    let work = move || {
        let result = work(&store)?;
        store.flush()?;
        Ok::<T, anyhow::Error>(result)
    };
    match tokio::task::spawn_blocking(work).await {
        Ok(Ok(value)) => Ok(value),
        Ok(Err(failure)) => {
            tracing::error!(error = %failure, "the store failed");
            Err(error(StatusCode::INTERNAL_SERVER_ERROR, "internal", "try again"))
        }
        Err(_) => Err(error(StatusCode::INTERNAL_SERVER_ERROR, "internal", "try again")),
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NewCharge {
    id: String,
    amount: i64,
    currency: String,
    token: String,
    account: Option<String>,
    return_url: Option<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct CancelCharge {
    amount: i64,
    currency: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct EndDispute {
    status: DisputeStatus,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NewRefund {
    id: String,
    charge: String,
    amount: i64,
}

#[derive(Deserialize)]
struct Listing {
    after: Option<String>,
    limit: Option<usize>,
}

#[derive(Deserialize)]
struct Changes {
    since_ms: i64,
    after: Option<String>,
    limit: Option<usize>,
}

fn check(id: &str, amount: i64, currency: Option<&str>) -> Result<(), Refusal> {
    if id.is_empty() || id.len() > 128 {
        return Err(bad_request("an id must have 1 to 128 characters"));
    }
    if !(1..=MAX_AMOUNT).contains(&amount) {
        return Err(bad_request("an amount must be positive, in minor units"));
    }
    if currency.is_some_and(|c| c.len() != 3 || !c.bytes().all(|b| b.is_ascii_uppercase())) {
        return Err(bad_request("a currency must be three capital letters"));
    }
    Ok(())
}

fn body<T>(body: Result<Json<T>, JsonRejection>) -> Result<T, Refusal> {
    body.map(|Json(value)| value).map_err(|rejection| bad_request(&rejection.body_text()))
}

async fn create_charge(
    State(store): State<Arc<Store>>,
    headers: HeaderMap,
    charge: Result<Json<NewCharge>, JsonRejection>,
) -> Result<Response, Refusal> {
    let new = body(charge)?;
    check(&new.id, new.amount, Some(&new.currency))?;
    let created = run_on_store(store.clone(), move |s| {
        if let Some(account) = &new.account {
            s.assign_account(&new.id, account)?;
        }
        if BANK_TOKENS.contains(&&*new.token) {
            s.add_bank_step(&new.id, new.return_url)?;
        }
        s.create(&new.id, new.amount, &new.currency, &new.token)
    })
    .await?;
    Ok(match created {
        Created::Charge(charge) => bank::with_action(store, &headers, charge).await?,
        Created::ResponseLost(charge) => {
            tokio::time::sleep(LOST_RESPONSE).await;
            Json(charge).into_response()
        }
        Created::RequestLost => {
            tokio::time::sleep(LOST_RESPONSE).await;
            return Err(error(StatusCode::GATEWAY_TIMEOUT, "timeout", "the card network did not answer"));
        }
        Created::FailedOnce => return Err(error(StatusCode::INTERNAL_SERVER_ERROR, "internal", "try again")),
        Created::Busy => {
            let refusal = error(StatusCode::TOO_MANY_REQUESTS, "busy", "too many requests");
            return Ok(([(header::RETRY_AFTER, "1")], refusal).into_response());
        }
        Created::InProgress => {
            let why = "another request is processing this charge";
            return Err(error(StatusCode::CONFLICT, "in_progress", why));
        }
        Created::Mismatch => {
            let why = "this id belongs to a charge with another amount or currency";
            return Err(error(StatusCode::CONFLICT, "id_reused", why));
        }
    })
}

async fn get_charge(
    State(store): State<Arc<Store>>,
    headers: HeaderMap,
    Path(id): Path<String>,
) -> Result<Response, Refusal> {
    Ok(match run_on_store(store.clone(), move |s| s.charge(&id)).await? {
        Some(charge) => bank::with_action(store, &headers, charge).await?,
        None => return Err(error(StatusCode::NOT_FOUND, "not_found", "there is no such charge")),
    })
}

async fn list_charges(
    State(store): State<Arc<Store>>,
    Query(listing): Query<Listing>,
) -> Result<Response, Refusal> {
    let limit = listing.limit.unwrap_or(100).clamp(1, 1000);
    let charges = run_on_store(store, move |s| s.list(listing.after.as_deref(), limit)).await?;
    Ok(Json(serde_json::json!({ "charges": charges })).into_response())
}

/// Lists changes of charges. The cursor `next` is `milliseconds:id`, opaque to callers.
async fn list_changes(
    State(store): State<Arc<Store>>,
    Query(listing): Query<Changes>,
) -> Result<Response, Refusal> {
    let limit = listing.limit.unwrap_or(500).clamp(1, 1000);
    let after = match listing.after.as_deref().map(|after| after.split_once(':')) {
        None => None,
        Some(Some((ms, id))) if ms.parse::<i64>().is_ok() => {
            ms.parse().ok().map(|ms: i64| (ms, id.to_owned()))
        }
        Some(_) => return Err(bad_request("`after` is not the `next` of a page")),
    };
    let changes = run_on_store(store, move |s| {
        s.changes(listing.since_ms, after.as_ref().map(|(ms, id)| (*ms, id.as_str())), limit)
    });
    let changes = changes.await?;
    let next =
        changes.last().filter(|_| changes.len() == limit).map(|(ms, charge)| format!("{ms}:{}", charge.id));
    let charges: Vec<Value> = changes
        .into_iter()
        .map(|(ms, charge)| {
            let changed_at = Timestamp::from_millisecond(ms).unwrap_or_default();
            let Charge { id, status, reason, amount, currency, refunded, dispute } = charge;
            serde_json::json!({ "id": id, "status": status, "reason": reason, "amount": amount,
                                "currency": currency, "refunded": refunded, "changed_at": changed_at,
                                "is_disputed": dispute.is_some() })
        })
        .collect();
    Ok(Json(serde_json::json!({ "charges": charges, "next": next })).into_response())
}

async fn cancel_charge(
    State(store): State<Arc<Store>>,
    Path(id): Path<String>,
    request: Result<Json<CancelCharge>, JsonRejection>,
) -> Result<Response, Refusal> {
    let cancel = body(request)?;
    check(&id, cancel.amount, Some(&cancel.currency))?;
    let charge = run_on_store(store, move |s| s.cancel(&id, cancel.amount, &cancel.currency)).await?;
    Ok(Json(charge).into_response())
}

/// Decides an open dispute as the customer's bank would. Repeating the call changes nothing.
async fn end_dispute(
    State(store): State<Arc<Store>>,
    Path(id): Path<String>,
    request: Result<Json<EndDispute>, JsonRejection>,
) -> Result<Response, Refusal> {
    let status = body(request)?.status;
    if status == DisputeStatus::Open {
        return Err(bad_request("a dispute ends as `won` or `lost`"));
    }
    match run_on_store(store, move |s| s.end_dispute(&id, status)).await? {
        Some(dispute) if dispute.status == status => Ok(Json(dispute).into_response()),
        Some(_) => Err(error(StatusCode::CONFLICT, "dispute_ended", "the dispute has another outcome")),
        None => Err(error(StatusCode::NOT_FOUND, "not_found", "there is no such dispute")),
    }
}

async fn create_refund(
    State(store): State<Arc<Store>>,
    refund: Result<Json<NewRefund>, JsonRejection>,
) -> Result<Response, Refusal> {
    let new = body(refund)?;
    check(&new.id, new.amount, None)?;
    Ok(match run_on_store(store, move |s| s.refund(&new.id, &new.charge, new.amount)).await? {
        Refunded::Refund(refund) => Json(refund).into_response(),
        Refunded::NoSuchCharge => {
            return Err(error(StatusCode::NOT_FOUND, "not_found", "there is no such charge"));
        }
        Refunded::Mismatch => {
            return Err(error(StatusCode::CONFLICT, "id_reused", "this id belongs to another refund"));
        }
    })
}

async fn create_payouts(State(store): State<Arc<Store>>) -> Result<Response, Refusal> {
    Ok(Json(run_on_store(store, Store::pay_out).await?).into_response())
}

async fn list_payouts(State(store): State<Arc<Store>>) -> Result<Response, Refusal> {
    Ok(Json(run_on_store(store, Store::payouts).await?).into_response())
}

async fn list_payout_transactions(
    State(store): State<Arc<Store>>,
    Path(id): Path<String>,
) -> Result<Response, Refusal> {
    let found = run_on_store(store, move |s| s.payout_transactions(&id)).await?;
    let found = found.ok_or_else(|| error(StatusCode::NOT_FOUND, "not_found", "there is no such payout"))?;
    Ok(Json(found).into_response())
}

async fn get_refund(State(store): State<Arc<Store>>, Path(id): Path<String>) -> Result<Response, Refusal> {
    Ok(match run_on_store(store, move |s| s.refund_by_id(&id)).await? {
        Some(refund) => Json(refund).into_response(),
        None => return Err(error(StatusCode::NOT_FOUND, "not_found", "there is no such refund")),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_exact_key_is_accepted() {
        let key = ApiKey::new("sk_test_abcdef");
        assert!(key.accepts("sk_test_abcdef"));
        for wrong in ["", "sk_test_abcde", "sk_test_abcdefg", "SK_TEST_ABCDEF"] {
            assert!(!key.accepts(wrong), "{wrong}");
        }
    }
}
