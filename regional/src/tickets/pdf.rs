//! A printable ticket: one A5 page with a text for people and the QR code for check-in. A ticket that no longer admits
//! is marked as void, and has no code.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use common::language::{Translations, accepted};
use common::places::{is_anonymous, is_wheelchair_place};
use common::qr;
use jiff::civil::DateTime;
use pdf_writer::{Content, Filter, Finish, Name, Pdf, Rect, Ref, TextStr};
use serde::Deserialize;
use show::TicketStatus;

use super::fonts::{Fonts, packed, resource_name};
use super::http::TicketView;
use super::typesetting::{Column, Style, Typesetter, typesetter};

/// In points, 1/72 inch.
const WIDTH: f32 = 419.53;
const HEIGHT: f32 = 595.28;
const MARGIN: f32 = 42.0;
const CODE_SIDE: f32 = 210.0;

/// The words on a ticket; `texts/tickets.toml` describes them.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Texts {
    time: String,
    seat: String,
    free_seating: String,
    wheelchair_place: String,
    booking: String,
    void: String,
    categories: BTreeMap<String, String>,
}

static TEXTS: LazyLock<Translations<Texts>> = LazyLock::new(|| {
    let texts = toml::from_str(include_str!("../../texts/tickets.toml"));
    Translations::new(texts.expect("a test reads the same constant"))
});

/// `languages`: the value of an `Accept-Language` header, or empty.
pub fn pdf(ticket: &TicketView, languages: &str) -> anyhow::Result<Vec<u8>> {
    let mut typesetter = typesetter();
    let pdf = page(&mut typesetter, ticket, languages);
    match pdf {
        Err(error) if typesetter.forget_installed_fonts() => {
            tracing::warn!(%error, "an installed font cannot be embedded; printing tickets without installed fonts");
            page(&mut typesetter, ticket, languages)
        }
        pdf => pdf,
    }
}

fn page(typesetter: &mut Typesetter, ticket: &TicketView, languages: &str) -> anyhow::Result<Vec<u8>> {
    let (mut content, mut fonts) = (Content::new(), Fonts::default());
    let texts = texts(typesetter, languages);
    write(typesetter, &mut content, &mut fonts, ticket, texts);
    match ticket.status {
        TicketStatus::Valid | TicketStatus::Admitted => draw_code(&mut content, &ticket.token)?,
        TicketStatus::Canceled | TicketStatus::Refunded => {
            mark_void(typesetter, &mut content, &mut fonts, texts)
        }
    }

    let name = if is_anonymous(&ticket.seat) { &ticket.reference } else { &ticket.seat };
    let title = format!("{}, {name}", ticket.show.title);
    let [catalog, pages, page, contents, info] = references(0);
    let mut pdf = Pdf::new();
    pdf.catalog(catalog).pages(pages);
    pdf.pages(pages).kids([page]).count(1);
    pdf.document_info(info).title(TextStr(&title));
    let mut sheet = pdf.page(page);
    sheet.parent(pages).media_box(Rect::new(0.0, 0.0, WIDTH, HEIGHT)).contents(contents);
    let mut resources = sheet.resources();
    let mut named = resources.fonts();
    for font in 0..fonts.len() {
        let [reference, ..] = references(font + 1);
        named.pair(Name(resource_name(font).as_bytes()), reference);
    }
    named.finish();
    resources.finish();
    sheet.finish();
    for font in 0..fonts.len() {
        fonts.write(font, typesetter.fonts(), &mut pdf, references(font + 1))?;
    }
    pdf.stream(contents, &packed(&content.finish())?).filter(Filter::FlateDecode);
    Ok(pdf.finish())
}

/// The references of the page, and of each font.
fn references(group: usize) -> [Ref; 5] {
    std::array::from_fn(|index| Ref::new(i32::try_from(group * 5 + index + 1).expect("there are few")))
}

/// The texts in the first accepted language that exists and for which there is a font.
fn texts(typesetter: &mut Typesetter, languages: &str) -> &'static Texts {
    let mut known = accepted(languages).into_iter().filter_map(|tag| TEXTS.find(tag));
    known.find(|texts| typesetter.can_print(&texts.seat)).unwrap_or(TEXTS.english())
}

