//! The dialogue with an SMTP server. It uses lettre's connection and not its transport, whose errors do not say which
//! command was refused.
//!
//! Invariant: only a connection whose last mail was accepted, or refused for its recipient, is used again.

use std::error::Error as _;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use lettre::transport::smtp::authentication::{Credentials, DEFAULT_MECHANISMS};
use lettre::transport::smtp::client::{AsyncSmtpConnection, TlsParameters};
use lettre::transport::smtp::commands::{Data, Mail, Rcpt, Rset};
use lettre::transport::smtp::extension::{ClientId, Extension, MailBodyParameter, MailParameter};
use lettre::transport::smtp::{Error, SMTP_PORT, SUBMISSION_PORT, SUBMISSIONS_PORT};
use lettre::{Address, Message};
use percent_encoding::percent_decode_str;
use reqwest::Url;
use tokio::time::timeout;

use super::failure::SendError;
use super::smtp_reply::{self, Stage};

/// For connecting, for the first command on an idle connection, and for saying goodbye.
const TIMEOUT: Duration = Duration::from_secs(10);
/// For a whole mail. It must end before the mail's claim does, or another worker would send the mail too.
const MAIL_TIMEOUT: Duration = Duration::from_secs(45);
const MAX_IDLE: Duration = Duration::from_secs(20);
/// Providers limit the mails of one connection.
const MAX_MAILS: u32 = 100;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Encryption {
    None,
    /// `STARTTLS` if the server offers it.
    Opportunistic,
    Required,
    /// TLS from the first byte.
    Implicit,
}

pub struct Server {
    host: String,
    port: u16,
    encryption: Encryption,
    tls: TlsParameters,
    credentials: Option<Credentials>,
    hello: ClientId,
    /// At most one for each worker.
    idle: Mutex<Vec<Connection>>,
}

struct Connection {
    smtp: AsyncSmtpConnection,
    mails: u32,
    used_at: Instant,
}

impl Server {
    /// `None` for an invalid URL. `EHLO` sends the URL's path, or else `domain`.
    pub fn new(url: &str, domain: &str) -> Option<Self> {
        let url = Url::parse(url).ok()?;
        // A bare #, / or ? in the password ends the host early, and mails would go to another server.
        if [Some(url.path()), url.query(), url.fragment()]
            .into_iter()
            .flatten()
            .any(|part| part.contains('@'))
        {
            return None;
        }
        let tls = url.query_pairs().find(|(name, _)| name == "tls").map(|(_, value)| value);
        let (encryption, port) = match (url.scheme(), tls.as_deref()) {
            ("smtp", None) => (Encryption::None, SMTP_PORT),
            ("smtp", Some("opportunistic")) => (Encryption::Opportunistic, SUBMISSION_PORT),
            ("smtp", Some("required")) => (Encryption::Required, SUBMISSION_PORT),
            ("smtps", _) => (Encryption::Implicit, SUBMISSIONS_PORT),
            _ => return None,
        };
        let decoded = |text| percent_decode_str(text).decode_utf8().ok().map(String::from);
        let credentials = match url.password() {
            Some(password) => Some(Credentials::new(decoded(url.username())?, decoded(password)?)),
            None => None,
        };
        let host = url.host_str()?.trim_matches(['[', ']']).to_owned();
        let hello = Some(url.path().trim_matches('/')).filter(|name| !name.is_empty()).unwrap_or(domain);
        Some(Self {
            tls: TlsParameters::new(host.clone()).ok()?,
            host,
            port: url.port().unwrap_or(port),
            encryption,
            credentials,
            hello: ClientId::Domain(hello.to_owned()),
            idle: Mutex::default(),
        })
    }

    pub async fn send(&self, message: &Message) -> Result<(), SendError> {
        let late = |_| SendError::Temporary("the mail server did not accept the mail in time".into());
        timeout(MAIL_TIMEOUT, self.transaction(message)).await.map_err(late)?
    }

    /// Goes as far as a mail can without a recipient.
    pub async fn try_sender(&self, from: &Address) -> Result<(), SendError> {
        self.begin(from, from, &[]).await.map(Connection::close)
    }

    /// Closes the connections that no mail has needed for a while, before the server does.
    pub fn close_idle(&self) {
        self.idle().extract_if(.., |idle| idle.used_at.elapsed() > MAX_IDLE).for_each(Connection::close);
    }

