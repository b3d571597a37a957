//! Decides whom an SMTP server's refusal concerns (RFC 5321, section 4.2; RFC 3463).
//!
//! Invariant: a refusal concerns the recipient only if the reply says so. Servers use the same three digits for an
//! unknown mailbox and for a sender's quota, and many report a sender's fault only at `RCPT` or after the text.

use super::failure::SendError;

/// The part of the dialogue that the server has refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stage {
    /// The greeting, `EHLO`, `STARTTLS` or `AUTH`.
    Session,
    MailFrom,
    Recipient,
    /// `DATA`, or the end of the text.
    Content,
}

/// Words that overrule a code of the recipient. Exchange uses 5.2.x for the sender's mailbox, in a text that names the
/// submission.
const ABOUT_SENDER: &[&str] = &["sender", "submission", "sendas", "sending", "helo", "ehlo", "authenticat"];

/// How servers without enhanced status codes say that an address does not exist.
const NO_SUCH_RECIPIENT: &[&str] = &[
    "no such user",
    "no such mailbox",
    "no such recipient",
    "no such person",
    "no mailbox",
    "user unknown",
    "unknown user",
    "unknown recipient",
    "recipient unknown",
    "user not found",
    "mailbox not found",
    "recipient not found",
    "user does not exist",
    "mailbox does not exist",
    "invalid recipient",
    "unrouteable address",
    "mailbox unavailable",
];

/// `text` follows the three digits of `code`. `from` is the sender's address, unless it is also the recipient's.
pub fn failure(stage: Stage, code: u16, text: &str, from: Option<&str>) -> SendError {
    let why = format!("{code} {text} (at {stage:?})");
    let mut words = text.split(|c: char| c.is_whitespace() || "<>()[]:;,\"".contains(c));
    let names_sender =
        from.is_some_and(|from| words.any(|word| word.trim_end_matches('.').eq_ignore_ascii_case(from)));
    // Google reports a mailbox that gets too many mails with the code of a disabled one.
    let is_final = code >= 500 && !(enhanced_code(text) == Some((2, 1)) && text.contains(" rate "));
    match (is_final, !names_sender && concerns_recipient(stage, code, text)) {
        (true, true) => SendError::Refused(why),
        (true, false) => SendError::SenderRefused(why),
        (false, true) => SendError::Deferred(why),
        (false, false) => SendError::Temporary(why),
    }
}

fn concerns_recipient(stage: Stage, code: u16, text: &str) -> bool {
    // Replies repeat addresses, which may contain any word.
    let words: Vec<&str> = text.split_whitespace().filter(|word| !word.contains('@')).collect();
    let words = words.join(" ").to_lowercase();
    let says = |phrases: &[&str]| phrases.iter().any(|phrase| words.contains(phrase));
    if matches!(stage, Stage::Session | Stage::MailFrom) || says(ABOUT_SENDER) {
        return false;
    }
    let (is_final, at_recipient) = (code >= 500, stage == Stage::Recipient);
    match enhanced_code(text) {
        // A bad mailbox, domain or syntax; moved; a domain that takes no mail (RFC 7505); a full mailbox.
        Some((1, 1..=3 | 6 | 10) | (2, 2)) => true,
        // Google's 4.2.1 also reports the sender's limit, and greylisting uses 4.2.0.
        Some((2, 1 | 3 | 4)) => is_final,
        Some((2, _)) => is_final && at_recipient,
        // An address that is not ASCII (RFC 6531, section 3.5).
        Some((6, 7)) => is_final && at_recipient,
        // These codes say no more than the three digits.
        None | Some((0 | 1 | 5, 0)) => {
            let is_unknown =
                says(NO_SUCH_RECIPIENT) && !says(&["relay", "quota", "limit", "block", "policy"]);
            is_final && at_recipient && (is_unknown || matches!(code, 501 | 556))
        }
        Some(_) => false,
    }
}

