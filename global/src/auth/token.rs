//! `POST /v1/auth/token`: the OAuth 2 token endpoint (RFC 6749, section 5), as a form or as JSON.

use std::time::Instant;

use axum::extract::{FromRequest, Request, State};
use axum::response::{IntoResponse, Response};
use common::http::{Json, from_json, read_body};
use common::{Problem, SessionId};
use http::{HeaderMap, HeaderValue, StatusCode, header};
use serde::Deserialize;
use serde_json::{Map, Value};

use crate::accounts::access_tokens::{self, TokenResponse, issue};
use crate::accounts::attempts::{cancel_if_unchecked, count, count_attempt};
use crate::accounts::sessions::{self, RefreshToken, session_end};
use crate::accounts::store::Account;
use crate::accounts::{self, key_rights, second_factor};
use crate::guests::region_sessions;
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::passwords::Check;

/// `grant_type=password` needs `username` and `password`, `grant_type=refresh_token` needs `refresh_token`, and
/// `grant_type=client_credentials` needs an API key as `client_secret` or as the password of HTTP Basic
/// authentication. Unknown parameters are ignored.
#[derive(Deserialize, utoipa::ToSchema)]
#[schema(examples(json!({"grant_type": "password", "username": "ann", "password": "a seat in row F"})))]
pub struct TokenRequest {
    #[schema(example = "password")]
    pub grant_type: String,
    /// The username or the email address.
    pub username: Option<String>,
    pub password: Option<String>,
    /// For an account with a second factor: the code from its app, or a recovery code.
    #[schema(max_length = 32)]
    pub otp: Option<String>,
    pub refresh_token: Option<String>,
    /// An API key.
    pub client_secret: Option<String>,
    /// Accepted for OAuth 2 clients that always send it, and ignored.
    #[serde(rename = "scope")]
    pub _scope: Option<String>,
    /// Accepted for OAuth 2 clients that always send it, and ignored.
    #[serde(rename = "client_id")]
    pub _client_id: Option<String>,
}

const PARAMETERS: [&str; 8] =
    ["grant_type", "username", "password", "otp", "refresh_token", "client_secret", "scope", "client_id"];

/// The request as a form or as a JSON object, with the same fields.
pub struct FormOrJson(TokenRequest);

impl<S: Send + Sync> FromRequest<S> for FormOrJson {
    type Rejection = Problem;

    async fn from_request(request: Request, state: &S) -> Result<Self, Problem> {
        let content_type = request.headers().get(header::CONTENT_TYPE).and_then(|v| v.to_str().ok());
        let is_form = content_type
            .and_then(|v| v.split(';').next())
            .is_some_and(|essence| essence.trim().eq_ignore_ascii_case("application/x-www-form-urlencoded"));
        if !is_form {
            return Json::from_request(request, state).await.map(|Json(body)| Self(body));
        }
        let body = read_body(request, state).await?;
        let mut fields = Map::new();
        // RFC 6749, section 3.2. Extensions may repeat their parameters, such as `resource`.
        for (name, value) in form_urlencoded::parse(&body).filter(|(name, _)| PARAMETERS.contains(&&**name)) {
            if fields.insert(name.to_string(), Value::String(value.into_owned())).is_some() {
                return Err(Problem::invalid(name, "occurs twice"));
            }
        }
        from_json(Value::Object(fields).to_string().as_bytes()).map(Self)
    }
}

/// Sign in, renew the tokens of a session, or exchange an API key for an access token.
///
/// A refresh token is valid once. If it is used again, it may have been stolen, and the whole session ends. Only a client
/// that lost the answer may repeat the request within ten seconds; it gets the same refresh token again. Errors also have
/// the members `error` and `error_description` of OAuth 2.
#[utoipa::path(post, path = "/v1/auth/token", tag = "auth", operation_id = "create_token",
    // JSON is accepted too. The document names the standard's form alone, since generators of clients do not support
    // two types of one body.
    request_body(content = TokenRequest, content_type = "application/x-www-form-urlencoded"),
    responses(
        (status = 200, description = "The tokens", body = TokenResponse),
        (status = 400, description = "`unsupported-grant-type`, `malformed-json`"),
        (status = 401, description = "`invalid-credentials`; `second-factor-required`: repeat the request with `otp`; \
            `invalid-second-factor`; `invalid-client` for an invalid API key; `invalid-grant` for an invalid or expired refresh token"),
        (status = 403, description = "`account-disabled`"),
        (status = 429, description = "`too-many-attempts`: too many failures for this account from this address, \
            or too many wrong codes"),
        (status = 503, description = "`busy`: too many sign-ins at once")))]
pub async fn create(
    State(app): State<App>,
    client: Client,
    headers: HeaderMap,
    FormOrJson(request): FormOrJson,
) -> Response {
    let no_store = [(header::CACHE_CONTROL, "no-store"), (header::PRAGMA, "no-cache")];
    match grant(&app, &client, &headers, request).await {
        Ok(tokens) => (no_store, Json(tokens)).into_response(),
        Err(fault) => (no_store, refusal(fault.into_problem(), &headers)).into_response(),
    }
}