fn write(
    typesetter: &mut Typesetter,
    content: &mut Content,
    fonts: &mut Fonts,
    ticket: &TicketView,
    texts: &Texts,
) {
    let show = &ticket.show;
    let plain = |size| Style { size, bold: false, max_lines: 1 };
    let bold = |size, max_lines| Style { size, bold: true, max_lines };
    let category =
        ticket.category_label.as_ref().or(texts.categories.get(&ticket.category)).unwrap_or(&ticket.category);
    let proof = ticket.proof.clone().unwrap_or_default();
    let booking = texts.booking.replace("{reference}", &ticket.reference);
    let facts = show.facts();
    let version = facts.line(TEXTS.tag_of(texts));
    let small = |max_lines| Style { size: 8.0, bold: false, max_lines };
    let mut column = Column { left: MARGIN, top: HEIGHT - MARGIN, width: WIDTH - 2.0 * MARGIN };
    for (style, text) in [
        (plain(11.0), &show.cinema_name),
        (plain(8.0), &ticket.address),
        (bold(22.0, 3), &show.title),
        (small(2), &version),
        (plain(13.0), &format!("{}, {}", local_time(&show.starts_at_local, &texts.time), show.hall_name)),
        (bold(20.0, 1), &seat(texts, &ticket.seat)),
        (plain(11.0), &format!("{category}. {booking}")),
        (plain(8.0), &proof),
        (small(3), &facts.note),
    ] {
        if !text.is_empty() {
            column.top = typesetter.draw(content, fonts, text, style, column);
        }
    }
    column.top = MARGIN;
    typesetter.draw(content, fonts, &ticket.id.to_string(), plain(7.0), column);
}

fn seat(texts: &Texts, name: &str) -> String {
    if is_wheelchair_place(name) {
        texts.wheelchair_place.clone()
    } else if is_anonymous(name) {
        texts.free_seating.clone()
    } else {
        texts.seat.replace("{seat}", name)
    }
}

/// The start in the cinema's local time, in a format for strftime.
fn local_time(local: &str, format: &str) -> String {
    let minutes = local.get(..16).unwrap_or(local);
    minutes.parse::<DateTime>().map_or_else(|_| minutes.to_owned(), |time| time.strftime(format).to_string())
}

/// Draws the QR code centred in the lower half. The paper around it is its quiet zone.
fn draw_code(content: &mut Content, token: &str) -> anyhow::Result<()> {
    let modules = qr::modules(token)?;
    let (left, bottom) = ((WIDTH - CODE_SIDE) / 2.0, MARGIN * 1.5);
    #[expect(clippy::cast_precision_loss, reason = "a code has at most 177 modules a side")]
    let side = CODE_SIDE / modules.len() as f32;
    content.set_fill_gray(0.0);
    for (row, dark) in modules.iter().rev().enumerate() {
        for (column, _) in dark.iter().enumerate().filter(|(_, dark)| **dark) {
            #[expect(clippy::cast_precision_loss, reason = "a code has at most 177 modules a side")]
            let (x, y) = (left + column as f32 * side, bottom + row as f32 * side);
            content.rect(x, y, side, side);
        }
    }
    content.fill_nonzero();
    Ok(())
}

/// Writes the word between two bars, where the QR code would be.
fn mark_void(typesetter: &mut Typesetter, content: &mut Content, fonts: &mut Fonts, texts: &Texts) {
    const BAR: f32 = 6.0;
    let column = Column { left: MARGIN, top: MARGIN + CODE_SIDE, width: WIDTH - 2.0 * MARGIN };
    let below =
        typesetter.draw(content, fonts, &texts.void, Style { size: 48.0, bold: true, max_lines: 1 }, column);
    for bottom in [column.top - BAR, below - 5.0 * BAR] {
        content.rect(column.left, bottom, column.width, BAR);
    }
    content.fill_nonzero();
}

#[cfg(test)]
mod tests {
    use common::{CinemaId, ReservationId, ShowId, TicketId};

    use super::*;
    use crate::reservations::view::ShowBrief;

    fn ticket(title: &str) -> TicketView {
        let (region, now) = ("eu".parse().unwrap(), common::clock::now());
        let show_id = ShowId::new(&region);
        TicketView {
            id: TicketId::new(show_id, now, 7),
            reservation_id: ReservationId::new(show_id, now, 7),
            reference: "K7QM2XPD".into(),
            show_id,
            seat: "Balkon-12a".into(),
            category: "student".into(),
            category_label: None,
            proof: None,
            status: TicketStatus::Valid,
            token: "x".repeat(300),
            code: String::new(),
            admitted_at: None,
            outside: false,
            show: ShowBrief {
                title: title.into(),
                cinema_id: CinemaId::new(&region),
                cinema_name: "Kino Wisła".into(),
                hall_name: "Sala Ż".into(),
                starts_at: now,
                starts_at_local: "2027-03-01T20:15:00+01:00".into(),
                ..ShowBrief::of(&show::testing::Stage::new().show)
            },
            address: "Nowy Świat 63, 00-042 Warszawa".into(),
        }
    }