/// The subject and detail of a code such as `5.1.1` at the start of the text.
fn enhanced_code(text: &str) -> Option<(u16, u16)> {
    let mut parts = text.split_whitespace().next()?.splitn(3, '.');
    parts.next().filter(|class| ["4", "5"].contains(class))?;
    Some((parts.next()?.parse().ok()?, parts.next()?.parse().ok()?))
}

#[cfg(test)]
mod tests {
    use super::Stage::{Content, MailFrom, Recipient, Session};
    use super::*;

    fn of(stage: Stage, reply: &str) -> SendError {
        failure(stage, reply[..3].parse().unwrap(), &reply[4..], Some("shop@cinema.example"))
    }

    #[test]
    fn refusals_of_the_recipient_are_final() {
        for (stage, reply) in [
            (Recipient, "550 5.1.1 <sender@example.org>: User unknown in relay recipient table"),
            (Recipient, "550 5.1.1 <workshop@cinema.example>: user unknown"),
            (Recipient, "553 5.1.2 no such domain"),
            (Recipient, "501 5.1.3 bad syntax"),
            (Recipient, "551 5.1.6 moved"),
            (Recipient, "556 5.1.10 null MX"),
            (Recipient, "550 5.2.0 mailbox"),
            (Recipient, "550 5.2.1 disabled"),
            (Recipient, "552 5.2.2 over quota"),
            (Recipient, "553 5.6.7 only ASCII"),
            (Recipient, "550 No such user here"),
            (Recipient, "550 Unrouteable address"),
            (Recipient, "550 5.5.0 Requested action not taken: mailbox unavailable"),
            (Recipient, "501 malformed address"),
            (Content, "550 5.1.1 no such account"),
            (Content, "552 5.2.2 mailbox full"),
        ] {
            assert!(matches!(of(stage, reply), SendError::Refused(_)), "{reply}");
        }
    }

    #[test]
    fn other_refusals_concern_the_sender() {
        for (stage, reply) in [
            (Session, "554 no service here"),
            (Session, "535 5.7.8 wrong password"),
            (MailFrom, "550 5.1.1 user unknown"),
            (MailFrom, "552 5.2.2 mailbox full"),
            (Recipient, "550 5.4.5 Daily user limit exceeded"),
            (Recipient, "554 5.7.1 Relay access denied"),
            (Recipient, "550 5.1.0 <a@b.example>: Sender address rejected: User unknown"),
            (Recipient, "553 5.1.8 domain not found"),
            (Recipient, "550 relay not permitted"),
            (Recipient, "550 Sender verify failed: no such user"),
            (Recipient, "550 Mailbox unavailable: unable to relay"),
            (Recipient, "501 invalid HELO name"),
            (Recipient, "550 5.1.1 <Shop@cinema.example>: user unknown"),
            (Recipient, "550 no"),
            (Recipient, "550 "),
            (Content, "550 5.4.5 Daily user sending limit exceeded"),
            (Content, "554 Message rejected: Email address is not verified"),
            (Content, "554 5.2.0 STOREDRV.Submission.Exception:SendAsDeniedException"),
            (Content, "554 5.2.2 mailbox full; STOREDRV.Submission.Exception:QuotaExceededException"),
            (Content, "554 5.2.252 denied"),
            (Content, "550 user unknown"),
        ] {
            assert!(matches!(of(stage, reply), SendError::SenderRefused(_)), "{reply}");
        }
    }

    #[test]
    fn only_a_delay_that_names_the_recipient_is_a_deferral() {
        for reply in [
            "452 4.2.2 over quota",
            "550 5.2.1 The user gets mail at a rate that is too high",
            "450 4.1.2 domain not found",
        ] {
            assert!(matches!(of(Recipient, reply), SendError::Deferred(_)), "{reply}");
        }
        for reply in
            ["450 4.2.1 Peak SMTP relay limit exceeded", "450 4.2.0 greylisted", "454 Throttling failure"]
        {
            assert!(matches!(of(Recipient, reply), SendError::Temporary(_)), "{reply}");
        }
    }
}
