//! A client's connection that checks the framing of its requests, fails when the client stops reading, and closes
//! without a reset.

use std::future::Future;
use std::io;
use std::pin::{Pin, pin};
use std::sync::Arc;
use std::task::{Context, Poll, ready};
use std::time::Duration;

use axum::response::Response;
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::time::Sleep;

use super::framing::{DetectedError, FramingError, FramingParser, HeadLimits};
use super::malformed::{encode, is_bare_refusal};
use crate::config::ServerConfig;
use crate::proxy::{MAX_DISCARD_TIME, MAX_DISCARDED_BYTES};

/// After this many bytes a connection yields to the others of its worker. tokio's own limit counts reads and allows
/// megabytes, so a flood of tiny HTTP/2 frames would block the worker until load shedding rejects other clients.
const BYTES_PER_TURN: usize = 8 * 1024;

pub struct CheckedStream<T> {
    inner: T,
    parser: FramingParser,
    detected: Arc<DetectedError>,
    /// How long a write may make no progress.
    write_timeout: Duration,
    /// Set only while a write is pending.
    timer: Option<Pin<Box<Sleep>>>,
    /// Bytes read since the last read that was pending.
    read_in_turn: usize,
    /// Set after the sending side is closed: when to stop discarding, and after how many more bytes.
    closing: Option<(Pin<Box<Sleep>>, usize)>,
    /// Creates the response that replaces hyper's own refusal of too large a head.
    refuse: Box<dyn Fn() -> Response + Send>,
    /// The unsent bytes of that response. A flush sends them.
    refusal: Vec<u8>,
}

impl<T> CheckedStream<T> {
    pub fn new(
        inner: T,
        detected: Arc<DetectedError>,
        options: &ServerConfig,
        refuse: impl Fn() -> Response + Send + 'static,
    ) -> Self {
        Self {
            inner,
            parser: FramingParser::new(HeadLimits {
                bytes: options.max_head_bytes,
                headers: options.max_headers,
            }),
            detected,
            write_timeout: Duration::from_millis(options.write_stall_ms),
            timer: None,
            read_in_turn: 0,
            closing: None,
            refuse: Box::new(refuse),
            refusal: Vec::new(),
        }
    }

    fn replace_refusal(&mut self, written: &[u8]) -> bool {
        if self.detected.get() == Some(FramingError::HeadTooLarge) && is_bare_refusal(written) {
            self.refusal = encode((self.refuse)());
            return true;
        }
        false
    }

    /// Starts the timer when a write becomes pending, and turns the write into an error when the timer expires.
    fn with_timeout<O>(&mut self, cx: &mut Context<'_>, write: Poll<io::Result<O>>) -> Poll<io::Result<O>> {
        if write.is_ready() {
            self.timer = None;
            return write;
        }
        let write_timeout = self.write_timeout;
        let timer = self.timer.get_or_insert_with(|| Box::pin(tokio::time::sleep(write_timeout)));
        ready!(timer.as_mut().poll(cx));
        Poll::Ready(Err(io::Error::new(io::ErrorKind::TimedOut, "the client does not read its response")))
    }
}

impl<T: AsyncRead + Unpin> AsyncRead for CheckedStream<T> {
    fn poll_read(self: Pin<&mut Self>, cx: &mut Context<'_>, buf: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
        let this = self.get_mut();
        let read_in_turn = std::mem::take(&mut this.read_in_turn);
        if read_in_turn >= BYTES_PER_TURN {
            // Unlike `wake_by_ref`, this lets the runtime check timers and sockets first.
            ready!(pin!(tokio::task::yield_now()).poll(cx));
        }
        let before = buf.filled().len();
        ready!(Pin::new(&mut this.inner).poll_read(cx, buf))?;
        this.read_in_turn = read_in_turn + buf.filled().len() - before;
        this.parser.parse(&buf.filled()[before..], &this.detected);
        Poll::Ready(Ok(()))
    }
}

impl<T: AsyncRead + AsyncWrite + Unpin> AsyncWrite for CheckedStream<T> {
    fn poll_write(self: Pin<&mut Self>, cx: &mut Context<'_>, buf: &[u8]) -> Poll<io::Result<usize>> {
        let this = self.get_mut();
        if this.replace_refusal(buf) {
            return Poll::Ready(Ok(buf.len()));
        }
        let write = Pin::new(&mut this.inner).poll_write(cx, buf);
        this.with_timeout(cx, write)
    }

    fn poll_write_vectored(
        self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bufs: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        let this = self.get_mut();
        if let [buf] = bufs
            && this.replace_refusal(buf)
        {
            return Poll::Ready(Ok(buf.len()));
        }
        let write = Pin::new(&mut this.inner).poll_write_vectored(cx, bufs);
        this.with_timeout(cx, write)
    }

    fn is_write_vectored(&self) -> bool {
        self.inner.is_write_vectored()
    }

    fn poll_flush(self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        let this = self.get_mut();
        while !this.refusal.is_empty() {
            let write = Pin::new(&mut this.inner).poll_write(cx, &this.refusal);
            let sent = ready!(this.with_timeout(cx, write))?;
            if sent == 0 {
                return Poll::Ready(Err(io::ErrorKind::WriteZero.into()));
            }
            this.refusal.drain(..sent);
        }
        let flush = Pin::new(&mut this.inner).poll_flush(cx);
        this.with_timeout(cx, flush)
    }

    /// Closes the sending side, then discards the rest of a body that is still arriving (RFC 9112 §9.6). The kernel
    /// resets a connection that is closed with unread bytes, and the client's write would fail before it reads the response.
    fn poll_shutdown(self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        let this = self.get_mut();
        if this.closing.is_none() {
            ready!(Pin::new(&mut this.inner).poll_shutdown(cx))?;
        }
        let mut bytes = [0; BYTES_PER_TURN];
        while this.parser.is_in_body() {
            let limits = || (Box::pin(tokio::time::sleep(MAX_DISCARD_TIME)), MAX_DISCARDED_BYTES);
            let (timer, remaining) = this.closing.get_or_insert_with(limits);
            if *remaining == 0 || timer.as_mut().poll(cx).is_ready() {
                break;
            }
            let mut read = ReadBuf::new(&mut bytes);
            if ready!(Pin::new(&mut *this).poll_read(cx, &mut read)).is_err() || read.filled().is_empty() {
                break;
            }
            if let Some((_, remaining)) = &mut this.closing {
                *remaining = remaining.saturating_sub(read.filled().len());
            }
        }
        Poll::Ready(Ok(()))
    }
}
