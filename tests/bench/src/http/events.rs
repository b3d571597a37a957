//! Parses server-sent events from a chunked HTTP body, efficiently enough for ten thousand streams on two cores.

use tokio::io::AsyncReadExt;
use tokio::net::TcpStream;

use super::connection::{chunk_size, find};

/// The reader's position in the chunked body.
#[derive(Clone, Copy)]
enum At {
    Size,
    Data(usize),
    /// After a chunk's data, before the end of its line.
    End,
}

/// Splits a body into events.
pub struct Events {
    at: At,
    size: Vec<u8>,
    /// The beginning of an incomplete event.
    text: Vec<u8>,
}

impl Default for Events {
    fn default() -> Self {
        Self { at: At::Size, size: Vec::new(), text: Vec::new() }
    }
}

impl Events {
    /// Adds received bytes, and calls `received` with every event that is complete.
    pub fn feed(&mut self, mut bytes: &[u8], mut received: impl FnMut(&[u8])) -> anyhow::Result<()> {
        while let Some(first) = bytes.first() {
            match self.at {
                At::Size if *first == b'\n' => {
                    self.at = At::Data(chunk_size(&self.size)?);
                    self.size.clear();
                    bytes = &bytes[1..];
                }
                At::Size => {
                    self.size.push(*first);
                    bytes = &bytes[1..];
                }
                At::Data(0) => self.at = At::End,
                At::Data(left) => {
                    let (data, rest) = bytes.split_at(left.min(bytes.len()));
                    self.text.extend_from_slice(data);
                    (bytes, self.at) = (rest, At::Data(left - data.len()));
                }
                At::End => {
                    if *first == b'\n' {
                        self.at = At::Size;
                    }
                    bytes = &bytes[1..];
                }
            }
        }
        let mut done = 0;
        while let Some(end) = find(&self.text, b"\n\n", done) {
            received(&self.text[done..end]);
            done = end + 2;
        }
        self.text.drain(..done);
        if self.text.is_empty() && self.text.capacity() > 4096 {
            // The event was a whole seat map. Ten thousand streams cannot each keep a buffer of that size.
            self.text = Vec::new();
        }
        Ok(())
    }
}

/// Reads a stream until it ends, and calls `received` with every event.
pub async fn read_events(
    stream: TcpStream,
    first: Vec<u8>,
    mut received: impl FnMut(&[u8]),
) -> anyhow::Result<()> {
    let mut events = Events::default();
    events.feed(&first, &mut received)?;
    drop(first);
    loop {
        // Allocates the buffer only when there are data to read.
        stream.readable().await?;
        let mut buffer = [0; 4096];
        match stream.try_read(&mut buffer) {
            Ok(0) => return Ok(()),
            Ok(read) => events.feed(&buffer[..read], &mut received)?,
            Err(error) if error.kind() == std::io::ErrorKind::WouldBlock => {}
            Err(error) => return Err(error.into()),
        }
    }
}

/// Waits for the first complete event.
pub async fn first(mut stream: TcpStream, first: Vec<u8>) -> anyhow::Result<()> {
    let (mut events, mut received, mut buffer) = (Events::default(), 0, vec![0; 16 * 1024]);
    events.feed(&first, |_| received += 1)?;
    while received == 0 {
        let read = stream.read(&mut buffer).await?;
        anyhow::ensure!(read > 0, "the stream ended before its first event");
        events.feed(&buffer[..read], |_| received += 1)?;
    }
    Ok(())
}

/// The names of the seats in a `change` event. Other events result in no names.
pub fn changed_seats(event: &[u8]) -> impl Iterator<Item = &[u8]> {
    const SEAT: &[u8] = b"\"seat\":\"";
    let is_change = find(event, b"event: change", 0).is_some() || find(event, b"event:change", 0).is_some();
    let mut at = if is_change { 0 } else { event.len() };
    std::iter::from_fn(move || {
        let start = find(event, SEAT, at)? + SEAT.len();
        let length = event[start..].iter().position(|byte| *byte == b'"')?;
        at = start + length;
        Some(&event[start..at])
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn events_are_whole_however_chunks_and_reads_cut_them() {
        let body = b"5\r\nid: 1\r\n9;x=1\r\n\nevent: c\r\n2a\r\nhange\ndata: {\"seats\":[{\"seat\":\"A1\"}]}\n\n:\n\n\r\n";
        for piece in [1, 2, 7, body.len()] {
            let (mut events, mut received) = (Events::default(), Vec::new());
            for bytes in body.chunks(piece) {
                events
                    .feed(bytes, |event| received.push(String::from_utf8(event.to_vec()).unwrap()))
                    .unwrap();
            }
            assert_eq!(
                received,
                ["id: 1\nevent: change\ndata: {\"seats\":[{\"seat\":\"A1\"}]}", ":"],
                "{piece}"
            );
        }
    }

    #[test]
    fn only_changes_name_seats() {
        let names = |text: &str| {
            let seats = changed_seats(text.as_bytes()).map(|s| String::from_utf8(s.to_vec()).unwrap());
            seats.collect::<Vec<_>>().join(" ")
        };
        let data =
            r#"data: {"seq":2,"seats":[{"seat":"A1","status":"held"},{"seat":"B20","status":"free"}]}"#;
        assert_eq!(names(&format!("event: change\nid: 1.2\n{data}")), "A1 B20");
        assert_eq!(names(&format!("event: snapshot\n{data}")), "");
        assert_eq!(names(": alive"), "");
    }
}
