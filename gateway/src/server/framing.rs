//! Detects request framing that hyper accepts and the gateway rejects. If two parsers disagree about where a message
//! ends, an attacker can hide one request inside another (request smuggling, RFC 9112 §11.2).
//!
//! Invariant: this parser only observes the bytes. hyper alone determines where requests begin and end, and requests
//! to the services are framed anew. A mistake here can reject a valid request, but never let an additional one
//! through.

use std::mem::MaybeUninit;
use std::sync::atomic::{AtomicU8, Ordering};

/// An error in a request's head; the response is a 400 or, for [`FramingError::HeadTooLarge`], a 431.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum FramingError {
    /// `Transfer-Encoding` and `Content-Length` in one request.
    LengthAndEncoding = 1,
    /// More than one `Content-Length`, whether the values are equal or not.
    RepeatedLength,
    /// A transfer coding other than `chunked` alone, or more than one `Transfer-Encoding`.
    UnsupportedEncoding,
    /// A line that ends with LF without CR.
    BareLf,
    HeadTooLarge,
}

impl FramingError {
    /// The label in metrics and logs.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::LengthAndEncoding => "both-lengths",
            Self::RepeatedLength => "repeated-length",
            Self::UnsupportedEncoding => "odd-transfer-encoding",
            Self::BareLf => "bare-lf",
            Self::HeadTooLarge => "head-too-large",
        }
    }

    fn from_number(number: u8) -> Option<Self> {
        [
            Self::LengthAndEncoding,
            Self::RepeatedLength,
            Self::UnsupportedEncoding,
            Self::BareLf,
            Self::HeadTooLarge,
        ]
        .into_iter()
        .find(|error| *error as u8 == number)
    }
}

/// The first framing error on a connection. The parser sets it, and the request handler reads it.
#[derive(Debug, Default)]
pub struct DetectedError(AtomicU8);

impl DetectedError {
    pub fn get(&self) -> Option<FramingError> {
        FramingError::from_number(self.0.load(Ordering::Acquire))
    }

    fn set(&self, error: FramingError) {
        self.0.store(error as u8, Ordering::Release);
    }
}

/// The most headers that this parser reads. If the settings allow more, hyper alone handles such a head.
const MAX_HEADERS: usize = 256;

#[derive(Debug)]
enum State {
    /// In a head, with the bytes received so far.
    Head(Vec<u8>),
    /// In a body, with the number of remaining bytes.
    Body(u64),
    Chunked(ChunkState),
    /// The connection is not HTTP/1, or cannot be parsed here. hyper alone handles the rest.
    Stopped,
}

#[derive(Debug)]
enum ChunkState {
    /// In the line with a chunk's size: the size so far, and whether its digits have ended.
    Size(u64, bool),
    /// In a chunk's data and the line end after it, with the number of remaining bytes.
    Data(u64),
    /// In the lines after the last chunk; whether the current line is empty so far.
    Trailers(bool),
}

#[derive(Clone, Copy, Debug)]
pub struct HeadLimits {
    /// hyper only limits its buffer, and a head that arrives in one piece may be longer.
    pub bytes: usize,
    pub headers: usize,
}

/// Parses the request framing of one connection.
#[derive(Debug)]
pub struct FramingParser {
    state: State,
    limits: HeadLimits,
}

impl FramingParser {
    pub fn new(limits: HeadLimits) -> Self {
        Self { state: State::Head(Vec::new()), limits }
    }

    /// Whether the last request's body is incomplete.
    pub fn is_in_body(&self) -> bool {
        matches!(self.state, State::Body(_) | State::Chunked(_))
    }

