//! Composes mails about accounts; those about orders are composed in `notices/texts.rs`, and links to the
//! tickets of guests in `guests/links.rs`. The words are in
//! `locales/`. Mails contain no text typed by a user, so that the service cannot be abused to mail such text to
//! strangers. An invitation (`access/invitations/mail.rs`) has the name of its company, which only owners can change.

use locales::Locale;

use super::Kind;

pub struct Text {
    pub subject: String,
    pub body: String,
}

impl Text {
    /// The mail with this name in the catalogue.
    pub fn new(locale: Locale, name: &str, values: &[(&str, &str)]) -> Self {
        let part = |part| locale.format(&format!("{name}.{part}"), values);
        Self { subject: part("subject"), body: part("body") + "\n" }
    }
}

/// The part of the mail `name` with its token and, if there are pages, with the link to the page of the same name.
pub fn access(locale: Locale, name: &str, token: &str, link_url: &str) -> String {
    match link_url.trim_end_matches('/') {
        "" => locale.format(&format!("{name}.code"), &[("token", token)]),
        base => {
            let link = format!("{base}/account/{name}?token={token}");
            locale.format(&format!("{name}.link"), &[("link", &link), ("token", token)])
        }
    }
}

/// `token` is used by kinds that carry one. `link_url` is the base URL of the customers' pages, or empty.
/// Returns `None` for kinds that are not mails about accounts.
pub fn compose(locale: Locale, kind: Kind, token: &str, link_url: &str) -> Option<Text> {
    let name = kind.as_str();
    Some(match kind {
        Kind::Verify | Kind::Reset => {
            Text::new(locale, name, &[("access", &access(locale, name, token, link_url))])
        }
        Kind::PasswordChanged | Kind::AddressChanged | Kind::SecondFactorChanged => {
            Text::new(locale, name, &[])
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

/// The page with the tickets of an order.
pub fn tickets_link(link_url: &str, reservation: impl std::fmt::Display) -> String {
    format!("{}/account/tickets?reservation={reservation}", link_url.trim_end_matches('/'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn texts_are_short_lines_with_their_token() {
        let token = format!("mt_{}", "x".repeat(43));
        for language in ["en", "de"] {
            let locale = Locale::negotiate([language]);
            for kind in Kind::all() {
                for base in ["", "https://tickets.example.org/"] {
                    let Some(text) = compose(locale, kind, &token, base) else { continue };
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
