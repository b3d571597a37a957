//! Single HTTP requests to a service, for the command line.

use anyhow::Context;
use bytes::Bytes;
use http::{HeaderValue, Request, Response, header};
use http_body_util::{BodyExt, Full};
use hyper_util::rt::TokioIo;
use tokio::net::TcpStream;

use super::Tls;

impl Tls {
    /// Sends a request over a new connection to a server with a certificate for `name`. The caller limits the time.
    pub async fn send(&self, name: &str, request: Request<Vec<u8>>) -> anyhow::Result<Response<Bytes>> {
        let (mut head, body) = request.into_parts();
        let address = head.uri.authority().context("the URL has no host")?.to_string();
        head.headers.insert(header::HOST, HeaderValue::from_str(&address)?);
        head.uri = head.uri.path_and_query().context("the URL has no path")?.clone().into();
        let request = Request::from_parts(head, Full::new(Bytes::from(body)));

        let stream = self.connect_http(TcpStream::connect(address).await?, name).await?;
        let (mut sender, connection) =
            hyper::client::conn::http1::handshake::<_, Full<Bytes>>(TokioIo::new(stream)).await?;
        tokio::spawn(connection);
        let (head, body) = sender.send_request(request).await?.into_parts();
        Ok(Response::from_parts(head, body.collect().await?.to_bytes()))
    }
}
