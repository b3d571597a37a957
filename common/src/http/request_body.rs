//! The body of a request to a service, which is read to its end even if the handler does not need it.
//!
//! A handler can reject a request by its head. hyper would then close the HTTP/1 connection without announcing it. The gateway
//! would lose the response, or the next request on that connection, and count that as a failure of the service.

use std::pin::Pin;
use std::task::{Context, Poll};
use std::time::Duration;

use axum::body::Body;
use bytes::Bytes;
use http_body_util::BodyExt;
use hyper::body::{Body as _, Frame, Incoming, SizeHint};

/// Longer than a gateway keeps an idle connection, so that the gateway closes it first.
const MAX_DISCARD_TIME: Duration = Duration::from_secs(60);

pub fn read_to_end(body: Incoming) -> Body {
    Body::new(DiscardOnDrop(Some(body).filter(|body| !body.is_end_stream())))
}

/// `None` if nothing remains to be read.
struct DiscardOnDrop(Option<Incoming>);

impl hyper::body::Body for DiscardOnDrop {
    type Data = Bytes;
    type Error = hyper::Error;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
    ) -> Poll<Option<hyper::Result<Frame<Bytes>>>> {
        self.0.as_mut().map_or(Poll::Ready(None), |body| Pin::new(body).poll_frame(cx))
    }

    fn is_end_stream(&self) -> bool {
        self.0.as_ref().is_none_or(Incoming::is_end_stream)
    }

    fn size_hint(&self) -> SizeHint {
        self.0.as_ref().map_or_else(|| SizeHint::with_exact(0), Incoming::size_hint)
    }
}

impl Drop for DiscardOnDrop {
    fn drop(&mut self) {
        let Some(mut body) = self.0.take().filter(|body| !body.is_end_stream()) else { return };
        let Ok(runtime) = tokio::runtime::Handle::try_current() else { return };
        runtime.spawn(async move {
            let discard = async { while let Some(Ok(_)) = body.frame().await {} };
            let _ = tokio::time::timeout(MAX_DISCARD_TIME, discard).await;
        });
    }
}

#[cfg(test)]
mod tests {
    use tokio::io::{AsyncReadExt, AsyncWriteExt};
    use tokio::net::{TcpListener, TcpStream};
    use tokio_util::sync::CancellationToken;

    use super::*;

    #[tokio::test]
    async fn a_connection_serves_the_next_request_after_an_unread_body() {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let mut client = TcpStream::connect(listener.local_addr().unwrap()).await.unwrap();
        let routes = axum::Router::new().fallback(async || http::StatusCode::FORBIDDEN);
        tokio::spawn(crate::http::serve(listener, routes, CancellationToken::new(), Duration::ZERO));
        client.write_all(b"POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 3\r\n\r\n").await.unwrap();
        // The body is sent only after the response has begun.
        assert_eq!(client.read_u8().await.unwrap(), b'H');
        client.write_all(b"abcGET / HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n").await.unwrap();
        let mut responses = String::new();
        client.read_to_string(&mut responses).await.unwrap();
        assert_eq!(responses.matches("403 Forbidden").count(), 2, "{responses}");
    }
}
