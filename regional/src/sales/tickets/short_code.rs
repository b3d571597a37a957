//! The short signed code of a ticket or a group; `docs/reference/ticket-codes.md` has its format.
//!
//! Invariant: it fits a QR code of 49 modules, and has only letters that QWERTY, QWERTZ and AZERTY keyboards have on the same
//! keys. So it survives a reader that types with another layout than the computer expects, or with Caps Lock.

use std::sync::LazyLock;

use common::{JournalId, ReservationId, ShowId, TicketId};
use data_encoding::{Encoding, Specification};
use ring::signature::{ED25519, Ed25519KeyPair, KeyPair, UnparsedPublicKey};

const TICKET: &str = "TK";
const GROUP: &str = "GR";
/// The same key signs JWTs, whose signed text has no colon.
const CONTEXT: &[u8] = b"marquee-code:";
/// A longer name is left out; scanners have it in their lists.
const MAX_SEAT_BYTES: usize = 16;

static LETTERS: LazyLock<Encoding> = LazyLock::new(|| {
    let mut spec = Specification::new();
    spec.symbols.push_str("BCDEFGHIJKLNRTUV");
    spec.encoding().expect("16 distinct symbols make an encoding")
});

/// What a genuine code names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    Ticket(TicketId),
    /// With the edition of the code.
    Group(ReservationId, u8),
}

pub fn of_ticket(key: &Ed25519KeyPair, id: TicketId, seat: &str) -> String {
    let seat = if seat.len() <= MAX_SEAT_BYTES { seat } else { "" };
    sign(key, TICKET, (id.own(), id.journal()), seat.as_bytes())
}

pub fn of_group(key: &Ed25519KeyPair, id: ReservationId, tickets: usize, edition: u8) -> String {
    let mut detail = vec![u8::try_from(tickets).unwrap_or(u8::MAX)];
    detail.extend((edition > 0).then_some(edition));
    sign(key, GROUP, (id.own(), id.journal()), &detail)
}

fn sign(key: &Ed25519KeyPair, kind: &str, (own, show): ([u8; 10], JournalId), detail: &[u8]) -> String {
    let mut bytes = [&key.public_key().as_ref()[..2], &own, show.0.as_bytes(), detail].concat();
    bytes.extend_from_slice(key.sign(&[CONTEXT, kind.as_bytes(), &bytes].concat()).as_ref());
    format!("{kind}{}", LETTERS.encode(&bytes))
}

/// `None` unless one of these public keys has signed it.
pub fn verify(text: &str, keys: &[[u8; 32]]) -> Option<Subject> {
    let text = text.to_ascii_uppercase();
    let (kind, letters) = text.split_at_checked(2)?;
    let bytes = LETTERS.decode(letters.as_bytes()).ok()?;
    let (content, signature) = bytes.split_last_chunk::<64>()?;
    let (key_start, rest) = content.split_first_chunk::<2>()?;
    let (own, rest) = rest.split_first_chunk::<10>()?;
    let (show, detail) = rest.split_first_chunk::<16>()?;
    let show = ShowId(uuid::Uuid::from_bytes(*show));
    let subject = match kind {
        TICKET => Subject::Ticket(TicketId::of(show, own)?),
        GROUP => Subject::Group(ReservationId::of(show, own)?, detail.get(1).copied().unwrap_or(0)),
        _ => return None,
    };
    let signed = [CONTEXT, kind.as_bytes(), content].concat();
    let mut keys = keys.iter().filter(|key| key.starts_with(key_start));
    keys.any(|key| UnparsedPublicKey::new(&ED25519, key).verify(&signed, signature).is_ok())
        .then_some(subject)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn key(seed: u8) -> (Ed25519KeyPair, [u8; 32]) {
        let pair = Ed25519KeyPair::from_seed_unchecked(&[seed; 32]).unwrap();
        let public = pair.public_key().as_ref().try_into().unwrap();
        (pair, public)
    }

    fn ids() -> (TicketId, ReservationId) {
        let show = ShowId(uuid::Uuid::from_bytes([3; 16]));
        (TicketId::of(show, &[1; 10]).unwrap(), ReservationId::of(show, &[2; 10]).unwrap())
    }

    /// Printed codes must stay valid. The pages' tests read the same examples.
    #[test]
    fn the_format_is_that_of_the_examples() {
        let examples: serde_json::Value = serde_json::from_str(include_str!("short_codes.json")).unwrap();
        let ((pair, public), (ticket, group)) = (key(7), ids());
        assert_eq!(examples[ticket.to_string()], of_ticket(&pair, ticket, "Löge-3"));
        assert_eq!(examples[group.to_string()], of_group(&pair, group, 4, 0));
        for edition in [0, 3] {
            assert_eq!(
                verify(&of_group(&pair, group, 4, edition), &[public]),
                Some(Subject::Group(group, edition))
            );
        }
    }

    #[test]
    fn every_seat_fits_49_modules_and_case_does_not_matter() {
        let ((pair, public), (ticket, _)) = (key(7), ids());
        for seat in ["A1".to_owned(), "x".repeat(MAX_SEAT_BYTES), "映".repeat(40)] {
            let code = of_ticket(&pair, ticket, &seat);
            assert_eq!(common::qr::modules(&code).unwrap().len(), 49, "{seat}");
            assert_eq!(verify(&code.to_lowercase(), &[key(8).1, public]), Some(Subject::Ticket(ticket)));
        }
    }

    #[test]
    fn a_changed_cut_or_foreign_code_names_nothing() {
        let (pair, public) = key(7);
        let code = of_ticket(&pair, ids().0, "A1");
        for at in 0..code.len() {
            let other = if &code[at..=at] == "B" { "C" } else { "B" };
            assert_eq!(verify(&[&code[..at], other, &code[at + 1..]].concat(), &[public]), None);
            assert_eq!(verify(&code[..at], &[public]), None);
        }
        assert_eq!(verify(&code.replacen(TICKET, GROUP, 1), &[public]), None);
        assert_eq!(verify(&code, &[key(8).1]), None);
        assert_eq!(verify("映画", &[public]), None);
    }
}
