//! Sends the requests of [`crate::api`] to `https` URLs. reqwest is built without TLS, which would add a second
//! certificate verifier to every service.

use std::path::Path;
use std::sync::Arc;

use anyhow::Context;
use axum::body::{Body, to_bytes};
use axum::http::{Request, Response};
use hyper_rustls::{HttpsConnector, HttpsConnectorBuilder};
use hyper_util::client::legacy::Client;
use hyper_util::client::legacy::connect::HttpConnector;
use hyper_util::rt::TokioExecutor;
use tokio_rustls::rustls::pki_types::CertificateDer;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::{ClientConfig, RootCertStore, crypto};

/// Sends a request over a new connection. Trusts the authorities in `ca_file`, or else the public ones. The caller
/// limits the time.
pub async fn send(request: reqwest::Request, ca_file: Option<&Path>) -> anyhow::Result<reqwest::Response> {
    let client: Client<_, reqwest::Body> = Client::builder(TokioExecutor::new()).build(connector(ca_file)?);
    let request = Request::<reqwest::Body>::try_from(request)?;
    let (head, body) = client.request(request).await?.into_parts();
    let body = to_bytes(Body::new(body), usize::MAX).await?;
    Ok(Response::from_parts(head, body).into())
}

fn connector(ca_file: Option<&Path>) -> anyhow::Result<HttpsConnector<HttpConnector>> {
    let provider = Arc::new(crypto::ring::default_provider());
    let builder = match ca_file {
        None => HttpsConnectorBuilder::new().with_provider_and_webpki_roots(provider)?,
        Some(file) => {
            let pem = std::fs::read(file).with_context(|| format!("cannot read {}", file.display()))?;
            let mut roots = RootCertStore::empty();
            roots.add_parsable_certificates(CertificateDer::pem_slice_iter(&pem).map_while(Result::ok));
            anyhow::ensure!(!roots.is_empty(), "{} contains no certificate", file.display());
            let config = ClientConfig::builder_with_provider(provider)
                .with_safe_default_protocol_versions()?
                .with_root_certificates(roots)
                .with_no_client_auth();
            HttpsConnectorBuilder::new().with_tls_config(config)
        }
    };
    Ok(builder.https_only().enable_http1().build())
}

#[cfg(test)]
mod tests {
    use common::tls::authority::{Authority, Holder};
    use hyper_util::rt::TokioIo;
    use hyper_util::server::conn::auto;
    use hyper_util::service::TowerToHyperService;
    use tokio_rustls::TlsAcceptor;
    use tokio_rustls::rustls::ServerConfig;
    use tokio_rustls::rustls::pki_types::PrivateKeyDer;

    use super::*;
    use crate::api::Api;

    /// Returns the URL of a server that responds with the request's body.
    async fn start_server(authority: &Authority) -> String {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap();
        // This kind of certificate names an IP address.
        let issued = authority.issue(&Holder::Database(address.ip())).unwrap();
        let certificate = CertificateDer::from_pem_slice(issued.certificate.as_bytes()).unwrap();
        let key = PrivateKeyDer::from_pem_slice(issued.key.as_bytes()).unwrap();
        let config = ServerConfig::builder_with_provider(Arc::new(crypto::ring::default_provider()))
            .with_safe_default_protocol_versions()
            .unwrap()
            .with_no_client_auth()
            .with_single_cert(vec![certificate], key)
            .unwrap();
        let acceptor = TlsAcceptor::from(Arc::new(config));
        let routes: axum::Router = axum::Router::new().fallback(|body: String| async move { body });
        tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                let Ok(stream) = acceptor.accept(stream).await else { continue };
                let (server, service) =
                    (auto::Builder::new(TokioExecutor::new()), TowerToHyperService::new(routes.clone()));
                let _ = server.serve_connection(TokioIo::new(stream), service).await;
            }
        });
        format!("https://{address}")
    }

    #[tokio::test]
    async fn a_server_is_called_only_if_its_authority_is_trusted() {
        let authority = Authority::new().unwrap();
        let url = start_server(&authority).await;
        let failure = Api::new(&url).unwrap().without_retries().get("/").await.unwrap_err().to_string();
        assert!(failure.contains("certificate"), "{failure}");

        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(file.path(), authority.pem()).unwrap();
        let request = reqwest::Client::new().post(url).body("films").build().unwrap();
        let response = send(request, Some(file.path())).await.unwrap();
        assert_eq!(response.text().await.unwrap(), "films");
    }
}