    /// The page without installed fonts. Its tables of characters are not compressed.
    fn printed(title: &str, languages: &str) -> String {
        let mut typesetter = Typesetter::new(Default::default());
        String::from_utf8_lossy(&page(&mut typesetter, &ticket(title), languages).unwrap()).into_owned()
    }

    #[test]
    fn every_letter_of_a_title_can_be_copied_from_the_page() {
        for title in ["Zażółć gęślą jaźń", "Οδύσσεια", "Ёлки", "בית לחם", "مدرسة"]
        {
            let page = printed(title, "");
            for letter in title.chars() {
                assert!(page.contains(&format!("> <{:04X}>", u32::from(letter))), "{letter} of {title}");
            }
        }
        // Without a font, the rest of the ticket is printed.
        assert!(printed("映画 🎬", "").contains(&format!("> <{:04X}>", u32::from('ł'))));
        assert!(printed("", "").ends_with("%%EOF"));
    }

    #[test]
    fn words_are_in_the_first_language_that_can_be_printed() {
        let has = |languages: &str, letter| {
            printed("A", languages).contains(&format!("> <{:04X}>", u32::from(letter)))
        };
        assert!(has("fr-FR, en;q=0.5", 'É') && !has("en", 'É'), "Étudiant");
        assert!(has("ja, fr", 'É'), "there is no font for Japanese");
    }

    #[test]
    fn a_ticket_that_no_longer_admits_is_marked_and_has_no_code() {
        let (mut typesetter, mut ticket) = (Typesetter::new(Default::default()), ticket("A"));
        for (status, is_void) in [
            (TicketStatus::Valid, false),
            (TicketStatus::Admitted, false),
            (TicketStatus::Canceled, true),
            (TicketStatus::Refunded, true),
        ] {
            let [one, other] = ["one", "other"].map(|token| {
                (ticket.status, ticket.token) = (status, token.into());
                page(&mut typesetter, &ticket, "de").unwrap()
            });
            let has_word = String::from_utf8_lossy(&one).contains(&format!("> <{:04X}>", u32::from('Ü')));
            assert_eq!((has_word, one == other), (is_void, is_void), "{status:?}");
        }
    }

    #[test]
    fn the_facts_of_the_show_are_printed() {
        let mut ticket = ticket("A");
        (ticket.show.attributes, ticket.show.note) = (vec!["sign_language".into()], Some("Ω".into()));
        let page = page(&mut Typesetter::new(Default::default()), &ticket, "de").unwrap();
        for letter in ['ä', 'Ω'] {
            assert!(
                String::from_utf8_lossy(&page).contains(&format!("> <{:04X}>", u32::from(letter))),
                "{letter}"
            );
        }
    }

    #[test]
    fn a_place_in_free_seating_has_no_name() {
        let printed = ["A1", "#17", "#W2", "#W-2"].map(|name| seat(TEXTS.english(), name));
        assert_eq!(printed, ["Seat A1", "Free seating", "Wheelchair place", "Seat #W-2"]);
    }

    #[test]
    fn every_language_has_all_words() {
        for tag in ["en", "de", "fr", "ja", "pl", "zh"] {
            let texts = TEXTS.find(tag).unwrap();
            assert!(texts.seat.contains("{seat}") && texts.booking.contains("{reference}"), "{tag}");
            assert_eq!(texts.categories.len(), 4, "{tag}");
        }
    }

    #[test]
    fn times_are_written_as_in_the_customers_country() {
        let time = |tag: &str| local_time("2027-03-01T20:15:00+01:00", &TEXTS.find(tag).unwrap().time);
        assert_eq!((time("en").as_str(), time("fr").as_str()), ("2027-03-01 20:15", "01/03/2027 à 20 h 15"));
        assert_eq!(
            (time("ja").as_str(), time("pl").as_str()),
            ("2027年3月1日 20:15", "01.03.2027, godz. 20:15")
        );
    }
}
