//! `/session`: signs browsers in without giving their scripts the refresh token, which stays in a cookie that only these
//! routes read. `web/README.md` specifies them.
//!
//! Invariant: the API itself ignores cookies, so other sites cannot act for a visitor. These routes accept only requests
//! that a page of this gateway sent.

mod cookies;
mod sign_out;

use axum::body::Body;
use axum::extract::{FromRequestParts, Request, State};
use axum::middleware;
use axum::response::{IntoResponse, Response};
use axum::routing::post;
use axum::{Extension, Router};
use common::Problem;
use common::http::{Json, RequestContext};
use data_encoding::BASE64URL_NOPAD;
use http::request::Parts;
use http::{HeaderMap, HeaderName, HeaderValue, Method, StatusCode, header};
use http_body_util::{BodyExt, Limited};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

pub use self::cookies::cookie;
use self::cookies::{Cookies, Site};
use crate::app::App;
use crate::identity::Caller;
use crate::proxy::{RequestInfo, forward};

/// After this time a page checks again whether `global` can renew its token.
const AWAY_RETRY_SECS: i64 = 60;
/// An access token of the cookie is returned only if it is valid for longer than this.
const MIN_SECS_LEFT: i64 = 60;
const MAX_ANSWER_BYTES: usize = 64 * 1024;

const SEC_FETCH_SITE: HeaderName = HeaderName::from_static("sec-fetch-site");

pub fn routes() -> Router<App> {
    let no_store = |mut response: Response| async move {
        response.headers_mut().insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
        response
    };
    Router::new()
        .route("/session", post(create).delete(sign_out::end))
        .route("/session/refresh", post(refresh))
        .layer(middleware::map_response(no_store))
}

/// Shows that a page of this gateway sent the request. Browsers set the header, and scripts cannot change it.
struct SameOrigin;

impl<S: Send + Sync> FromRequestParts<S> for SameOrigin {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Problem> {
        match parts.headers.get(&SEC_FETCH_SITE) {
            Some(site) if site == "same-origin" => Ok(Self),
            _ => {
                // Browsers send the header only to origins that they consider secure.
                let detail = match Site::of(&parts.headers) {
                    Site::Insecure => "signing in needs HTTPS; plain HTTP works only on localhost",
                    _ => "only the pages of this gateway may call this; programs use /v1/auth/token",
                };
                Err(Problem::new(StatusCode::FORBIDDEN, "cross-site-request", detail))
            }
        }
    }
}

/// Either a user name, a password and the code of a second factor if the account has one, or a guest, or the
/// token of a link in a guest's mail.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct SignIn {
    username: Option<String>,
    password: Option<String>,
    otp: Option<String>,
    guest: Option<Value>,
    mail_token: Option<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Refresh {
    /// The API has refused the access token of the cookie.
    #[serde(default)]
    renew: bool,
}

/// The tokens that `global` issues.
#[derive(Deserialize)]
struct Tokens {
    access_token: String,
    expires_in: u32,
    refresh_token: String,
}

/// What the page's script receives.
#[derive(Serialize)]
struct Opened<'a> {
    access_token: &'a str,
    expires_in: i64,
    guest: bool,
}

/// The claims that these routes need. The API verifies the token, so this does not.
#[derive(Deserialize)]
struct Claims {
    exp: i64,
    #[serde(default)]
    guest: bool,
}

impl Claims {
    fn of(token: &str) -> Option<Self> {
        let payload = BASE64URL_NOPAD.decode(token.split('.').nth(1)?.as_bytes()).ok()?;
        serde_json::from_slice(&payload).ok()
    }
}

async fn create(
    _: SameOrigin,
    State(app): State<App>,
    origin: Origin,
    Json(wanted): Json<SignIn>,
) -> Result<Response, Problem> {
    let (path, body) = match wanted {
        SignIn { guest: Some(guest), .. } => ("/v1/auth/guest", guest),
        SignIn { mail_token: Some(token), .. } => ("/v1/auth/guest/open", json!({ "token": token })),
        SignIn { username, password, otp, .. } => {
            let mut grant = json!({ "grant_type": "password", "username": username, "password": password });
            if let Some(otp) = otp {
                grant["otp"] = otp.into();
            }
            ("/v1/auth/token", grant)
        }
    };
    match origin.call(&app, path, &body, None).await? {
        Answer::Tokens(tokens) => Ok(origin.opened(&tokens)),
        Answer::Refused(response) => Ok(response),
    }
}

