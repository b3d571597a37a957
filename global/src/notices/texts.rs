//! Composes notices about orders: a text message that mostly fits into 160 characters, and a mail with a link to
//! the tickets. The words are in `locales/*/notices.ftl`.

use common::proto::notices::Notice;
use locales::Locale;

use super::wording::{MAX_MAIL_LINE_CHARS, MAX_MAIL_SEATS, MAX_NAME_CHARS, Wording, seats, truncate};
use super::{ValidNotice, details};
use crate::outbox::notice::Kind;
use crate::outbox::texts::tickets_link;

const MAX_SEATS: usize = 8;

pub fn message(locale: Locale, valid: &ValidNotice<'_>) -> String {
    let notice = valid.notice;
    let texts = &Wording { locale, formats: None };
    let name = |text: &str| truncate(text, MAX_NAME_CHARS);
    let values = [
        ("title", name(&notice.title)),
        ("time", texts.moment(&notice.starts_at_local)),
        ("cinema", name(&notice.cinema)),
        ("hall", name(hall(notice))),
        ("seats", seats(texts, &notice.seats, MAX_SEATS)),
        ("old_seats", seats(texts, &notice.was_seats, MAX_SEATS)),
        ("previous", previous_time(texts, notice, "parts.previous_in_message")),
        ("reference", name(&notice.reference)),
        ("deadline", deadline(texts, notice)),
    ];
    render(locale, valid.kind, "message", &values)
}

/// The body of a mail. `link_url` is the base URL of the customers' pages, or empty.
pub fn mail(locale: Locale, valid: &ValidNotice<'_>, link_url: &str) -> String {
    let notice = valid.notice;
    let texts = &Wording::of(locale, notice);
    let line = |text: &str| truncate(text, MAX_MAIL_LINE_CHARS);
    let reference = line(&notice.reference);
    let total = match notice.total.as_str() {
        "" => String::new(),
        total => format!("\n{}", locale.format("parts.total", &[("amount", &texts.money(total))])),
    };
    let tickets = match (link_url.trim_end_matches('/'), valid.reservation, valid.user()) {
        // Without an account there is no page with the tickets.
        (_, _, None) => {
            let attached = valid.order.as_ref().map(|_| locale.text("parts.tickets_attached"));
            let at_cinema = locale.format("parts.tickets_at_cinema", &[("reference", &reference)]);
            attached.into_iter().chain([at_cinema]).collect::<Vec<_>>().join("\n\n")
        }
        ("", ..) | (_, None, _) => locale.text("parts.tickets_in_account"),
        (base, Some(reservation), Some(_)) => {
            let link = tickets_link(base, reservation);
            locale.format("parts.tickets_link", &[("link", &link)])
        }
    };
    let values = [
        ("title", line(&notice.title)),
        ("time", texts.moment(&notice.starts_at_local)),
        ("cinema", place(texts, valid)),
        ("hall", line(hall(notice))),
        ("seats", seats(texts, &notice.seats, MAX_MAIL_SEATS)),
        ("old_seats", seats(texts, &notice.was_seats, MAX_MAIL_SEATS)),
        ("previous", previous_time(texts, notice, "parts.previous_in_mail")),
        ("reference", reference),
        ("new_time", previous_time(texts, notice, "parts.new_time")),
        ("tickets", tickets),
        ("deadline", deadline(texts, notice)),
        ("page", page(texts, valid, link_url)),
        ("total", food(texts, valid) + total.as_str()),
        ("old_show", old_show(texts, notice)),
        ("details", details::paragraphs(texts, valid)),
    ];
    render(locale, valid.kind, "body", &values) + "\n"
}

/// How the paragraph with the show and the seats begins in every language.
pub fn summary(locale: Locale, notice: &Notice) -> String {
    let time = Wording::of(locale, notice).moment(&notice.starts_at_local);
    format!("{}\n{time}\n", truncate(&notice.title, MAX_MAIL_LINE_CHARS))
}

/// The cinema. With a ticket also what that shows in HTML: the address, the version and the hall.
fn place(texts: &Wording, valid: &ValidNotice<'_>) -> String {
    let mut lines = vec![valid.notice.cinema.clone()];
    if let Some((order, formats)) = valid.order.as_ref().zip(texts.formats) {
        lines.insert(0, papers::facts::line(&order.facts, formats.locale));
        lines.push(order.address.clone());
        lines.extend(
            (valid.kind != Kind::HallChanged)
                .then(|| format!("{}: {}", formats.locale.text("ticket.hall"), order.hall)),
        );
    }
    let stated = lines.iter().filter(|line| !line.is_empty());
    stated.map(|line| truncate(line, details::MAX_FACTS_CHARS)).collect::<Vec<_>>().join("\n")
}