    pub fn parse(&mut self, mut bytes: &[u8], detected: &DetectedError) {
        while !bytes.is_empty() {
            bytes = match &mut self.state {
                State::Stopped => return,
                State::Head(received) => {
                    let mut received = std::mem::take(received);
                    let (next, rest) = parse_head(&mut received, bytes, self.limits, detected);
                    self.state = next;
                    rest
                }
                State::Body(remaining) => {
                    let length = usize::try_from(*remaining).unwrap_or(usize::MAX).min(bytes.len());
                    *remaining -= length as u64;
                    if *remaining == 0 {
                        self.state = State::Head(Vec::new());
                    }
                    &bytes[length..]
                }
                State::Chunked(chunk) => match chunk.parse(bytes) {
                    ChunkProgress::Continues(rest) => rest,
                    ChunkProgress::Complete(rest) => {
                        self.state = State::Head(Vec::new());
                        rest
                    }
                    ChunkProgress::Invalid => {
                        self.state = State::Stopped;
                        return;
                    }
                },
            };
        }
    }
}

fn parse_head<'a>(
    received: &mut Vec<u8>,
    bytes: &'a [u8],
    limits: HeadLimits,
    detected: &DetectedError,
) -> (State, &'a [u8]) {
    let received_before = received.len();
    // Usually a head arrives in one piece and need not be copied.
    let whole: &[u8] = if received_before == 0 {
        bytes
    } else {
        received.extend_from_slice(bytes);
        received
    };
    // Left uninitialised, because requests usually have only a few headers.
    let mut headers = [const { MaybeUninit::uninit() }; MAX_HEADERS];
    let mut request = httparse::Request::new(&mut []);
    match request.parse_with_uninit_headers(whole, &mut headers[..limits.headers.min(MAX_HEADERS)]) {
        Ok(httparse::Status::Complete(end)) => {
            let next = check_head(&whole[..end], request.headers, limits.bytes, detected);
            (next, &bytes[end - received_before..])
        }
        Ok(httparse::Status::Partial) if whole.len() >= limits.bytes => {
            detected.set(FramingError::HeadTooLarge);
            (State::Stopped, &[])
        }
        Ok(httparse::Status::Partial) => {
            let received = if received_before == 0 { bytes.to_vec() } else { std::mem::take(received) };
            (State::Head(received), &[])
        }
        Err(httparse::Error::TooManyHeaders) if limits.headers <= MAX_HEADERS => {
            detected.set(FramingError::HeadTooLarge);
            (State::Stopped, &[])
        }
        _ => (State::Stopped, &[]),
    }
}

