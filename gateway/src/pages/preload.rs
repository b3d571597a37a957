//! Requests the API answers that are inserted into a page.

use std::sync::Arc;
use std::time::Duration;

use axum::body::Body;
use axum::extract::{Request, State};
use bytes::Bytes;
use common::http::{Deadline, Json, Query, REGION, RequestContext, RequestId};
use common::telemetry::Trace;
use common::{CompanyId, RegionName};
use futures::future::join_all;
use http::{HeaderMap, HeaderValue, Method, StatusCode, header};
use http_body_util::{BodyExt, Limited};
use serde::de::DeserializeOwned;
use tokio::time::{Instant, timeout_at};

use super::addresses::Address;
use super::template::script_json;
use crate::app::App;
use crate::identity::Caller;
use crate::proxy::{RequestInfo, forward};
use crate::regions::{self, ListParameters};
use crate::routes;

/// An answer that takes longer is left out, since the visitor sees nothing meanwhile.
pub const TIMEOUT: Duration = Duration::from_secs(1);
const MAX_BYTES: usize = 2 * 1024 * 1024;

/// The patterns of the API's paths.
pub type Patterns = Arc<matchit::Router<&'static str>>;

/// Calls the API for the request for which a page is rendered.
#[derive(Clone)]
pub struct Api {
    pub app: App,
    pub patterns: Patterns,
    pub caller: Caller,
    pub request_id: RequestId,
    pub trace: Trace,
    pub region: RegionName,
    pub timeout: Duration,
}

/// The successful answers, by path and query, in the order of `routes.json`.
#[derive(Default)]
pub struct Answers {
    answers: Vec<(String, Option<String>)>,
    /// How many of the first answers the page's script gets.
    preloaded: usize,
    is_missing_resource: bool,
}

enum Answer {
    Json(String),
    NotFound,
    /// No answer in time, or an error.
    Missing,
}

pub fn patterns() -> anyhow::Result<Patterns> {
    let mut patterns = matchit::Router::new();
    for pattern in routes::proxied() {
        patterns.insert(pattern, pattern)?;
    }
    Ok(patterns.into())
}