async fn refresh(
    _: SameOrigin,
    State(app): State<App>,
    origin: Origin,
    Json(wanted): Json<Refresh>,
) -> Result<Response, Problem> {
    // Each page starts without a token. Refreshing for each of them would be a write for every click.
    let access = origin.cookies.access.as_deref().filter(|_| !wanted.renew);
    let access = access.and_then(|token| Some((token, Claims::of(token)?)));
    let of_cookie = |token: &str, claims: &Claims, expires_in: i64| {
        Json(Opened { access_token: token, expires_in, guest: claims.guest }).into_response()
    };
    if let Some((token, claims)) = &access {
        let expires_in = claims.exp - common::clock::now().as_second();
        if expires_in > MIN_SECS_LEFT {
            return Ok(of_cookie(token, claims, expires_in));
        }
    }
    let Some(token) = &origin.cookies.refresh else { return Ok(origin.no_session()) };
    let failure = match origin.refresh(&app, token).await {
        Ok(Answer::Tokens(tokens)) => return Ok(origin.opened(&tokens)),
        Ok(Answer::Refused(response)) if response.status() == StatusCode::UNAUTHORIZED => {
            return Ok(origin.no_session());
        }
        Ok(Answer::Refused(response)) => response,
        Err(problem) => problem.into_response(),
    };
    match access {
        Some((token, claims))
            if failure.status().is_server_error() && app.authority.authenticate(token).is_ok() =>
        {
            Ok(of_cookie(token, &claims, AWAY_RETRY_SECS))
        }
        _ => Ok(failure),
    }
}

/// The visitor's request, as far as these routes need it.
struct Origin {
    caller: Caller,
    context: RequestContext,
    cookies: Cookies,
    /// Sessions show the device, and mails are written in the visitor's language.
    headers: HeaderMap,
}

impl<S: Send + Sync> FromRequestParts<S> for Origin {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Problem> {
        let Extension(caller) =
            Extension::from_request_parts(parts, state).await.map_err(Problem::internal)?;
        let Extension(id) = Extension::from_request_parts(parts, state).await.map_err(Problem::internal)?;
        let Extension(trace) =
            Extension::from_request_parts(parts, state).await.map_err(Problem::internal)?;
        let mut headers = HeaderMap::new();
        for name in [header::USER_AGENT, header::ACCEPT_LANGUAGE] {
            if let Some(value) = parts.headers.get(&name) {
                headers.insert(name, value.clone());
            }
        }
        let context = RequestContext { id, trace, ..RequestContext::of(&Method::POST, &parts.headers) };
        Ok(Self { caller, context, cookies: Cookies::of(&parts.headers), headers })
    }
}

enum Answer {
    Tokens(Tokens),
    /// Any response without tokens.
    Refused(Response),
}

impl Origin {
    fn opened(&self, tokens: &Tokens) -> Response {
        let guest = Claims::of(&tokens.access_token).is_some_and(|claims| claims.guest);
        let cookies = self.cookies.set(&tokens.refresh_token, &tokens.access_token);
        let expires_in = tokens.expires_in.into();
        (cookies, Json(Opened { access_token: &tokens.access_token, expires_in, guest })).into_response()
    }

    /// 401 that deletes the cookies.
    fn no_session(&self) -> Response {
        let detail = "there is no session, or it has ended; sign in again";
        let problem = Problem::new(StatusCode::UNAUTHORIZED, "no-session", detail);
        // Rendered here, because the edge keeps only one `Set-Cookie` of a problem that it renders.
        (self.cookies.delete(), problem.render(Some(&self.context.id.0))).into_response()
    }

    async fn refresh(&self, app: &App, token: &str) -> Result<Answer, Problem> {
        let body = json!({ "grant_type": "refresh_token", "refresh_token": token });
        self.call(app, "/v1/auth/token", &body, None).await
    }

    async fn call(
        &self,
        app: &App,
        path: &'static str,
        body: &Value,
        token: Option<&str>,
    ) -> Result<Answer, Problem> {
        let mut request = Request::new(Body::from(body.to_string()));
        *request.method_mut() = Method::POST;
        *request.uri_mut() = http::Uri::from_static(path);
        *request.headers_mut() = self.headers.clone();
        let headers = request.headers_mut();
        headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("application/json"));
        if let Some(token) = token {
            let value = HeaderValue::try_from(format!("Bearer {token}"));
            headers.insert(header::AUTHORIZATION, value.map_err(Problem::internal)?);
        }
        let pattern = crate::routes::pattern_of(path).unwrap_or(path);
        let info =
            RequestInfo { pattern, id: None, caller: self.caller.clone(), context: self.context.clone() };
        let response = Box::pin(forward(app, info, request)).await?;
        if response.status() != StatusCode::OK {
            return Ok(Answer::Refused(response));
        }
        let body = Limited::new(response.into_body(), MAX_ANSWER_BYTES).collect().await;
        let body = body.map_err(Problem::internal)?.to_bytes();
        serde_json::from_slice(&body).map(Answer::Tokens).map_err(Problem::internal)
    }
}
