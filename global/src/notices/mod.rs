//! Notices about orders, received from regions: sent by mail to the customer, and also by text message to
//! customers who verified a number and want that.
//!
//! Invariant: an event results in at most one mail and one text message. Both wait in the outbox
//! (`outbox`), with their text, under ids derived from the event's id. The sender looks the recipient's
//! address up, except that of a customer without an account. The content of the ticket waits there too. The
//! texts contain neither secrets nor text typed by a customer.

mod confirmation;
mod details;
mod gifts;
pub mod returns;
mod server;
mod texts;
mod wording;

use common::proto::notices::Notice;
use common::{ReservationId, UserId, email};
use jiff::{SignedDuration, Timestamp};
use locales::Locale;
use uuid::Uuid;

use crate::outbox::notice::Kind;
use crate::outbox::tickets::Enclosure;

/// Notices about older events are dropped. The outbox remembers sent notices for longer, so a late repeat is
/// not sent again.
const MAX_AGE: SignedDuration = SignedDuration::from_hours(72);

/// The recipient of a notice.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Recipient {
    Account(UserId),
    /// A customer without an account: the address that was given with the reservation.
    Guest(String),
}

/// A validated notice.
struct ValidNotice<'a> {
    id: Uuid,
    kind: Kind,
    recipient: Recipient,
    at: Timestamp,
    reservation: Option<ReservationId>,
    notice: &'a Notice,
    order: Option<papers::Order>,
}

impl<'a> ValidNotice<'a> {
    /// Returns `None` for an invalid notice.
    fn parse(notice: &'a Notice) -> Option<Self> {
        let recipient = match (notice.user_id.as_str(), notice.address.as_str()) {
            ("", address) if email::is_valid(address) => Recipient::Guest(email::canonical(address)),
            (user, "") => Recipient::Account(user.parse().ok()?),
            _ => return None,
        };
        Some(Self {
            id: notice.id.parse().ok()?,
            kind: Kind::ALL.into_iter().find(|kind| kind.as_str() == notice.kind)?,
            recipient,
            at: Timestamp::from_microsecond(notice.at_micros).ok()?,
            reservation: notice.reservation_id.parse().ok(),
            notice,
            order: notice.details.as_ref().and_then(|details| {
                let ticket = details.ticket.as_ref()?;
                Some(papers::Order { code: ticket.code.clone(), ..serde_json::from_str(&ticket.order).ok()? })
            }),
        })
    }

    /// What the outbox stores beside the text of the mail.
    fn enclosure(&self, locale: Locale) -> Option<String> {
        let details = self.notice.details.as_ref()?;
        let enclosure = Enclosure {
            company: details.shop.as_ref().and_then(|shop| shop.company_id.parse().ok()),
            order: self.order.clone(),
            poster: details.ticket.as_ref().map(|ticket| ticket.poster_digest.clone()).unwrap_or_default(),
            summary: texts::summary(locale, self.notice),
        };
        serde_json::to_string(&enclosure).ok()
    }

    fn is_recent(&self) -> bool {
        common::clock::now().duration_since(self.at) < MAX_AGE
    }

    fn user(&self) -> Option<UserId> {
        match &self.recipient {
            Recipient::Account(user) => Some(*user),
            Recipient::Guest(_) => None,
        }
    }

    /// The outbox holds both the text message and the mail: the message has the event's id, the mail an id
    /// derived from it.
    fn mail_id(&self) -> Uuid {
        Uuid::from_u128(self.id.as_u128() ^ 1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn notice() -> Notice {
        Notice {
            id: common::clock::uuid_v7().to_string(),
            at_micros: common::clock::now().as_microsecond(),
            user_id: UserId::new().to_string(),
            kind: "show_rescheduled".into(),
            ..Notice::default()
        }
    }

    #[test]
    fn a_notice_has_one_account_or_one_address() {
        let of = |user: &str, address: &str| {
            let notice = Notice { user_id: user.into(), address: address.into(), ..notice() };
            ValidNotice::parse(&notice).map(|valid| valid.recipient)
        };
        let user = UserId::new();
        assert_eq!(of(&user.to_string(), ""), Some(Recipient::Account(user)));
        assert_eq!(of("", "ada@example.org"), Some(Recipient::Guest("ada@example.org".into())));
        for (user, address) in [
            ("", ""),
            ("", "a@b.example,c@d.example"),
            ("", "a@b.example\r\nBcc: c@d.example"),
            ("usr_", ""),
            (user.to_string().as_str(), "ada@example.org"),
        ] {
            assert_eq!(of(user, address), None, "{user} {address}");
        }
    }

    #[test]
    fn unknown_notices_are_invalid_and_old_ones_not_recent() {
        let (good, other) = (notice(), notice());
        let valid = ValidNotice::parse(&good).unwrap();
        assert!(valid.is_recent() && valid.mail_id() != valid.id);
        assert_ne!(valid.mail_id(), ValidNotice::parse(&other).unwrap().mail_id());
        for bad in [
            Notice { kind: "lottery_won".into(), ..notice() },
            Notice { id: "1".into(), ..notice() },
            Notice { at_micros: i64::MAX, ..notice() },
        ] {
            assert!(ValidNotice::parse(&bad).is_none(), "{bad:?}");
        }
        let old = Notice { at_micros: (common::clock::now() - MAX_AGE).as_microsecond(), ..notice() };
        assert!(!ValidNotice::parse(&old).unwrap().is_recent());
    }
}