    fn idle(&self) -> MutexGuard<'_, Vec<Connection>> {
        self.idle.lock().unwrap_or_else(PoisonError::into_inner)
    }

    async fn transaction(&self, message: &Message) -> Result<(), SendError> {
        let (Some(from), [to]) = (message.envelope().from(), message.envelope().to()) else {
            return Err(SendError::Temporary("a mail has one sender and one recipient".into()));
        };
        let text = message.formatted();
        let mut connection = self.begin(from, to, &text).await?;
        let sent = connection.deliver(from, to, &text).await;
        let is_usable = match sent {
            Ok(()) => true,
            Err(SendError::Refused(_) | SendError::Deferred(_)) => {
                matches!(timeout(TIMEOUT, connection.smtp.command(Rset)).await, Ok(Ok(_)))
            }
            Err(_) => false,
        };
        if is_usable && connection.mails < MAX_MAILS {
            self.idle().push(Connection { used_at: Instant::now(), ..connection });
        } else {
            connection.close();
        }
        sent
    }

    /// A connection on which the server has accepted `MAIL FROM`.
    async fn begin(&self, from: &Address, to: &Address, text: &[u8]) -> Result<Connection, SendError> {
        let idle = self.idle().pop();
        // The server may have ended an idle connection. Nothing was sent yet, so a new one can take its place.
        if let Some(mut connection) = idle {
            match timeout(TIMEOUT, connection.mail_from(from, to, text)).await {
                Ok(Ok(())) => return Ok(connection),
                _ => connection.close(),
            }
        }
        let mut connection = self.connect().await.map_err(at(Stage::Session, None))?;
        match connection.mail_from(from, to, text).await {
            Ok(()) => Ok(connection),
            Err(error) => {
                connection.close();
                Err(error)
            }
        }
    }

    async fn connect(&self) -> Result<Connection, Error> {
        let implicit = (self.encryption == Encryption::Implicit).then(|| self.tls.clone());
        let address = (self.host.as_str(), self.port);
        let mut smtp =
            AsyncSmtpConnection::connect_tokio1(address, Some(TIMEOUT), &self.hello, implicit, None).await?;
        if self.encryption == Encryption::Required
            || (self.encryption == Encryption::Opportunistic && smtp.can_starttls())
        {
            smtp.starttls(self.tls.clone(), &self.hello).await?;
        }
        if let Some(credentials) = &self.credentials {
            smtp.auth(DEFAULT_MECHANISMS, credentials).await?;
        }
        Ok(Connection { smtp, mails: 0, used_at: Instant::now() })
    }
}

impl Connection {
    async fn mail_from(&mut self, from: &Address, to: &Address, text: &[u8]) -> Result<(), SendError> {
        let supports = |extension| self.smtp.server_info().supports_feature(extension);
        let needs_utf8 = |address: &Address| !AsRef::<str>::as_ref(address).is_ascii();
        let mut parameters = Vec::new();
        // RFC 6531, section 3.2: such an address has no other form, and must not be sent to a server without it.
        if needs_utf8(from) || needs_utf8(to) {
            if !supports(Extension::SmtpUtfEight) {
                let why = |whose| format!("{whose} needs SMTPUTF8, which the mail server lacks");
                return Err(if needs_utf8(from) {
                    SendError::SenderRefused(why("`mail.from`"))
                } else {
                    SendError::Refused(why("the recipient's address"))
                });
            }
            parameters.push(MailParameter::SmtpUtfEight);
        }
        if !text.is_ascii() && supports(Extension::EightBitMime) {
            parameters.push(MailParameter::Body(MailBodyParameter::EightBitMime));
        }
        self.mails += 1;
        self.smtp
            .command(Mail::new(Some(from.clone()), parameters))
            .await
            .map_err(at(Stage::MailFrom, None))?;
        Ok(())
    }

    async fn deliver(&mut self, from: &Address, to: &Address, text: &[u8]) -> Result<(), SendError> {
        let from = (from != to).then(|| from.as_ref());
        self.smtp.command(Rcpt::new(to.clone(), Vec::new())).await.map_err(at(Stage::Recipient, from))?;
        self.smtp.command(Data).await.map_err(at(Stage::Content, from))?;
        self.smtp.message(text).await.map_err(at(Stage::Content, from))?;
        Ok(())
    }

    /// Sends `QUIT` (RFC 5321, section 4.1.1.10), for which no mail waits.
    fn close(mut self) {
        tokio::spawn(async move { timeout(TIMEOUT, self.smtp.abort()).await });
    }
}

fn at(stage: Stage, from: Option<&str>) -> impl Fn(Error) -> SendError {
    move |error| match error.status() {
        Some(code) => smtp_reply::failure(
            stage,
            code.into(),
            &error.source().map(ToString::to_string).unwrap_or_default(),
            from,
        ),
        // The server lacks what the URL requires: `STARTTLS`, or a way to sign in.
        None if error.is_client() => SendError::SenderRefused(error.to_string()),
        None => SendError::Temporary(error.to_string()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_url_chooses_port_encryption_and_name() {
        for (url, host, port, encryption, hello) in [
            ("smtp://a.example", "a.example", 25, Encryption::None, "from.example"),
            ("smtp://[::1]:2525/", "::1", 2525, Encryption::None, "from.example"),
            ("smtp://a.example?tls=required", "a.example", 587, Encryption::Required, "from.example"),
            (
                "smtp://a.example?tls=opportunistic",
                "a.example",
                587,
                Encryption::Opportunistic,
                "from.example",
            ),
            ("smtps://a.example/own.example", "a.example", 465, Encryption::Implicit, "own.example"),
        ] {
            let server = Server::new(url, "from.example").unwrap();
            assert_eq!((server.host.as_str(), server.port, server.encryption), (host, port, encryption));
            assert_eq!(server.hello.to_string(), hello);
        }
        for url in ["a.example", "http://a.example", "smtp://a.example?tls=yes", "smtp://a:%ff@a.example"] {
            assert!(Server::new(url, "from.example").is_none(), "{url}");
        }
    }
}
