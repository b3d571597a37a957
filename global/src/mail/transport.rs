//! Sends a mail: to an SMTP server, or as a file into a folder.

use std::path::{Path, PathBuf};
use std::time::Duration;

use lettre::message::header::{ContentTransferEncoding, ContentType};
use lettre::message::{Body, Mailbox, SinglePart};
use lettre::transport::smtp;
use lettre::{Address, AsyncSmtpTransport, AsyncTransport, Message, Tokio1Executor};
use uuid::Uuid;

use super::MailConfig;
use super::texts::Text;

/// For connecting, and for each answer of the server.
const TIMEOUT: Duration = Duration::from_secs(10);
/// For a whole mail. It must end before the mail's claim does, or another worker would send the mail too.
const MAIL_TIMEOUT: Duration = Duration::from_secs(45);

type Smtp = AsyncSmtpTransport<Tokio1Executor>;

pub enum Transport {
    Folder(PathBuf),
    Smtp(Box<Smtp>),
}

/// Why a mail or text message was not sent.
#[derive(Debug, thiserror::Error)]
pub enum SendError {
    /// A retry cannot succeed.
    #[error("permanently refused: {0}")]
    Refused(String),
    #[error("{0}")]
    Temporary(String),
}

pub fn smtp(url: &str) -> Result<Smtp, smtp::Error> {
    Ok(Smtp::from_url(url)?.timeout(Some(TIMEOUT)).build())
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
                // The error is dropped: its text could contain the URL with the password.
                let smtp = smtp(url).map_err(|_| anyhow::anyhow!("`mail.smtp_url` is not usable"))?;
                Ok(Some(Self::Smtp(Box::new(smtp))))
            }
        }
    }

    pub async fn send(&self, id: Uuid, message: Message) -> Result<(), SendError> {
        match self {
            Self::Folder(folder) => {
                let (folder, bytes) = (folder.clone(), message.formatted());
                let write = move || write_once(&folder, id, &bytes);
                let written = tokio::task::spawn_blocking(write).await;
                written
                    .map_err(|e| SendError::Temporary(e.to_string()))?
                    .map_err(|e| SendError::Temporary(e.to_string()))
            }
            Self::Smtp(smtp) => match tokio::time::timeout(MAIL_TIMEOUT, smtp.send(message)).await {
                Ok(Ok(_)) => Ok(()),
                Ok(Err(error)) if is_permanent(&error) => Err(SendError::Refused(error.to_string())),
                Ok(Err(error)) => Err(SendError::Temporary(error.to_string())),
                Err(_) => Err(SendError::Temporary("the mail server did not accept the mail in time".into())),
            },
        }
    }
}

/// RFC 5321, section 4.2.3: the codes with which a server permanently refuses a recipient or a message. Other
/// 5xx codes, such as for a wrong password in our configuration, concern the connection, and an operator can
/// fix their cause.
fn is_permanent(error: &smtp::Error) -> bool {
    let code = error.status().map(|code| code.to_string());
    code.is_some_and(|code| ["550", "551", "552", "553", "554", "556"].contains(&code.as_str()))
}

/// Writes a file named after the mail's id, so that a retry finds the file of the first attempt. The file
/// appears complete or not at all.
fn write_once(folder: &Path, id: Uuid, bytes: &[u8]) -> std::io::Result<()> {
    write_file_once(folder, id, "eml", bytes)
}

pub fn write_file_once(folder: &Path, id: Uuid, ending: &str, bytes: &[u8]) -> std::io::Result<()> {
    let file = folder.join(format!("{}.{ending}", id.simple()));
    if file.exists() {
        return Ok(());
    }
    let partial = folder.join(format!(".{}.partial", id.simple()));
    std::fs::write(&partial, bytes)?;
    std::fs::rename(&partial, &file)
}

/// The complete message; its `Message-ID` is derived from the event's id.
pub fn message(id: Uuid, from: &Mailbox, to: &str, text: Text) -> Result<Message, SendError> {
    let refused = |e: &dyn std::fmt::Display| SendError::Refused(e.to_string());
    // Outboxes of earlier releases contain addresses with international domains, which not every server accepts.
    let to: Address = common::email::canonical(to).parse().map_err(|e| refused(&e))?;
    let to = Mailbox::new(None, to);
    let lines = text.body.replace('\n', "\r\n");
    let body = if lines.is_ascii() {
        // Not encoded: an encoding would split the link over two lines, which not every mail client repairs.
        // All lines are far shorter than the 998 characters allowed.
        Body::dangerous_pre_encoded(lines.into_bytes(), ContentTransferEncoding::SevenBit)
    } else {
        // The names of films and cinemas need not be ASCII.
        Body::new_with_encoding(lines, ContentTransferEncoding::QuotedPrintable)
            .map_err(|_| SendError::Refused("cannot encode the text".into()))?
    };
    let part = SinglePart::builder().header(ContentType::TEXT_PLAIN).body(body);
    Message::builder()
        .message_id(Some(format!("<{}@{}>", id.simple(), from.email.domain())))
        .from(from.clone())
        .to(to)
        .subject(text.subject)
        // RFC 3834: prevents automatic replies such as holiday notices.
        .header(AutoSubmitted)
        .singlepart(part)
        .map_err(|e| refused(&e))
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
