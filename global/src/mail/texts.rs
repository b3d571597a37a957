//! Composes mails about accounts; those about orders are composed in `notices/texts.rs`, and links to the
//! tickets of guests in `accounts/guests/links.rs`. The words are in
//! `texts/*.toml`. Mails contain no text typed by a user, so that the service cannot be abused to mail such text to
//! strangers. An invitation (`companies/invitations/mail.rs`) has the name of its company, which only owners can change.

use super::outbox::Kind;
use crate::language::{Texts, TokenMail, fill};

pub struct Text {
    pub subject: &'static str,
    pub body: String,
}

/// The part of a mail with its token, and with the link to `page` if there are pages.
pub fn access(mail: &TokenMail, page: &str, token: &str, link_url: &str) -> String {
    match link_url.trim_end_matches('/') {
        "" => fill(&mail.code, &[("token", token)]),
        base => {
            let link = format!("{base}/account/{page}?token={token}");
            fill(&mail.link, &[("link", &link), ("token", token)])
        }
    }
}

/// `token` is used by kinds that carry one. `link_url` is the base URL of the customers' pages, or empty.
/// Returns `None` for kinds that are not mails about accounts.
pub fn compose(texts: &'static Texts, kind: Kind, token: &str, link_url: &str) -> Option<Text> {
    let with_token = |mail: &'static TokenMail, page: &str| {
        let access = access(mail, page, token, link_url);
        Text { subject: &mail.subject, body: fill(&mail.body, &[("access", &access)]) }
    };
    Some(match kind {
        Kind::Verify => with_token(&texts.verify, "verify"),
        Kind::Reset => with_token(&texts.reset, "reset"),
        Kind::PasswordChanged => {
            Text { subject: &texts.password_changed.subject, body: texts.password_changed.body.clone() }
        }
        Kind::AddressChanged => {
            Text { subject: &texts.address_changed.subject, body: texts.address_changed.body.clone() }
        }
        Kind::SecondFactorChanged => {
            let mail = &texts.second_factor_changed;
            Text { subject: &mail.subject, body: mail.body.clone() }
        }
        Kind::GuestLinks
        | Kind::Invitation
        | Kind::PhoneCode
        | Kind::DistributorReturn
        | Kind::Letter
        | Kind::Notice(_) => {
            return None;
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::language::texts;

    #[test]
    fn texts_are_short_lines_with_their_token() {
        let token = format!("mt_{}", "x".repeat(43));
        for language in ["en", "de"] {
            let texts = texts([Some(language)]);
            for kind in Kind::ALL {
                for base in ["", "https://tickets.example.org/"] {
                    let Some(text) = compose(texts, kind, &token, base) else { continue };
                    // ASCII is sent without an encoding, which would split a link over two lines.
                    assert!(
                        language != "en" || (text.subject.is_ascii() && text.body.is_ascii()),
                        "{kind:?}"
                    );
                    assert!(text.body.lines().all(|l| l.len() < 200), "{}", text.body);
                    assert!(!text.body.contains(['{', '}']), "{}", text.body);
                    let lines = text.body.lines().filter(|line| *line == token).count();
                    assert_eq!(lines, usize::from(kind.purpose().is_some()), "{kind:?}");
                    let link = kind.purpose().is_some() && !base.is_empty();
                    assert_eq!(text.body.contains("https://tickets.example.org/account/"), link, "{kind:?}");
                }
            }
        }
    }
}
