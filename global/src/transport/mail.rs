//! Sends a mail: to an SMTP server, or as a file into a folder.

use std::path::PathBuf;

use anyhow::Context;
use lettre::address::Envelope;
use lettre::message::header::{ContentTransferEncoding, ContentType};
use lettre::message::{Body, Mailbox, MessageBuilder, MultiPart, SinglePart};
use lettre::{Address, Message};
use uuid::Uuid;

use super::failure::SendError;
use super::mail_config::MailConfig;
use super::{folder, smtp};

/// RFC 5321, section 4.5.3.1.6, without the line's end and a doubled dot.
const MAX_LINE_BYTES: usize = 997;

pub enum Transport {
    Folder(PathBuf),
    Smtp(Box<smtp::Server>),
}

impl Transport {
    /// Returns `None` when mail is not configured.
    pub fn new(config: &MailConfig) -> anyhow::Result<Option<Self>> {
        if !config.folder.is_empty() {
            let folder = PathBuf::from(&config.folder);
            std::fs::create_dir_all(&folder)
                .map_err(|e| anyhow::anyhow!("cannot create the mail folder {}: {e}", folder.display()))?;
            return Ok(Some(Self::Folder(folder)));
        }
        match config.smtp_url.reveal() {
            "" => Ok(None),
            url => {
                let from = config.sender().context("`mail.from` is not usable")?;
                let smtp =
                    smtp::Server::new(url, from.email.domain()).context("`mail.smtp_url` is not usable")?;
                Ok(Some(Self::Smtp(Box::new(smtp))))
            }
        }
    }

    pub async fn send(&self, id: Uuid, message: Message) -> Result<(), SendError> {
        match self {
            Self::Folder(path) => folder::write_once(path, id, "eml", message.formatted()).await,
            Self::Smtp(smtp) => smtp.send(&message).await,
        }
    }

    pub fn close_idle(&self) {
        if let Self::Smtp(smtp) = self {
            smtp.close_idle();
        }
    }
}

/// The complete message; its `Message-ID` is derived from the event's id.
pub fn message_about(
    id: Uuid,
    from: &Mailbox,
    to: &str,
    (subject, body): (&str, &str),
    attachments: Vec<SinglePart>,
) -> Result<Message, SendError> {
    let (head, part) = (head(id, from, from.clone(), to, subject)?, text_part(body)?);
    let message = if attachments.is_empty() {
        head.singlepart(part)
    } else {
        head.multipart(
            attachments.into_iter().fold(MultiPart::mixed().singlepart(part), MultiPart::singlepart),
        )
    };
    message.map_err(|e| ours(&e))
}

fn ours(error: &dyn std::fmt::Display) -> SendError {
    SendError::SenderRefused(format!("cannot build the mail: {error}"))
}

pub fn message_id(id: Uuid, from: &Mailbox) -> String {
    format!("{}@{}", id.simple(), from.email.domain())
}

/// The reader sees `author`. Bounces quote the mail with its links, so they go to `from`.
pub fn head(
    id: Uuid,
    from: &Mailbox,
    author: Mailbox,
    to: &str,
    subject: &str,
) -> Result<MessageBuilder, SendError> {
    // Outboxes of earlier releases contain addresses with international domains, which not every server accepts.
    let to: Address = common::email::canonical(to)
        .parse()
        .map_err(|_| SendError::Refused("the address is invalid".into()))?;
    let envelope = Envelope::new(Some(from.email.clone()), vec![to.clone()]).map_err(|e| ours(&e))?;
    Ok(Message::builder()
        .message_id(Some(format!("<{}>", message_id(id, from))))
        .envelope(envelope)
        .from(author)
        .to(Mailbox::new(None, to))
        .subject(subject.replace(char::is_control, " "))
        // RFC 3834: prevents automatic replies such as holiday notices.
        .header(AutoSubmitted))
}

pub fn text_part(body: &str) -> Result<SinglePart, SendError> {
    let lines = body.replace('\n', "\r\n");
    let body = if lines.is_ascii() && lines.lines().all(|line| line.len() <= MAX_LINE_BYTES) {
        // Not encoded: an encoding would split the link over two lines, which not every mail client repairs.
        Body::dangerous_pre_encoded(lines.into_bytes(), ContentTransferEncoding::SevenBit)
    } else {
        // The names of films and cinemas need not be ASCII.
        Body::new_with_encoding(lines, ContentTransferEncoding::QuotedPrintable)
            .map_err(|_| ours(&"its text has no encoding"))?
    };
    Ok(SinglePart::builder().header(ContentType::TEXT_PLAIN).body(body))
}

#[derive(Clone)]
struct AutoSubmitted;

impl lettre::message::header::Header for AutoSubmitted {
    fn name() -> lettre::message::header::HeaderName {
        lettre::message::header::HeaderName::new_from_ascii_str("Auto-Submitted")
    }

    fn parse(_: &str) -> Result<Self, Box<dyn std::error::Error + Send + Sync>> {
        Ok(Self)
    }

    fn display(&self) -> lettre::message::header::HeaderValue {
        lettre::message::header::HeaderValue::new(Self::name(), "auto-generated".to_owned())
    }
}

/// Sends plain text at once, without the outbox and its database.
pub async fn send_letter(config: &MailConfig, to: &str, subject: &str, body: &str) -> anyhow::Result<()> {
    let transport = Transport::new(config)?.context("no mail server is set")?;
    let (id, from) = (common::clock::uuid_v7(), config.sender().context("`mail.from` is invalid")?);
    Ok(transport.send(id, message_about(id, &from, to, (subject, body), Vec::new())?).await?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_line_is_longer_than_smtp_allows() {
        let text = ("Long", &*"x".repeat(1000));
        let mail =
            message_about(Uuid::nil(), &"a@b.example".parse().unwrap(), "c@d.example", text, Vec::new())
                .unwrap();
        assert!(mail.formatted().split(|byte| *byte == b'\n').all(|line| line.len() <= MAX_LINE_BYTES));
    }
}
