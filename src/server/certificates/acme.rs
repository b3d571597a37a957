//! Orders one certificate (RFC 8555), and proves the host name on the public port (TLS-ALPN-01, RFC 8737).

use std::time::Duration;

use anyhow::Context;
use axum::body::{Body, Bytes};
use axum::http::Request;
use futures::future::BoxFuture;
use instant_acme::{
    Account, AuthorizationStatus, BodyWrapper, BytesResponse, ChallengeType, Error, HttpClient, Identifier,
    NewAccount, NewOrder, Order, OrderStatus, RetryPolicy,
};
use rustls::pki_types::PrivateKeyDer;
use rustls::sign::CertifiedKey;

use super::resolver::ByHost;
use super::store::Store;
use crate::server::settings::Acme;

const ACCOUNT: &str = "account.json";
const CALL_TIMEOUT: Duration = Duration::from_secs(30);
const PATIENCE: RetryPolicy = RetryPolicy::new().timeout(Duration::from_secs(120));
const MAX_BODY_BYTES: usize = 1024 * 1024;

pub struct Client {
    settings: Acme,
    http: Http,
}

impl Client {
    pub fn new(settings: &Acme) -> anyhow::Result<Self> {
        let builder = match settings.ca_file.as_os_str().is_empty() {
            true => common::https::client(),
            false => {
                common::https::client_trusting_bundle(&settings.ca_file).context("check `acme.ca_file`")?
            }
        };
        Ok(Self { settings: settings.clone(), http: Http(builder.timeout(CALL_TIMEOUT).build()?) })
    }

    /// Returns the chain and its key as PEM. An error names its remedy.
    pub async fn order(&self, host: &str, store: &Store, challenges: &ByHost) -> anyhow::Result<String> {
        let ordered = async {
            let names = [Identifier::Dns(host.to_owned())];
            let mut order = match self.account(store).await?.new_order(&NewOrder::new(&names)).await {
                Err(error) if kind(&error) == "accountDoesNotExist" => {
                    store.delete(ACCOUNT);
                    self.account(store).await?.new_order(&NewOrder::new(&names)).await?
                }
                order => order?,
            };
            validate(&mut order, host, challenges).await?;
            let key = order.finalize().await?;
            anyhow::Ok(format!("{}\n{key}", order.poll_certificate(&PATIENCE).await?))
        };
        let ordered = ordered.await;
        challenges.set(host, None);
        ordered.map_err(|error| match error.downcast_ref() {
            Some(cause) => anyhow::anyhow!("{error:#}. {}", remedy(cause)),
            None => error,
        })
    }

    async fn account(&self, store: &Store) -> anyhow::Result<Account> {
        let builder = Account::builder_with_http(Box::new(self.http.clone()));
        if let Some(credentials) = store.read(ACCOUNT).and_then(|text| serde_json::from_str(&text).ok()) {
            return Ok(builder.from_credentials(credentials).await?);
        }
        let address = format!("mailto:{}", self.settings.email);
        let contact = (!self.settings.email.is_empty()).then_some(address.as_str());
        let new = NewAccount {
            contact: contact.as_slice(),
            terms_of_service_agreed: true,
            only_return_existing: false,
        };
        let (account, credentials) = builder.create(&new, self.settings.directory.clone(), None).await?;
        store.write(ACCOUNT, &serde_json::to_string(&credentials)?)?;
        Ok(account)
    }
}

async fn validate(order: &mut Order, host: &str, challenges: &ByHost) -> anyhow::Result<()> {
    let mut authorizations = order.authorizations();
    while let Some(mut authorization) = authorizations.next().await.transpose()? {
        if authorization.status == AuthorizationStatus::Pending {
            let mut challenge =
                authorization.challenge(ChallengeType::TlsAlpn01).ok_or(Error::Unsupported("TLS-ALPN-01"))?;
            challenges.set(host, Some(proof(host, challenge.key_authorization().digest().as_ref())?));
            challenge.set_ready().await?;
        }
    }
    if order.poll_ready(&PATIENCE).await? == OrderStatus::Ready {
        return Ok(());
    }
    // The reason stands in the challenge.
    let mut authorizations = order.authorizations();
    let mut authorization = authorizations.next().await.context("the authority has rejected the order")??;
    let problem =
        authorization.refresh().await?.challenges.iter().find_map(|challenge| challenge.error.clone());
    Err(problem.map_or(Error::Str("the reason for the rejection"), Error::Api).into())
}

fn proof(host: &str, digest: &[u8]) -> anyhow::Result<CertifiedKey> {
    let (key, mut params) = (rcgen::KeyPair::generate()?, rcgen::CertificateParams::new([host.to_owned()])?);
    params.custom_extensions.push(rcgen::CustomExtension::new_acme_identifier(digest));
    let signer =
        rustls::crypto::ring::sign::any_supported_type(&PrivateKeyDer::Pkcs8(key.serialize_der().into()))?;
    Ok(CertifiedKey::new(vec![params.self_signed(&key)?.der().clone()], signer))
}

/// The last part of the problem's type, if the authority has sent one.
fn kind(error: &Error) -> &str {
    let Error::Api(problem) = error else { return "" };
    problem.r#type.as_deref().and_then(|name| name.rsplit(':').next()).unwrap_or_default()
}

fn remedy(error: &Error) -> &'static str {
    match kind(error) {
        "dns" | "connection" | "tls" | "unauthorized" | "incorrectResponse" => {
            "Let the name's A and AAAA records lead to this machine, and open its port 443, with no proxy in between"
        }
        "caa" => "Allow this authority in the domain's CAA record",
        "rateLimited" => "Wait until the authority's limit has passed",
        "rejectedIdentifier" => "Use a public host name, or your own certificate in `tls`",
        "invalidContact" | "unsupportedContact" => "Correct `acme.email`",
        _ => "Check that this machine can reach `acme.directory`, and that its clock is right",
    }
}

#[derive(Clone)]
struct Http(reqwest::Client);

impl Http {
    async fn send(self, request: Request<BodyWrapper<Bytes>>) -> anyhow::Result<BytesResponse> {
        let (head, body) = request.into_parts();
        let body = axum::body::to_bytes(Body::new(body), MAX_BODY_BYTES).await?;
        let response = self.0.execute(Request::from_parts(head, body).try_into()?).await?;
        let (mut parts, ()) = axum::http::Response::new(()).into_parts();
        (parts.status, parts.headers) = (response.status(), response.headers().clone());
        Ok(BytesResponse { parts, body: Box::new(common::https::read_body(response, MAX_BODY_BYTES).await?) })
    }
}

impl HttpClient for Http {
    fn request(
        &self,
        request: Request<BodyWrapper<Bytes>>,
    ) -> BoxFuture<'static, Result<BytesResponse, Error>> {
        let http = self.clone();
        Box::pin(async move { http.send(request).await.map_err(|error| Error::Other(error.into())) })
    }
}