/// RFC 6749, section 5.2. The edge adds `error` to all other problems, by their status.
fn refusal(problem: Problem, headers: &HeaderMap) -> Response {
    let error = match problem.code {
        "invalid-credentials" | "invalid-grant" | "account-disabled" => "invalid_grant",
        "second-factor-required" | "invalid-second-factor" => "invalid_grant",
        "invalid-client" => "invalid_client",
        "unsupported-grant-type" => "unsupported_grant_type",
        _ => return problem.into_response(),
    };
    let mut response = problem.with("error", error).into_response();
    if error == "invalid_client" && basic_password(headers).is_some() {
        let challenge = HeaderValue::from_static("Basic realm=\"marquee\"");
        response.headers_mut().insert(header::WWW_AUTHENTICATE, challenge);
    }
    response
}

async fn grant(
    app: &App,
    client: &Client,
    headers: &HeaderMap,
    request: TokenRequest,
) -> Result<TokenResponse> {
    match request.grant_type.as_str() {
        "password" => {
            let username = required("username", request.username)?;
            let password = required("password", request.password)?;
            with_password(app, client, &common::email::canonical(&username), password, request.otp.as_deref())
                .await
        }
        "refresh_token" => {
            let token = RefreshToken(required("refresh_token", request.refresh_token)?);
            with_refresh_token(app, client, &token).await
        }
        "client_credentials" => {
            // Some clients send an empty parameter beside the header.
            let secret = match request.client_secret {
                Some(secret) if !secret.is_empty() => Some(secret),
                empty => basic_password(headers).or(empty),
            };
            with_api_key(app, client, &required("client_secret", secret)?).await
        }
        _ => {
            let detail = "`grant_type` must be `password`, `refresh_token` or `client_credentials`";
            Err(Problem::bad_request("unsupported-grant-type", detail).into())
        }
    }
}

fn required(field: &str, value: Option<String>) -> Result<String, Problem> {
    value.ok_or_else(|| Problem::invalid(field, format!("missing field `{field}`")))
}

/// The password of HTTP Basic authentication, with which many OAuth 2 clients send their secret. They may
/// percent-encode it first (RFC 6749, section 2.3.1).
fn basic_password(headers: &HeaderMap) -> Option<String> {
    let (scheme, credentials) = headers.get(header::AUTHORIZATION)?.to_str().ok()?.split_once(' ')?;
    let decoded = data_encoding::BASE64.decode(credentials.trim().as_bytes()).ok()?;
    let (_, password) = std::str::from_utf8(&decoded).ok()?.split_once(':')?;
    let password = percent_encoding::percent_decode_str(password).decode_utf8().ok()?;
    scheme.eq_ignore_ascii_case("basic").then(|| password.into_owned())
}

async fn with_api_key(app: &App, client: &Client, secret: &str) -> Result<TokenResponse> {
    let db = app.db().await?;
    let token_version = key_rights::token_version(&db).await?;
    let found = match key_rights::find_by_secret(&db, secret, client).await? {
        Some((id, name)) => key_rights::of(app, &db, id).await?.map(|rights| (id, name, rights)),
        None => None,
    };
    let Some((id, name, rights)) = found else {
        count("refused");
        let detail = "the API key is invalid, expired or revoked, or its creator has lost the rights";
        return Err(Problem::new(StatusCode::UNAUTHORIZED, "invalid-client", detail).into());
    };
    count("ok");
    access_tokens::issue_to_key(app, id, name, rights, token_version)
}

pub fn invalid_credentials() -> Problem {
    let detail = "wrong username or password";
    Problem::new(StatusCode::UNAUTHORIZED, "invalid-credentials", detail)
}

async fn with_password(
    app: &App,
    client: &Client,
    login: &str,
    password: String,
    otp: Option<&str>,
) -> Result<TokenResponse> {
    let attempt = count_attempt(app, &app.db().await?, login, client).await?;
    let started = Instant::now();
    let checked = check_login(app, login, password.clone()).await;
    let (attempt, (account, check)) = cancel_if_unchecked(app, attempt, checked).await?;
    let stored = account.as_ref().and_then(|a| a.password_hash.clone());
    let account = match account {
        Some(account) if check != Check::Wrong => account,
        _ => {
            count("wrong");
            app.passwords.delay_failure(started).await;
            return Err(invalid_credentials().into());
        }
    };
    attempt.succeeded(&app.db().await?).await?;
    let mut checked_hash = stored;
    if let (Check::RightButOutdated, Some(old)) = (check, &checked_hash) {
        let new = app.passwords.hash(password).await?;
        if accounts::store::renew_hash(&app.db().await?, account.user.id, old, &new).await? {
            checked_hash = Some(new);
        }
    }

    let mut db = app.db().await?;
    let tx = db.transaction().await?;
    // Read again: the account may have been disabled or deleted, or its password changed, since the check.
    let account = match accounts::store::find_for_token(&tx, account.user.id).await? {
        // A reset ends all sessions; a check of the old password just before it must not open a new one.
        Some(account) if !account.deleted && account.password_hash == checked_hash => account,
        _ => return Err(invalid_credentials().into()),
    };
    if account.user.disabled {
        count("disabled");
        let detail = "this account is disabled";
        return Err(Problem::new(StatusCode::FORBIDDEN, "account-disabled", detail).into());
    }
    let (session, refresh) = (SessionId::new(), RefreshToken::generate());
    let tx = second_factor::admit(app, tx, client, account.user.id, session, otp).await?;
    sessions::insert(&tx, session, account.user.id, &refresh.hash(), client, session_end(app)).await?;
    tx.commit().await?;
    count("ok");
    issue(app, &account, session, None, refresh)
}

