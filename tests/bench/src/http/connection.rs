//! A minimal HTTP/1.1 client: one persistent connection with one request at a time. Generating load must not use more
//! of the machine than the service under test.

use std::net::SocketAddr;
use std::sync::Mutex;

use anyhow::{Context, bail};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

pub struct HttpConnection {
    stream: TcpStream,
    buffer: Vec<u8>,
}

/// A response. The body borrows the connection's buffer until the next request.
pub struct Answer<'a> {
    pub status: u16,
    pub head: &'a [u8],
    /// As received: compressed if the server compressed it.
    pub body: &'a [u8],
}

impl HttpConnection {
    pub async fn connect(address: SocketAddr) -> anyhow::Result<Self> {
        let stream = TcpStream::connect(address).await?;
        stream.set_nodelay(true)?;
        Ok(Self { stream, buffer: Vec::with_capacity(16 * 1024) })
    }

    /// Sends a complete request and reads the complete response.
    pub async fn send(&mut self, request: &[u8]) -> anyhow::Result<Answer<'_>> {
        self.buffer.clear();
        let head = self.head(request).await?;
        let status = status(&self.buffer)?;
        let body = if let Some(length) = header(&self.buffer[..head], "content-length") {
            let length: usize = length.parse().context("content-length")?;
            self.buffer.reserve(length);
            while self.buffer.len() < head + length {
                self.more().await?;
            }
            head..head + length
        } else if header(&self.buffer[..head], "transfer-encoding").is_some() {
            head..self.chunks(head).await?
        } else {
            head..head
        };
        Ok(Answer { status, head: &self.buffer[..head], body: &self.buffer[body] })
    }

    /// Sends the request and reads until the response's head is complete. Returns the position of the head's end.
    async fn head(&mut self, request: &[u8]) -> anyhow::Result<usize> {
        self.stream.write_all(request).await?;
        loop {
            if let Some(end) = find(&self.buffer, b"\r\n\r\n", 0) {
                return Ok(end + 4);
            }
            self.more().await?;
        }
    }

    /// Joins the chunks in place, and returns the position of the body's end.
    async fn chunks(&mut self, head: usize) -> anyhow::Result<usize> {
        let (mut end, mut at) = (head, head);
        loop {
            let line = loop {
                match find(&self.buffer, b"\r\n", at) {
                    Some(line) => break line,
                    None => self.more().await?,
                }
            };
            let size = chunk_size(&self.buffer[at..line])?;
            let data = line + 2;
            while self.buffer.len() < data + size + 2 {
                self.more().await?;
            }
            self.buffer.copy_within(data..data + size, end);
            end += size;
            at = data + size + 2;
            if size == 0 {
                return Ok(end);
            }
        }
    }

    async fn more(&mut self) -> anyhow::Result<()> {
        if self.stream.read_buf(&mut self.buffer).await? == 0 {
            bail!("the connection was closed before the response was complete");
        }
        Ok(())
    }

    /// Sends a request for an endless stream. Returns the connection and the part of the body that has been received.
    pub async fn stream(mut self, request: &[u8]) -> anyhow::Result<(TcpStream, Vec<u8>)> {
        let head = self.head(request).await?;
        let status = status(&self.buffer)?;
        anyhow::ensure!(status == 200, "the stream request failed with {status}");
        anyhow::ensure!(
            header(&self.buffer[..head], "transfer-encoding").is_some(),
            "an event stream must be chunked"
        );
        let rest = self.buffer.split_off(head);
        Ok((self.stream, rest))
    }
}

/// A pool of connections to one address. It opens a new one whenever all are busy.
pub struct ConnectionPool {
    pub address: SocketAddr,
    idle: Mutex<Vec<HttpConnection>>,
}

impl ConnectionPool {
    pub fn to(address: SocketAddr) -> Self {
        Self { address, idle: Mutex::default() }
    }

    /// Returns the status and body of the response.
    pub async fn send(&self, request: &[u8]) -> anyhow::Result<(u16, Vec<u8>)> {
        let idle = self.idle().pop();
        let mut wire = match idle {
            Some(wire) => wire,
            None => HttpConnection::connect(self.address).await?,
        };
        let answer = wire.send(request).await?;
        let answer = (answer.status, answer.body.to_vec());
        self.idle().push(wire);
        Ok(answer)
    }

