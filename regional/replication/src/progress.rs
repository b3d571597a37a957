//! The replication progress of each replica.

/// The progress of one replica, as its leader knows it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Progress {
    /// The replica holds this leader's log up to this number: it acknowledged that under this ballot.
    pub matched: u64,
    /// The number of the first entry of the next message. Greater than `matched + 1` while messages are in flight.
    pub next: u64,
    pub state: Sending,
    pub last_sent: u64,
    /// The committed mark in the last message sent.
    pub commit_sent: u64,
    /// A reply to a message sent at this time or later proves that the replica received `commit_sent`.
    pub commit_sent_since: u64,
    /// The highest committed mark that the replica is known to have received.
    pub commit_acknowledged: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Sending {
    /// One message at a time, until the leader knows where the two logs diverge.
    Probing,
    /// The leader sends entries without waiting for replies.
    Streaming,
    /// The leader is reading entries after number `next - 1` from its local store, because they are no longer
    /// in memory.
    Loading,
}

impl Progress {
    /// The state before the first reply: probes at `next`.
    pub fn new(next: u64) -> Self {
        Self {
            matched: 0,
            next,
            state: Sending::Probing,
            last_sent: 0,
            commit_sent: 0,
            commit_sent_since: 0,
            commit_acknowledged: 0,
        }
    }

    /// Records that a message with this committed mark was sent at `sent`.
    pub fn record_sent(&mut self, committed: u64, sent: u64) {
        if committed > self.commit_sent {
            // An earlier message of the same millisecond carried a lower mark, and its reply looks the same.
            self.commit_sent_since = if sent == self.last_sent { sent + 1 } else { sent };
        }
        (self.commit_sent, self.last_sent) = (committed, sent);
    }

    /// Records the reply to a message that was sent at `sent` and reached up to `upto`. A replica applies a
    /// committed mark only as far as the message reaches.
    pub fn answered(&mut self, upto: u64, sent: u64) {
        if sent >= self.commit_sent_since && upto >= self.commit_sent {
            self.commit_acknowledged = self.commit_sent;
        }
    }

    pub fn appended(&mut self, upto: u64) {
        self.matched = self.matched.max(upto);
        self.next = self.next.max(self.matched + 1);
        if self.state == Sending::Probing {
            self.state = Sending::Streaming;
        }
    }

    /// Prepares a repetition: it begins after the last acknowledged entry or, if there is none, no later than
    /// the leader's first entry.
    pub fn again(&mut self, led: u64) {
        self.next = if self.matched > 0 { self.matched + 1 } else { self.next.min(led.max(1)) };
        self.state = Sending::Probing;
    }
}
