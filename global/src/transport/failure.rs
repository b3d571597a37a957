//! Why a mail or text message was not sent.

#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub enum SendError {
    /// The recipient can never get it.
    #[error("permanently refused: {0}")]
    Refused(String),
    /// The recipient cannot get it at present, for example because the mailbox is full.
    #[error("deferred: {0}")]
    Deferred(String),
    /// Refused because of our account, quota, address or settings, or for an unknown reason. An operator must act.
    #[error("the sender is refused: {0}")]
    SenderRefused(String),
    /// An outage, which usually ends by itself.
    #[error("{0}")]
    Temporary(String),
}