    fn idle(&self) -> std::sync::MutexGuard<'_, Vec<HttpConnection>> {
        self.idle.lock().expect("no code panics while holding it")
    }
}

fn status(head: &[u8]) -> anyhow::Result<u16> {
    let status = head.get(9..12).and_then(|digits| std::str::from_utf8(digits).ok()?.parse().ok());
    status.context("not an HTTP response")
}

pub fn chunk_size(line: &[u8]) -> anyhow::Result<usize> {
    let digits = line.split(|byte| *byte == b';').next().unwrap_or(line);
    let text = std::str::from_utf8(digits).context("invalid chunk size")?;
    usize::from_str_radix(text.trim(), 16).context("invalid chunk size")
}

/// The value of a header. `name` must be in lower case.
pub fn header<'a>(head: &'a [u8], name: &str) -> Option<&'a str> {
    std::str::from_utf8(head).ok()?.split("\r\n").find_map(|line| {
        let (known, value) = line.split_once(':')?;
        known.eq_ignore_ascii_case(name).then(|| value.trim())
    })
}

pub fn find(bytes: &[u8], what: &[u8], from: usize) -> Option<usize> {
    let last = *what.last()?;
    let mut at = from + what.len() - 1;
    while at < bytes.len() {
        // Searching for the last byte first compiles to fast code.
        at += bytes[at..].iter().position(|byte| *byte == last)?;
        if bytes[..=at].ends_with(what) {
            return Some(at + 1 - what.len());
        }
        at += 1;
    }
    None
}

/// A request without a body.
pub fn get(address: SocketAddr, path: &str, headers: &str) -> Vec<u8> {
    format!("GET {path} HTTP/1.1\r\nhost: {address}\r\n{headers}\r\n").into_bytes()
}

/// A request with a JSON body and a new idempotency key.
pub fn post(address: SocketAddr, path: &str, token: &str, body: &str) -> Vec<u8> {
    let (key, length) = (rand::random::<u128>(), body.len());
    format!(
        "POST {path} HTTP/1.1\r\nhost: {address}\r\nauthorization: Bearer {token}\r\nidempotency-key: {key:032x}\r\n\
         content-type: application/json\r\ncontent-length: {length}\r\n\r\n{body}"
    )
    .into_bytes()
}

#[cfg(test)]
mod tests {
    use super::*;
    use tokio::net::TcpListener;

    #[test]
    fn strings_are_found_at_any_position() {
        assert_eq!(find(b"ab\r\n\r\ncd", b"\r\n\r\n", 0), Some(2));
        assert_eq!(find(b"\r\n\r\n", b"\r\n\r\n", 0), Some(0));
        assert_eq!(find(b"\r\n\r\n", b"\r\n", 1), Some(2));
        assert_eq!(find(b"\r\n\r", b"\r\n\r\n", 0), None);
        assert_eq!(header(b"HTTP/1.1 200 OK\r\nETag: x\r\n\r\n", "etag"), Some("x"));
    }

    #[tokio::test]
    async fn bodies_are_read_by_length_and_by_chunks_however_they_are_cut() {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap();
        tokio::spawn(async move {
            let (mut stream, _) = listener.accept().await.unwrap();
            let mut request = [0; 1024];
            for answer in [
                "HTTP/1.1 200 OK\r\ncontent-length: 5\r\n\r\nwhole",
                "HTTP/1.1 409 Conflict\r\nTransfer-Encoding: chunked\r\n\r\n3\r\npie\r\n4;x=y\r\nces!\r\n0\r\n\r\n",
                "HTTP/1.1 304 Not Modified\r\n\r\n",
            ] {
                let _ = stream.read(&mut request).await.unwrap();
                for byte in answer.bytes() {
                    stream.write_all(&[byte]).await.unwrap();
                    tokio::task::yield_now().await;
                }
            }
        });
        let mut wire = HttpConnection::connect(address).await.unwrap();
        for (status, body) in [(200, "whole"), (409, "pieces!"), (304, "")] {
            let answer = wire.send(&get(address, "/", "")).await.unwrap();
            assert_eq!((answer.status, answer.body), (status, body.as_bytes()));
        }
    }
}
