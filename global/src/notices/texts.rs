//! Composes notices about orders: a text message that mostly fits into 160 characters, and a mail with a link to
//! the tickets. The words are in `texts/*.toml`.

use common::proto::notices::Notice;
use jiff::civil::DateTime;

use super::{Kind, ValidNotice};
use crate::language::{self, Texts, fill};

const MAX_NAME_CHARS: usize = 40;
const MAX_SEATS: usize = 8;
/// Maximum length of the title, the cinema and the reference in a mail.
const MAX_MAIL_LINE_CHARS: usize = 200;
const MAX_MAIL_SEATS: usize = 60;

/// The texts of a kind of notice.
pub fn of_kind(texts: &'static Texts, kind: Kind) -> &'static language::Notice {
    match kind {
        Kind::OrderConfirmed => &texts.order_confirmed,
        Kind::ShowCanceled => &texts.show_canceled,
        Kind::ShowRescheduled => &texts.show_rescheduled,
        Kind::SeatsMoved => &texts.seats_moved,
        Kind::TicketsExchanged => &texts.tickets_exchanged,
    }
}

pub fn message(texts: &'static Texts, valid: &ValidNotice<'_>) -> String {
    let notice = valid.notice;
    let name = |text: &str| truncate(text, MAX_NAME_CHARS);
    let values = [
        ("title", name(&notice.title)),
        ("time", local_time(texts, &notice.starts_at_local)),
        ("cinema", name(&notice.cinema)),
        ("seats", seats(texts, &notice.seats, MAX_SEATS)),
        ("old_seats", seats(texts, &notice.was_seats, MAX_SEATS)),
        ("previous", previous_time(texts, notice, &texts.parts.previous_in_message)),
        ("reference", name(&notice.reference)),
    ];
    fill_all(&of_kind(texts, valid.kind).message, &values)
}

/// The body of a mail. `link_url` is the base URL of the customers' pages, or empty.
pub fn mail(texts: &'static Texts, valid: &ValidNotice<'_>, link_url: &str) -> String {
    let notice = valid.notice;
    let line = |text: &str| truncate(text, MAX_MAIL_LINE_CHARS);
    let reference = line(&notice.reference);
    let total = match notice.total.as_str() {
        "" => String::new(),
        total => fill(&texts.parts.total, &[("amount", &line(total))]),
    };
    let tickets = match (link_url.trim_end_matches('/'), valid.reservation, valid.user()) {
        // Without an account there is no page with the tickets; the cinema has them.
        (_, _, None) => fill(&texts.parts.tickets_at_cinema, &[("reference", &reference)]),
        ("", ..) | (_, None, _) => texts.parts.tickets_in_account.clone(),
        (base, Some(reservation), Some(_)) => {
            let link = format!("{base}/account/tickets?reservation={reservation}");
            fill(&texts.parts.tickets_link, &[("link", &link)])
        }
    };
    let values = [
        ("title", line(&notice.title)),
        ("time", local_time(texts, &notice.starts_at_local)),
        ("cinema", line(&notice.cinema)),
        ("seats", seats(texts, &notice.seats, MAX_MAIL_SEATS)),
        ("old_seats", seats(texts, &notice.was_seats, MAX_MAIL_SEATS)),
        ("previous", previous_time(texts, notice, &texts.parts.previous_in_mail)),
        ("reference", reference),
        ("tickets", tickets),
        ("total", total),
    ];
    fill_all(&of_kind(texts, valid.kind).body, &values)
}

fn fill_all(template: &str, values: &[(&str, String)]) -> String {
    let values: Vec<(&str, &str)> = values.iter().map(|(name, value)| (*name, value.as_str())).collect();
    fill(template, &values)
}

/// A single line, truncated to `longest` characters.
fn truncate(text: &str, longest: usize) -> String {
    let line: String = text.chars().map(|c| if c.is_control() { ' ' } else { c }).collect();
    match line.char_indices().nth(longest) {
        None => line,
        Some((end, _)) => format!("{}...", line[..end].trim_end()),
    }
}

/// The local time of the cinema, such as `2027-03-01 20:15`, in the language's format.
fn local_time(texts: &Texts, local: &str) -> String {
    let minutes: String = local.chars().take(16).collect();
    match minutes.parse::<DateTime>() {
        Ok(time) => time.strftime(&texts.time).to_string(),
        Err(_) => minutes.chars().map(|c| if c == 'T' || c.is_control() { ' ' } else { c }).collect(),
    }
}

/// The previous time in this template, if it is known.
fn previous_time(texts: &Texts, notice: &Notice, template: &str) -> String {
    match notice.was_starts_at_local.as_str() {
        "" => String::new(),
        local => fill(template, &[("time", &local_time(texts, local))]),
    }
}

fn seats(texts: &Texts, names: &[String], most: usize) -> String {
    let named: Vec<String> = names.iter().take(most).map(|name| truncate(name, MAX_NAME_CHARS)).collect();
    let named = named.join(" ");
    match names.len().saturating_sub(most) {
        0 => named,
        more => fill(&texts.parts.more_seats, &[("seats", &named), ("count", &more.to_string())]),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use common::{ReservationId, ShowId, UserId};
    use jiff::Timestamp;

    fn notice(kind: Kind) -> Notice {
        let show = ShowId::new(&"eu".parse().unwrap());
        Notice {
            id: uuid::Uuid::now_v7().to_string(),
            at_micros: Timestamp::now().as_microsecond(),
            user_id: UserId::new().to_string(),
            kind: kind.as_str().into(),
            reservation_id: ReservationId::new(show, Timestamp::now(), 7).to_string(),
            reference: "ABCD2345".into(),
            title: "The Wizard of Oz".into(),
            starts_at_local: "2027-03-01T20:15:00+01:00".into(),
            was_starts_at_local: "2027-02-28T18:00:00+01:00".into(),
            cinema: "Lichtburg".into(),
            seats: vec!["A1".into(), "A2".into()],
            was_seats: vec!["F7".into()],
            total: "21.90 EUR".into(),
            ..Notice::default()
        }
    }

    fn english() -> &'static Texts {
        language::texts([])
    }

    fn message_for(kind: Kind) -> String {
        message(english(), &ValidNotice::parse(&notice(kind)).unwrap())
    }

    #[test]
    fn messages_are_short_and_name_film_time_and_cinema() {
        assert_eq!(
            message_for(Kind::OrderConfirmed),
            "Marquee: The Wizard of Oz, 2027-03-01 20:15, Lichtburg. Paid: A1 A2. Booking ABCD2345."
        );
        assert_eq!(
            message_for(Kind::ShowCanceled),
            "Marquee: canceled by the cinema: The Wizard of Oz, 2027-03-01 20:15, Lichtburg. Booking ABCD2345: your \
             money goes back."
        );
        assert_eq!(
            message_for(Kind::ShowRescheduled),
            "Marquee: new time: The Wizard of Oz, 2027-03-01 20:15, Lichtburg, not 2027-02-28 18:00. Booking ABCD2345."
        );
        assert_eq!(
            message_for(Kind::SeatsMoved),
            "Marquee: other seats for The Wizard of Oz, 2027-03-01 20:15, Lichtburg: A1 A2. Booking ABCD2345."
        );
        let long = Notice {
            title: "\u{e9}\n".repeat(500),
            seats: (0..100).map(|n| format!("A{n}")).collect(),
            ..notice(Kind::OrderConfirmed)
        };
        let text = message(english(), &ValidNotice::parse(&long).unwrap());
        assert!(text.chars().count() < 200 && !text.chars().any(char::is_control), "{text}");
        assert!(text.contains("A7 and 92 more"), "{text}");
    }

    #[test]
    fn mails_contain_all_facts_and_a_link_to_the_tickets() {
        for kind in Kind::ALL {
            let notice = notice(kind);
            let valid = ValidNotice::parse(&notice).unwrap();
            let text = mail(english(), &valid, "https://tickets.example/");
            for fact in
                ["ABCD2345", "The Wizard of Oz\n", "2027-03-01 20:15\n", "Lichtburg\n", "Seats: A1 A2\n"]
            {
                assert!(text.contains(fact), "{kind:?}: {fact} in {text}");
            }
            assert!(of_kind(english(), kind).subject.is_ascii() && text.lines().all(|line| line.len() < 900));
            let link =
                format!("\nhttps://tickets.example/account/tickets?reservation={}\n", notice.reservation_id);
            assert_eq!(text.contains(&link), kind != Kind::ShowCanceled, "{text}");
            assert_eq!(text.contains("2027-02-28 18:00"), kind == Kind::ShowRescheduled, "{text}");
            assert_eq!(text.contains("\nTotal: 21.90 EUR\n"), kind == Kind::OrderConfirmed, "{text}");
            assert_eq!(
                text.contains("F7"),
                matches!(kind, Kind::SeatsMoved | Kind::TicketsExchanged),
                "{text}"
            );
            assert!(!mail(english(), &valid, "").contains("http"));
            let guest =
                Notice { user_id: String::new(), address: "ada@example.org".into(), ..notice.clone() };
            let text = mail(english(), &ValidNotice::parse(&guest).unwrap(), "https://tickets.example");
            assert!(!text.contains("http"), "a guest cannot open a page that needs an account: {text}");
            let before = Notice { was_starts_at_local: String::new(), ..notice };
            let text = mail(english(), &ValidNotice::parse(&before).unwrap(), "");
            assert!(!text.contains("it was") && !text.contains("()"), "{text}");
        }
        // No name can start a new line or make a line too long.
        let odd = Notice {
            title: "A\r\n.\r\nB".into(),
            cinema: "x".repeat(5_000),
            seats: (0..5_000).map(|n| format!("A{n}")).collect(),
            ..notice(Kind::OrderConfirmed)
        };
        let text = mail(english(), &ValidNotice::parse(&odd).unwrap(), "");
        assert!(!text.contains("\n.") && text.lines().all(|line| line.len() < 900), "{text}");
    }

    #[test]
    fn a_notice_is_written_in_the_customers_language() {
        let notice = notice(Kind::ShowRescheduled);
        let valid = ValidNotice::parse(&notice).unwrap();
        let german = language::texts([Some("de-CH")]);
        assert_eq!(
            message(german, &valid),
            "Marquee: neue Zeit: The Wizard of Oz, 01.03.2027, 20:15 Uhr, Lichtburg, nicht 28.02.2027, 18:00 Uhr. \
             Buchung ABCD2345."
        );
        let text = mail(german, &valid, "https://tickets.example");
        for fact in ["(bisher 28.02.2027, 18:00 Uhr)", "Plätze: A1 A2\n", "Ihre Tickets finden Sie hier:"] {
            assert!(text.contains(fact), "{fact} in {text}");
        }
    }
}
