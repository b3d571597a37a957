//! The settings of mail.

use common::config::Secret;
use lettre::message::Mailbox;
use locales::Locale;
use serde::{Deserialize, Serialize};

use super::smtp;

/// The destination of mails. With neither a folder nor a server, mails stay in the outbox unsent.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct MailConfig {
    /// Each mail is written to this folder as an `.eml` file.
    pub folder: String,
    /// `smtp://user:password@host:587?tls=required` or `smtps://…`. Without `tls`, `smtp://` is not encrypted.
    pub smtp_url: Secret,
    pub from: String,
    /// The base URL of the customers' pages, for links in mails. If empty, mails contain only the token.
    pub link_url: String,
    /// The language, such as `de`, of mails and text messages to customers who chose none or one without a
    /// translation.
    pub language: String,
}

impl Default for MailConfig {
    fn default() -> Self {
        Self {
            folder: String::new(),
            smtp_url: Secret::default(),
            from: "Marquee <no-reply@marquee.example>".into(),
            link_url: String::new(),
            language: "en".into(),
        }
    }
}

impl MailConfig {
    /// `from`, with the ASCII form of an international domain, which `EHLO` and servers without SMTPUTF8 need.
    pub(crate) fn sender(&self) -> Option<Mailbox> {
        let Mailbox { name, email } = self.from.parse().ok()?;
        Some(Mailbox::new(name, common::email::canonical(email.as_ref()).parse().ok()?))
    }

    pub fn problems(&self) -> Vec<String> {
        let mut problems = Vec::new();
        if !self.folder.is_empty() && !self.smtp_url.reveal().is_empty() {
            problems.push("`mail.folder` and `mail.smtp_url`: set only one of them".to_owned());
        }
        if !self.smtp_url.reveal().is_empty() && smtp::Server::new(self.smtp_url.reveal(), "").is_none() {
            let escaping = common::config::check::ESCAPING;
            problems.push(format!("`mail.smtp_url` must be a URL such as smtp://host:25 or smtps://user:password@host; {escaping}"));
        }
        if self.sender().is_none() {
            problems.push("`mail.from` must be an address such as Marquee <no-reply@example.org>".to_owned());
        }
        if Locale::find(&self.language).is_none() {
            problems.push(format!("`mail.language`: there are no texts in `{}`", self.language));
        }
        if !self.link_url.is_empty() {
            common::config::check::url(&mut problems, "mail.link_url", &self.link_url);
        }
        problems
    }
}
