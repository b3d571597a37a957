//! The events of a run, as a digest that distinguishes two runs and, on request, as text.

use std::collections::VecDeque;

use replication::{Answer, Request};

use crate::event::Ms;
use crate::kind::Sim;
use crate::random::mix;

#[derive(Debug, Default)]
pub struct Trace {
    pub digest: u64,
    /// None if no text was requested.
    pub words: Option<VecDeque<String>>,
}

/// The number of lines that are kept; the oldest are dropped first.
const KEPT: usize = 20_000;

impl Trace {
    pub fn new(in_words: bool) -> Self {
        Self { digest: 0, words: in_words.then(VecDeque::new) }
    }

    pub fn mix(&mut self, word: u64) {
        self.digest = mix(self.digest ^ word);
    }

    pub fn log(&mut self, now: Ms, what: impl FnOnce() -> String) {
        if let Some(words) = &mut self.words {
            words.push_back(format!("{:>7.3} {}", now as f64 / 1_000.0, what()));
            if words.len() > KEPT {
                words.pop_front();
            }
        }
    }
}

/// A request as text.
pub fn describe_request(request: &Request<Sim>) -> String {
    match request {
        Request::Append(append) | Request::Extend(append) => {
            let (from, upto) = (append.prev.seq, append.upto());
            format!("Append {from}..{upto}, committed {}", append.committed)
        }
        other => crate::counts::first_word(other),
    }
}

/// An answer as text.
pub fn short(answer: &Answer<Sim>) -> String {
    use Answer::{Appended, Mismatch, Refused, Unable};
    match answer {
        Appended { upto, .. } => format!("Appended up to {upto}"),
        Mismatch { last, committed, .. } => format!("Mismatch, last {}, committed {committed}", last.seq),
        Refused { promised } => format!("Refused, promised {promised:?}"),
        Unable(why) => format!("Unable: {why:?}"),
        other => crate::counts::first_word(other),
    }
}