/// Finds the account and checks its password.
async fn check_login(app: &App, login: &str, password: String) -> Result<(Option<Account>, Check)> {
    let account = {
        let db = app.db().await?;
        // Postgres text cannot contain NUL, so no account has such a name.
        if login.contains('\0') { None } else { accounts::store::find_by_login(&db, login).await? }
    };
    let stored = account.as_ref().and_then(|a| a.password_hash.clone());
    let check = app.passwords.check(password, stored).await?;
    Ok((account, check))
}

async fn with_refresh_token(app: &App, client: &Client, old: &RefreshToken) -> Result<TokenResponse> {
    let refused = || {
        count("refused");
        let detail = "the refresh token is invalid or expired; sign in again";
        Problem::new(StatusCode::UNAUTHORIZED, "invalid-grant", detail)
    };
    region_sessions::require_known(app, old).await?;
    let new = old.successor(&app.sealing);
    let mut db = app.db().await?;
    let tx = db.transaction().await?;
    let refreshed = match sessions::rotate(&tx, old, &new, client, session_end(app)).await? {
        Some(refreshed) => Some(refreshed),
        None => sessions::find_just_refreshed(&tx, &new).await?,
    };
    let Some((session, user)) = refreshed else {
        let reused = sessions::find_by_spent_token(&tx, old).await?;
        drop(tx);
        drop(db);
        if let Some((session, user)) = reused {
            count("reused");
            tracing::warn!(%session, %user, "a refresh token was reused; ending its session");
            sessions::end_and_publish(app, user, session, "session.reuse", None, client).await?;
        }
        return Err(refused().into());
    };
    let account = match accounts::store::find_for_token(&tx, user).await? {
        Some(account) if !account.user.disabled && !account.deleted => account,
        _ => return Err(refused().into()),
    };
    let only_order = sessions::only_order(&tx, session).await?;
    tx.commit().await?;
    count("refreshed");
    issue(app, &account, session, only_order, new)
}

#[cfg(test)]
mod tests {
    use super::*;
    use axum::body::Body;
    use proptest::prelude::*;

    fn parse(content_type: &str, body: Vec<u8>) -> std::result::Result<TokenRequest, Problem> {
        let runtime = tokio::runtime::Builder::new_current_thread().build().unwrap();
        let request =
            Request::builder().header(header::CONTENT_TYPE, content_type).body(Body::from(body)).unwrap();
        runtime.block_on(FormOrJson::from_request(request, &())).map(|FormOrJson(request)| request)
    }

    proptest! {
        /// Every body results in a request or a 4xx, as a form and as JSON.
        #[test]
        fn any_body_is_a_request_or_a_client_error(
            body in prop_oneof![
                prop::collection::vec(any::<u8>(), 0..200),
                "(grant_type|username|password|scope|x)=[a-z%&=+0-9]{0,30}".prop_map(String::into_bytes),
                r#"\{"grant_type":("password"|null|5|\[\]|\{\})(,"username":".{0,9}")?\}"#.prop_map(String::into_bytes),
            ],
            form in any::<bool>(),
        ) {
            let kind = if form { "application/x-www-form-urlencoded" } else { "application/json" };
            if let Err(problem) = parse(kind, body) {
                prop_assert!(problem.status.is_client_error(), "{problem:?}");
            }
        }

        #[test]
        fn credentials_are_read_exactly_as_sent(username in any::<String>(), password in any::<String>()) {
            let json = serde_json::json!({"grant_type": "password", "username": username, "password": password});
            let form = form_urlencoded::Serializer::new(String::new())
                .append_pair("grant_type", "password")
                .append_pair("username", &username)
                .append_pair("password", &password)
                .finish();
            for (kind, body) in
                [("application/json", json.to_string()), ("application/x-www-form-urlencoded; charset=utf-8", form)]
            {
                let read = parse(kind, body.into_bytes()).unwrap();
                prop_assert_eq!(read.username.as_deref(), Some(username.as_str()));
                prop_assert_eq!(read.password.as_deref(), Some(password.as_str()));
            }
        }
    }
}