fn food(texts: &Wording, valid: &ValidNotice<'_>) -> String {
    match valid.order.as_ref().filter(|order| !order.food.is_empty()).zip(texts.formats) {
        Some((order, formats)) => {
            format!(
                "\n{}: {}",
                formats.locale.text("ticket.food"),
                truncate(&order.food_line(), details::MAX_FACTS_CHARS)
            )
        }
        None => String::new(),
    }
}

fn deadline(texts: &Wording, notice: &Notice) -> String {
    notice.details.as_ref().map(|details| texts.moment(&details.pay_by_local)).unwrap_or_default()
}

/// The paragraph with the link to an unpaid reservation, if its customer can open one.
fn page(texts: &Wording, valid: &ValidNotice<'_>, link_url: &str) -> String {
    let linked = valid.reservation.filter(|_| valid.user().is_some() && !link_url.is_empty());
    let paragraph =
        |id| texts.locale.format("parts.reservation_link", &[("link", &tickets_link(link_url, id))]);
    linked.map(|id| paragraph(id) + "\n\n").unwrap_or_default()
}

fn hall(notice: &Notice) -> &str {
    notice.details.as_ref().map_or("", |details| details.hall.as_str())
}

/// The film and the time of the tickets that were given back in an exchange, if they are known.
fn old_show(texts: &Wording, notice: &Notice) -> String {
    let title = notice.details.as_ref().map(|details| truncate(&details.was_title, MAX_MAIL_LINE_CHARS));
    let time = texts.moment(&notice.was_starts_at_local);
    let known = title.filter(|title| !title.is_empty());
    known
        .map(|title| texts.locale.format("parts.old_show", &[("title", &title), ("time", &time)]))
        .unwrap_or_default()
}

fn render(locale: Locale, kind: Kind, part: &str, values: &[(&str, String)]) -> String {
    let values: Vec<(&str, &str)> = values.iter().map(|(name, value)| (*name, value.as_str())).collect();
    locale.format(&format!("{}.{part}", kind.as_str()), &values)
}

