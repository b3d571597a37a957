//! The POST to the provider. Messages are few, so each has its own connection. It follows no redirects.

use std::path::Path;
use std::time::Duration;

use anyhow::Context;
use bytes::Bytes;
use common::https;
use http::{StatusCode, header};
use reqwest::Url;
use uuid::Uuid;

const MAX_ERROR_BYTES: usize = 16 * 1024;

pub struct Request {
    pub authorization: String,
    pub content_type: &'static str,
    pub idempotency_key: Option<Uuid>,
    pub body: String,
}

pub struct Client {
    client: reqwest::Client,
    url: Url,
}

impl Client {
    /// `ca_file`: certificate authorities to trust instead of the usual ones; may be empty.
    pub fn new(url: &str, ca_file: &str, timeout: Duration) -> anyhow::Result<Self> {
        let url: Url = url.parse().context("`sms.provider_url`")?;
        let builder = if url.scheme() == "https" && !ca_file.is_empty() {
            https::client_trusting(Path::new(ca_file)).with_context(|| format!("`sms.ca_file` {ca_file}"))?
        } else {
            https::client()
        };
        Ok(Self { client: builder.timeout(timeout).pool_max_idle_per_host(0).build()?, url })
    }

    /// Returns the status of the answer, and the body of an error if it can be read.
    pub async fn post(&self, request: Request) -> anyhow::Result<(StatusCode, Bytes)> {
        let mut builder = self
            .client
            .post(self.url.clone())
            .header(header::AUTHORIZATION, request.authorization)
            .header(header::CONTENT_TYPE, request.content_type);
        if let Some(key) = request.idempotency_key {
            builder = builder.header("idempotency-key", key.to_string());
        }
        let request = builder
            .body(request.body)
            .build()
            // The error is dropped: its text could contain the key.
            .map_err(|_| anyhow::anyhow!("`sms.api_key` cannot be sent in a header"))?;
        let response = self.client.execute(request).await.map_err(reqwest::Error::without_url);
        let response = response.context("no answer from the provider")?;
        match response.status() {
            status if status.is_success() => Ok((status, Bytes::new())),
            status => Ok((status, https::read_body(response, MAX_ERROR_BYTES).await.unwrap_or_default())),
        }
    }
}

#[cfg(test)]
mod tests {
    use std::sync::{Arc, Mutex};

    use rcgen::{BasicConstraints, CertificateParams, IsCa, Issuer, KeyPair, date_time_ymd};
    use tokio::io::{AsyncReadExt, AsyncWriteExt};
    use tokio::net::TcpListener;
    use tokio_rustls::TlsAcceptor;
    use tokio_rustls::rustls::pki_types::PrivateKeyDer;
    use tokio_rustls::rustls::{ServerConfig, crypto};

    use super::*;

    const TIMEOUT: Duration = Duration::from_secs(5);

    fn secret_request() -> Request {
        let (authorization, body) = ("Bearer the key".into(), "a secret".into());
        Request { authorization, content_type: "text/plain", idempotency_key: Some(Uuid::nil()), body }
    }