fn check_head(
    head: &[u8],
    headers: &[httparse::Header<'_>],
    max_head_bytes: usize,
    detected: &DetectedError,
) -> State {
    let (mut lengths, mut encodings) = (0, 0);
    let (mut length, mut is_chunked) = (None, false);
    for header in headers {
        if header.name.eq_ignore_ascii_case("content-length") {
            lengths += 1;
            length = std::str::from_utf8(header.value).ok().and_then(|text| text.trim().parse::<u64>().ok());
        } else if header.name.eq_ignore_ascii_case("transfer-encoding") {
            encodings += 1;
            is_chunked = header.value.eq_ignore_ascii_case(b"chunked");
        }
    }
    let has_bare_lf =
        || head.iter().enumerate().any(|(i, b)| *b == b'\n' && (i == 0 || head[i - 1] != b'\r'));
    let error = match (lengths, encodings) {
        (1.., 1..) => Some(FramingError::LengthAndEncoding),
        (2.., _) => Some(FramingError::RepeatedLength),
        (_, 2..) => Some(FramingError::UnsupportedEncoding),
        (_, 1) if !is_chunked => Some(FramingError::UnsupportedEncoding),
        _ if head.len() > max_head_bytes => Some(FramingError::HeadTooLarge),
        _ => has_bare_lf().then_some(FramingError::BareLf),
    };
    if let Some(error) = error {
        // The server closes the connection after this request, so nothing more has to be parsed.
        detected.set(error);
        return State::Stopped;
    }
    match (length, encodings) {
        (_, 1) => State::Chunked(ChunkState::Size(0, false)),
        (Some(length @ 1..), _) => State::Body(length),
        // hyper rejects an invalid length.
        (None, _) if lengths > 0 => State::Stopped,
        _ => State::Head(Vec::new()),
    }
}

/// The result of parsing a part of a chunked body, with the bytes that remain.
enum ChunkProgress<'a> {
    Continues(&'a [u8]),
    Complete(&'a [u8]),
    Invalid,
}

impl ChunkState {
    fn parse<'a>(&mut self, bytes: &'a [u8]) -> ChunkProgress<'a> {
        let Some((first, rest)) = bytes.split_first() else { return ChunkProgress::Continues(bytes) };
        match self {
            Self::Size(size, digits_ended) => match (first, char::from(*first).to_digit(16)) {
                (b'\n', _) => {
                    // The chunk's data is followed by CR LF.
                    *self = match *size {
                        0 => Self::Trailers(true),
                        size => Self::Data(size.saturating_add(2)),
                    };
                }
                (_, Some(digit)) if !*digits_ended => match size.checked_mul(16) {
                    Some(shifted) => *size = shifted + u64::from(digit),
                    None => return ChunkProgress::Invalid,
                },
                _ => *digits_ended = true,
            },
            Self::Data(remaining) => {
                let length = usize::try_from(*remaining).unwrap_or(usize::MAX).min(bytes.len());
                *remaining -= length as u64;
                if *remaining == 0 {
                    *self = Self::Size(0, false);
                }
                return ChunkProgress::Continues(&bytes[length..]);
            }
            Self::Trailers(is_empty) => match (first, *is_empty) {
                (b'\n', true) => return ChunkProgress::Complete(rest),
                (b'\n', false) => *is_empty = true,
                (b'\r', _) => {}
                _ => *is_empty = false,
            },
        }
        ChunkProgress::Continues(rest)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The error that is detected when the bytes arrive in pieces of `size`.
    fn detect(bytes: &str, size: usize) -> Option<FramingError> {
        let (mut parser, detected) =
            (FramingParser::new(HeadLimits { bytes: 300, headers: 100 }), DetectedError::default());
        for piece in bytes.as_bytes().chunks(size) {
            parser.parse(piece, &detected);
        }
        detected.get()
    }

    #[test]
    fn framing_errors_are_detected_in_any_request_and_however_the_bytes_are_split() {
        let valid = "POST /a HTTP/1.1\r\nHost: a\r\nContent-Length: 5\r\n\r\nhello\
            POST /b HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: Chunked\r\n\r\n\
            5;x=transfer-encoding\r\nab\r\nc\r\n0\r\nX-Trailer: 1\r\n\r\n\
            GET /c HTTP/1.1\r\nHost: a\r\n\r\n";
        let invalid = |lines: &str| format!("{valid}POST /d HTTP/1.1\r\nHost: a\r\n{lines}\r\n\r\n");
        let cases = [
            (valid.to_owned(), None),
            (
                invalid("Content-Length: 3\r\nTransfer-Encoding: chunked"),
                Some(FramingError::LengthAndEncoding),
            ),
            (
                invalid("Transfer-Encoding: chunked\r\ncontent-length: 3"),
                Some(FramingError::LengthAndEncoding),
            ),
            (invalid("Content-Length: 3\r\nContent-Length: 3"), Some(FramingError::RepeatedLength)),
            (invalid("Transfer-Encoding: gzip, chunked"), Some(FramingError::UnsupportedEncoding)),
            (
                invalid("Transfer-Encoding: chunked\r\nTransfer-Encoding: identity"),
                Some(FramingError::UnsupportedEncoding),
            ),
            (invalid("X: 1\nY: 2"), Some(FramingError::BareLf)),
            (invalid(&format!("X: {}", "1".repeat(300))), Some(FramingError::HeadTooLarge)),
        ];
        for (bytes, expected) in cases {
            for size in [1, 2, 3, 7, 64, bytes.len()] {
                assert_eq!(detect(&bytes, size), expected, "in pieces of {size}: {bytes}");
            }
        }
        assert_eq!(detect("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\n\n", 100), None);
    }
}