/// The previous time in the text `id`, if it is known.
fn previous_time(texts: &Wording, notice: &Notice, id: &str) -> String {
    match notice.was_starts_at_local.as_str() {
        "" => String::new(),
        local => texts.locale.format(id, &[("time", &texts.moment(local))]),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use common::proto::notices::{Details, Refund, Ticket};
    use common::{ReservationId, ShowId, UserId};

    fn notice(kind: Kind) -> Notice {
        let show = ShowId::new(&"eu".parse().unwrap());
        Notice {
            id: common::clock::uuid_v7().to_string(),
            at_micros: common::clock::now().as_microsecond(),
            user_id: UserId::new().to_string(),
            kind: kind.as_str().into(),
            reservation_id: ReservationId::new(show, common::clock::now(), 7).to_string(),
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

    fn english() -> Locale {
        Locale::default()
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
            let subject = english().text(&format!("{}.subject", kind.as_str()));
            assert!(subject.is_ascii() && text.lines().all(|line| line.len() < 900));
            let link =
                format!("\nhttps://tickets.example/account/tickets?reservation={}\n", notice.reservation_id);
            let is_loss = matches!(
                kind,
                Kind::ShowCanceled
                    | Kind::OrderCanceled
                    | Kind::OrderRefunded
                    | Kind::RefundOwed
                    | Kind::SeatsReleased
            );
            assert_eq!(text.contains(&link), !is_loss, "{text}");
            assert_eq!(
                text.contains("2027-02-28 18:00"),
                matches!(
                    kind,
                    Kind::ShowRescheduled | Kind::HallChanged | Kind::SeatsKept | Kind::SeatsOffered
                ),
                "{text}"
            );
            assert_eq!(
                text.contains("\nTotal: 21.90 EUR\n"),
                matches!(
                    kind,
                    Kind::OrderConfirmed | Kind::TicketsExchanged | Kind::SeatsKept | Kind::SeatsOffered
                ),
                "{text}"
            );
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
            title: "A\r\n.\r\nB\u{2028}C\u{202e}".into(),
            cinema: "x".repeat(5_000),
            seats: (0..5_000).map(|n| format!("A{n}")).collect(),
            ..notice(Kind::OrderConfirmed)
        };
        let text = mail(english(), &ValidNotice::parse(&odd).unwrap(), "");
        assert!(!text.contains(['\u{2028}', '\u{202e}']), "{text}");
        assert!(!text.contains("\n.") && text.lines().all(|line| line.len() < 900), "{text}");
    }

    fn refund(amount: &str, way: &str) -> Refund {
        Refund { amount: amount.into(), way: way.into(), reference: String::new() }
    }

    fn mail_with(locale: Locale, kind: Kind, details: Details) -> String {
        let notice = Notice { details: Some(details), ..notice(kind) };
        mail(locale, &ValidNotice::parse(&notice).unwrap(), "")
    }

    #[test]
    fn a_cancellation_states_seats_amounts_and_where_the_money_goes() {
        let details = Details {
            refunds: vec![refund("12.00 EUR", "cash_owed"), refund("3.50 EUR", "gift_card")],
            fee: "1.00 EUR".into(),
            items: vec!["2 x Pop\ncorn".into()],
            valid_seats: vec!["A3".into()],
            ..Details::default()
        };
        let expected = "Seats: A1 A2\n\nCanceled food and drink:\n2 x Pop corn\n\nA fee of 1.00 EUR was deducted.\n\
                        12.00 EUR is waiting for you in cash: fetch it at the counter, with the reference ABCD2345.\n\
                        3.50 EUR is credited to your gift card, unless the card is blocked.\n\n\
                        Your tickets for A3 stay valid.\n\nMarquee\n";
        let text = mail_with(english(), Kind::OrderCanceled, details);
        assert!(text.ends_with(expected), "{text}");
        assert!(
            mail_with(english(), Kind::OrderCanceled, Details::default()).contains("No money goes back.")
        );
    }

    #[test]
    fn a_confirmation_states_the_facts_of_the_show() {
        let (attributes, note) = (vec!["relaxed".into()], "With a talk".into());
        let facts = Some(common::proto::notices::ShowFacts { attributes, note, ..Default::default() });
        let text = mail_with(
            Locale::negotiate(["de"]),
            Kind::OrderConfirmed,
            Details { facts, ..Details::default() },
        );
        assert!(text.contains("\n\nReizarme Vorstellung\nWith a talk\n\n"), "{text}");
    }

    #[test]
    fn a_move_names_the_hall_and_places_are_counted() {
        let details = Some(Details { hall: "Blue".into(), ..Details::default() });
        let seats = ["#7", "#8", "#W1"].map(String::from).into();
        let moved = Notice { details, seats, ..notice(Kind::HallChanged) };
        let text = mail(english(), &ValidNotice::parse(&moved).unwrap(), "");
        assert!(text.contains("Hall: Blue\nSeats: 2 x free seating, 1 x wheelchair place\n"), "{text}");
    }

    #[test]
    fn a_refund_does_not_call_its_food_canceled() {
        let details = Details { items: vec!["Cola".into()], ..Details::default() };
        let text = mail_with(english(), Kind::OrderRefunded, details);
        assert!(text.contains("\n\nFood and drink in this refund:\nCola\n\n"), "{text}");
    }

    #[test]
    fn every_language_states_each_way_of_a_refund_differently() {
        let ways =
            ["card", "gift_card", "cash", "cash_owed", "cash_of_exchange", "original", "owed", "manual"];
        for tag in ["en", "de", "fr", "ja", "pl", "zh"] {
            for kind in Kind::ALL.into_iter().filter(|kind| *kind != Kind::SeatsMoved) {
                let of_way = |way| {
                    let details = Details { refunds: vec![refund("1.250 KWD", way)], ..Details::default() };
                    mail_with(Locale::negotiate([tag]), kind, details)
                };
                let mails = std::collections::BTreeSet::from(ways.map(of_way));
                assert_eq!(mails.len(), ways.len(), "{tag} {kind:?}");
                assert!(
                    mails.iter().all(|text| text.contains("1.250 KWD") && !text.contains('{')),
                    "{mails:?}"
                );
            }
        }
    }

    #[test]
    fn mails_name_the_old_show_the_right_to_cancel_and_attached_tickets() {
        let details =
            Details { was_title: "Metropolis".into(), paid: "5.00 EUR".into(), ..Details::default() };
        let text = mail_with(english(), Kind::TicketsExchanged, details);
        for fact in ["tickets for F7 (Metropolis, 2027-02-28 18:00) are no longer", "difference of 5.00 EUR"]
        {
            assert!(text.contains(fact), "{fact} in {text}");
        }
        let details =
            Details { full_refund_until_local: "2027-03-01T20:15:00+01:00".into(), ..Details::default() };
        let text = mail_with(english(), Kind::ShowRescheduled, details);
        assert!(
            text.contains("cancel until 2027-03-01 20:15 and get a full refund, with all fees"),
            "{text}"
        );
        let ticket = Some(Ticket { order: r#"{"hall": "Blue"}"#.into(), ..Ticket::default() });
        let details = Some(Details { ticket, shop: Some(Default::default()), ..Details::default() });
        let (user_id, address) = (String::new(), "ada@example.org".into());
        let guest = Notice { user_id, address, details, ..notice(Kind::OrderConfirmed) };
        let text = mail(english(), &ValidNotice::parse(&guest).unwrap(), "");
        assert!(text.contains("Your tickets are attached") && text.contains("Hall: Blue\n"), "{text}");
    }

    #[test]
    fn a_notice_is_written_in_the_customers_language() {
        let notice = notice(Kind::ShowRescheduled);
        let valid = ValidNotice::parse(&notice).unwrap();
        let german = Locale::negotiate(["de-CH"]);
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
