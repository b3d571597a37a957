//! API keys as bearer tokens.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicI64, Ordering};

use common::authz::jwt::{Jwk, JwkSet, SigningKey};
use common::{SessionId, UserId};
use futures::future::join_all;
use gateway::config::Rate;
use serde_json::json;

use crate::support::{self, FakeService, TestGateway, config, eventually, problem, respond};

const PRIVATE: &str = "/v1/cluster";
const PUBLIC: &str = "/v1/movies";

/// `global` accepts number 0 only.
fn key(number: usize) -> String {
    format!("mk_live_{number:043}")
}

#[derive(Default)]
struct GlobalState {
    is_away: AtomicBool,
    has_revoked: AtomicBool,
    /// How old its tokens are at once. They live for 600 seconds.
    age_secs: AtomicI64,
    version: AtomicI64,
}

struct Stage {
    gateway: TestGateway,
    global: FakeService,
    eu: FakeService,
    state: Arc<GlobalState>,
    id: UserId,
}

impl Stage {
    async fn start() -> Self {
        let (signer, id, state) = (SigningKey::generate(), UserId::new(), Arc::new(GlobalState::default()));
        let (keys, shared) = (JwkSet { keys: vec![Jwk::ed25519(signer.public())] }, state.clone());
        let global = FakeService::start(move |request, before| {
            if request.uri.path() != "/v1/auth/token" {
                return respond(200, "");
            }
            if shared.is_away.load(Ordering::SeqCst) {
                return respond(503, "");
            }
            if shared.has_revoked.load(Ordering::SeqCst) || !String::from_utf8_lossy(&request.body).contains(&key(0)) {
                return respond(401, "");
            }
            let issued = common::clock::now().as_second() - shared.age_secs.load(Ordering::SeqCst);
            let claims = json!({"iss": "marquee", "aud": "marquee", "sub": id, "sid": SessionId(id.0),
                "jti": before.to_string(), "iat": issued, "nbf": issued - 1, "exp": issued + 600, "username": "Key",
                "roles": [{"role": "reader"}], "ver": shared.version.load(Ordering::SeqCst)});
            support::json(200, &json!({"access_token": signer.sign("at+jwt", &claims)}))
        })
        .await;
        let eu = FakeService::start(|request, _| match request.header("authorization") {
            "" if request.uri.path() == PRIVATE => respond(401, ""),
            header => respond(200, header.trim_start_matches("Bearer ").to_owned()),
        })
        .await;
        let mut config = config(&[("eu", eu.url())]).await;
        config.global_url = global.url();
        config.limits.auth_per_address = Rate { per_sec: 1, burst: 3 };
        config.limits.staff_per_user = Rate { per_sec: 777, burst: 777 };
        let gateway = TestGateway::start(config).await;
        gateway.app.authority.set_keys(&keys);
        Self { gateway, global, eu, state, id }
    }

    async fn get(&self, path: &str, key: &str) -> reqwest::Response {
        self.gateway.get(path).bearer_auth(key).send().await.unwrap()
    }

    /// What the region gets in place of the valid key.
    async fn token(&self) -> String {
        let response = self.get(PRIVATE, &key(0)).await;
        assert_eq!(response.status(), 200);
        response.text().await.unwrap()
    }
}

#[tokio::test]
async fn a_key_is_exchanged_once_and_again_when_its_token_is_revoked() {
    let stage = Stage::start().await;
    let authority = &stage.gateway.app.authority;
    let tokens = join_all((0..20).map(|_| stage.token())).await;
    assert_eq!(authority.authenticate(&tokens[0]).unwrap().user(), stage.id);
    stage.gateway.app.api_keys.remove_idle(authority);
    assert_eq!(stage.get(PRIVATE, &key(0)).await.headers()["ratelimit-policy"], "\"read\";q=777;w=1");
    assert_eq!(stage.global.received().len(), 1);

    stage.state.version.store(1, Ordering::SeqCst);
    authority.revoke_user_below(stage.id, 1, i64::MAX);
    eventually("a new token", || async { authority.authenticate(&stage.token().await).is_ok() }).await;
    stage.state.has_revoked.store(true, Ordering::SeqCst);
    authority.revoke_session(SessionId(stage.id.0), i64::MAX);
    eventually("the refusal", || async { stage.get(PRIVATE, &key(0)).await.status() == 401 }).await;
    assert_eq!(stage.global.received().len(), 3);
    assert!(!format!("{:?}", stage.eu.received()).contains("mk_live_"));
}

#[tokio::test]
async fn wrong_keys_have_a_budget_that_neither_valid_keys_nor_sign_ins_need() {
    let stage = Stage::start().await;
    assert_eq!(problem(stage.get(PRIVATE, "mk_live_short").await).await["code"], "invalid-token");
    assert!(stage.global.received().is_empty());
    stage.state.age_secs.store(400, Ordering::SeqCst);
    let first = stage.token().await;
    assert_eq!(problem(stage.get(PRIVATE, &key(1)).await).await["code"], "invalid-token");
    let mut checked = 0;
    for number in 2..50 {
        let code = problem(stage.get(PRIVATE, &key(number)).await).await["code"].take();
        assert!(code == "invalid-token" || code == "rate-limited", "{code}");
        checked += usize::from(code == "invalid-token");
    }
    assert!(checked < 24, "{checked}");
    assert_eq!(stage.global.received().len(), 2 + checked);
    assert_eq!(stage.gateway.post("/v1/auth/signup").send().await.unwrap().status(), 200);
    eventually("an early renewal", || async {
        assert_eq!(stage.get(PUBLIC, &key(rand::random_range(50..1_000_000))).await.status(), 200);
        stage.token().await != first
    })
    .await;
}

#[tokio::test]
async fn a_known_key_works_while_global_is_away_unless_it_was_revoked() {
    let stage = Stage::start().await;
    stage.state.age_secs.store(400, Ordering::SeqCst);
    let first = stage.token().await;
    stage.state.is_away.store(true, Ordering::SeqCst);
    eventually("two failed renewals", || async {
        assert_eq!(stage.token().await, first);
        stage.global.received().len() >= 3
    })
    .await;
    assert_eq!(problem(stage.get(PRIVATE, &key(1)).await).await["code"], "global-unavailable");
    assert_eq!(stage.get(PUBLIC, &key(1)).await.status(), 200);
    stage.gateway.app.authority.revoke_session(SessionId(stage.id.0), i64::MAX);
    assert_eq!(problem(stage.get(PRIVATE, &key(0)).await).await["code"], "global-unavailable");
}