impl Api {
    /// `id` is the one in the page's address, `company` that of the host.
    pub async fn answers(&self, address: &Address, id: &str, company: Option<CompanyId>) -> Answers {
        // Ids have only these characters, so no call is needed for others.
        if !id.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_') {
            return Answers { is_missing_resource: address.calls_api(), ..Answers::default() };
        }
        let filter = company.map(|id| format!("&company_id={id}")).unwrap_or_default();
        let path = |template: &String| template.replace("{id}", id).replace("{&company_id}", &filter);
        let paths = address.preload.iter().chain(&address.facts).map(path).collect();
        let mut answers = Answers { preloaded: address.preload.len(), ..Answers::default() };
        self.add(&mut answers, paths).await;
        answers
    }

    pub async fn add(&self, to: &mut Answers, paths: Vec<String>) {
        let answers = join_all(paths.iter().map(|path| self.answer(path))).await;
        to.is_missing_resource |= to.answers.is_empty() && matches!(answers.first(), Some(Answer::NotFound));
        let json = |answer| match answer {
            Answer::Json(json) => Some(json),
            Answer::NotFound | Answer::Missing => None,
        };
        to.answers.extend(paths.into_iter().zip(answers.into_iter().map(json)));
    }

    pub async fn get<T: DeserializeOwned>(&self, path: &str) -> Option<T> {
        let mut answers = Answers::default();
        self.add(&mut answers, vec![path.to_owned()]).await;
        answers.get(0)
    }

    async fn answer(&self, path: &str) -> Answer {
        match self.request(path, MAX_BYTES).await {
            Ok((StatusCode::OK, body)) => {
                String::from_utf8(body.into()).map_or(Answer::Missing, Answer::Json)
            }
            Ok((StatusCode::NOT_FOUND, _)) => Answer::NotFound,
            Ok((status, _)) => {
                tracing::debug!(path, %status, "a page is sent without an answer of the API");
                Answer::Missing
            }
            Err(error) => {
                tracing::debug!(path, %error, "a page is sent without an answer of the API");
                Answer::Missing
            }
        }
    }

    /// The visitor, as if not signed in.
    pub fn stranger(&self) -> Caller {
        Caller { address: self.caller.address.clone(), user: None, is_staff: false, region: None }
    }

    /// Calls the API without the visitor's credentials: the page is cached for all visitors.
    pub async fn request(&self, path: &str, max_bytes: usize) -> anyhow::Result<(StatusCode, Bytes)> {
        let app = &self.app;
        if path == "/v1/regions" {
            // The gateway answers this call itself.
            let list = regions::list(State(app.clone()), HeaderMap::new(), Query(ListParameters::default()));
            let Json(list) = list.await.map_err(|problem| anyhow::anyhow!(problem.detail))?;
            return Ok((StatusCode::OK, serde_json::to_vec(&list)?.into()));
        }
        let deadline = Instant::now() + self.timeout;
        let matched = self.patterns.at(path.split('?').next().unwrap_or_default())?;
        let mut headers = HeaderMap::new();
        headers.insert(header::ACCEPT, HeaderValue::from_static("application/json"));
        headers.insert(REGION, HeaderValue::from_str(self.region.as_str())?);
        let context = RequestContext {
            id: self.request_id.clone(),
            trace: self.trace,
            deadline: Some(Deadline(deadline)),
            ..RequestContext::of(&Method::GET, &headers)
        };
        let caller = self.stranger();
        let info =
            RequestInfo { pattern: matched.value, id: routes::subject(&matched.params), caller, context };
        let mut request = Request::builder().uri(path).body(Body::empty())?;
        *request.headers_mut() = headers;
        let response = Box::pin(forward(app, info, request)).await.map_err(|p| anyhow::anyhow!(p.detail))?;
        let status = response.status();
        let body = timeout_at(deadline, Limited::new(response.into_body(), max_bytes).collect()).await?;
        Ok((status, body.map_err(|error| anyhow::anyhow!(error))?.to_bytes()))
    }
}

impl Answers {
    /// Whether the API says that the page's subject does not exist.
    pub fn is_missing_resource(&self) -> bool {
        self.is_missing_resource
    }

    /// The answer at this place of the page's `preload` and `facts`. `None` if it is missing or has another form.
    pub fn get<T: DeserializeOwned>(&self, index: usize) -> Option<T> {
        let (path, json) = self.answers.get(index)?;
        serde_json::from_str(json.as_deref()?)
            .inspect_err(
                |error| tracing::debug!(path, %error, "a page is sent without the facts of an answer"),
            )
            .ok()
    }

    /// The element from which `web/src/api/preloaded.ts` reads the answers. Empty without any.
    pub fn to_script(&self) -> String {
        let members: Vec<String> = self
            .answers
            .iter()
            .take(self.preloaded)
            .filter_map(|(path, json)| {
                Some(format!("{}:{}", serde_json::Value::from(path.as_str()), json.as_ref()?))
            })
            .collect();
        if members.is_empty() {
            return String::new();
        }
        let object = script_json(&members.join(","));
        format!("<script type=\"application/json\" id=\"preloaded\">{{{object}}}</script>")
    }

    #[cfg(test)]
    pub fn of(answers: &[(&str, serde_json::Value)]) -> Self {
        let answers = answers.iter().map(|(path, json)| ((*path).to_owned(), Some(json.to_string())));
        Self { preloaded: answers.len(), answers: answers.collect(), is_missing_resource: false }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn answers_cannot_end_their_element() {
        let answers = Answers::of(&[("/v1/movies/mov_1", json!({"title": "</script><script>"}))]);
        assert_eq!(
            answers.to_script(),
            "<script type=\"application/json\" id=\"preloaded\">\
             {\"/v1/movies/mov_1\":{\"title\":\"\\u003c/script>\\u003cscript>\"}}</script>"
        );
        assert_eq!(Answers::default().to_script(), "");
    }
}
