//! Tries a key on the lists that the platform reads.

use futures::future::join_all;
use http::StatusCode;

use super::client::Client;
use crate::runtime::providers::{KeyCheck, KeyOutcome};

const LISTS: [&str; 8] = [
    "checkout/sessions",
    "payment_intents",
    "charges",
    "refunds",
    "events",
    "disputes",
    "payouts",
    "balance_transactions",
];

pub async fn run(client: &Client) -> KeyCheck {
    // Each call reserves a turn of the rate limit, so many checks at once would delay refunds.
    let _alone = client.checking.lock().await;
    let mut forbidden = Vec::new();
    let statuses = join_all(LISTS.map(|list| client.status_of_list(list))).await;
    for (list, status) in LISTS.into_iter().zip(statuses) {
        match status {
            Some(StatusCode::OK) => {}
            Some(StatusCode::UNAUTHORIZED) => return KeyOutcome::KeyRefused.into(),
            Some(StatusCode::FORBIDDEN) => forbidden.push(list.to_owned()),
            _ => return KeyOutcome::Unreachable.into(),
        }
    }
    let outcome = if forbidden.is_empty() { KeyOutcome::Works } else { KeyOutcome::LacksAccess };
    KeyCheck { outcome, forbidden }
}

#[cfg(test)]
mod tests {
    use common::config::Secret;
    use http::{HeaderMap, Uri};

    use super::*;
    use crate::runtime::config::stripe::StripeConfig;

    #[tokio::test]
    async fn a_check_tells_a_wrong_key_from_a_restricted_one_and_from_an_outage() {
        let answer = async |headers: HeaderMap, uri: Uri| match headers["authorization"].to_str().unwrap() {
            "Bearer sk_test_wrong" => StatusCode::UNAUTHORIZED,
            "Bearer sk_test_outage" => StatusCode::BAD_GATEWAY,
            "Bearer rk_test_narrow" if uri.path() == "/v1/payouts" => StatusCode::FORBIDDEN,
            _ => StatusCode::OK,
        };
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let api_url = format!("http://{}", listener.local_addr().unwrap());
        tokio::spawn(axum::serve(listener, axum::Router::new().fallback(answer)).into_future());
        let config = StripeConfig { api_url, timeout_ms: 60_000, ..StripeConfig::default() };
        let check = async |key: &str| run(&Client::new(&config, "checked", Secret::new(key)).unwrap()).await;
        assert_eq!(check("sk_test_good").await, KeyOutcome::Works.into());
        assert_eq!(check("sk_test_wrong").await, KeyOutcome::KeyRefused.into());
        assert_eq!(check("sk_test_outage").await, KeyOutcome::Unreachable.into());
        let narrow = KeyCheck { outcome: KeyOutcome::LacksAccess, forbidden: vec!["payouts".into()] };
        assert_eq!(check("rk_test_narrow").await, narrow);
    }
}