    struct Authority(Issuer<'static, KeyPair>, String);

    fn authority() -> Authority {
        let key = KeyPair::generate().unwrap();
        let mut params = CertificateParams::new(Vec::<String>::new()).unwrap();
        params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        let pem = params.self_signed(&key).unwrap().pem();
        Authority(Issuer::new(params, key), pem)
    }

    /// A provider on a loopback address, with a certificate for `name` that is valid until the given year.
    struct Provider {
        port: u16,
        /// The decrypted requests.
        requests: Arc<Mutex<Vec<String>>>,
    }

    impl Provider {
        async fn start(authority: &Authority, name: &str, until: i32) -> Self {
            let key = KeyPair::generate().unwrap();
            let mut params = CertificateParams::new(vec![name.to_owned()]).unwrap();
            params.not_after = date_time_ymd(until, 1, 1);
            let certificate = params.signed_by(&key, &authority.0).unwrap();
            let private = PrivateKeyDer::try_from(key.serialize_der()).unwrap();
            let provider = Arc::new(crypto::ring::default_provider());
            let config = ServerConfig::builder_with_provider(provider)
                .with_safe_default_protocol_versions()
                .unwrap()
                .with_no_client_auth()
                .with_single_cert(vec![certificate.der().clone()], private)
                .unwrap();
            let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
            let port = listener.local_addr().unwrap().port();
            let requests = Arc::new(Mutex::new(Vec::new()));
            let (acceptor, received) = (TlsAcceptor::from(Arc::new(config)), requests.clone());
            tokio::spawn(async move {
                while let Ok((tcp, _)) = listener.accept().await {
                    let Ok(mut stream) = acceptor.accept(tcp).await else { continue };
                    let mut request = vec![0; 4_096];
                    let length = stream.read(&mut request).await.unwrap_or(0);
                    received.lock().unwrap().push(String::from_utf8_lossy(&request[..length]).into_owned());
                    let answer = b"HTTP/1.1 202 Accepted\r\ncontent-length: 0\r\n\r\n";
                    let _ = stream.write_all(answer).await;
                }
            });
            Self { port, requests }
        }

        async fn post(&self, host: &str, ca_file: &str) -> anyhow::Result<StatusCode> {
            let client = Client::new(&format!("https://{host}:{}/v1/messages", self.port), ca_file, TIMEOUT)?;
            Ok(client.post(secret_request()).await?.0)
        }

        fn request_count(&self) -> usize {
            self.requests.lock().unwrap().len()
        }
    }

    fn file(folder: &tempfile::TempDir, name: &str, pem: &str) -> String {
        let path = folder.path().join(name);
        std::fs::write(&path, pem).unwrap();
        path.display().to_string()
    }

    #[tokio::test]
    async fn only_a_provider_with_a_valid_certificate_receives_the_request() {
        let folder = tempfile::tempdir().unwrap();
        let (own, foreign) = (authority(), authority());
        let trusted = file(&folder, "ca.pem", &own.1);

        let good = Provider::start(&own, "localhost", 4_000).await;
        assert_eq!(good.post("localhost", &trusted).await.unwrap(), StatusCode::ACCEPTED);
        let request = good.requests.lock().unwrap()[0].clone();
        for part in ["POST /v1/messages HTTP/1.1", "Bearer the key", &Uuid::nil().to_string(), "a secret"] {
            assert!(request.contains(part), "{part} in {request}");
        }

        // Each provider with the defect of its certificate.
        let other_name = Provider::start(&own, "elsewhere.example", 4_000).await;
        let expired = Provider::start(&own, "localhost", 2_000).await;
        let of_another = Provider::start(&foreign, "localhost", 4_000).await;
        for (what, provider, ca_file) in [
            ("another name", &other_name, trusted.as_str()),
            ("expired", &expired, &trusted),
            ("another authority", &of_another, &trusted),
            ("an authority that no browser trusts", &good, ""),
        ] {
            let before = provider.request_count();
            let error = provider.post("localhost", ca_file).await.expect_err(what);
            let text = format!("{error:#}");
            assert!(
                text.contains("the provider") && text.contains("invalid peer certificate"),
                "{what}: {text}"
            );
            assert!(!text.contains("the key"), "{text}");
            assert_eq!(provider.request_count(), before, "{what}: it received a request");
        }
        // The certificate must match the host name in the URL.
        assert!(good.post("127.0.0.1", &trusted).await.is_err());

        // A server without TLS receives nothing in plain text.
        let plain = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let port = plain.local_addr().unwrap().port();
        let received = tokio::spawn(async move {
            let (mut tcp, _) = plain.accept().await.unwrap();
            tcp.write_all(b"HTTP/1.1 202 Accepted\r\ncontent-length: 0\r\n\r\n").await.unwrap();
            let mut received = Vec::new();
            let _ = tcp.read_to_end(&mut received).await;
            String::from_utf8_lossy(&received).into_owned()
        });
        let client = Client::new(&format!("https://localhost:{port}/"), &trusted, TIMEOUT).unwrap();
        assert!(client.post(secret_request()).await.is_err());
        let received = received.await.unwrap();
        assert!(!received.contains("the key") && !received.contains("a secret"), "{received}");
    }

    #[test]
    fn a_ca_file_without_a_certificate_fails_the_start() {
        let folder = tempfile::tempdir().unwrap();
        let url = "https://sms.example/v1";
        for (name, pem) in
            [("empty", ""), ("text", "no certificate"), ("broken", "-----BEGIN CERTIFICATE-----\nAA")]
        {
            let file = file(&folder, name, pem);
            let error = Client::new(url, &file, TIMEOUT).err().map(|error| format!("{error:#}"));
            assert!(error.as_ref().is_some_and(|e| e.contains("sms.ca_file")), "{name}: {error:?}");
        }
        assert!(Client::new(url, &folder.path().join("missing").display().to_string(), TIMEOUT).is_err());
        assert!(Client::new(url, "", TIMEOUT).is_ok());
    }
}
