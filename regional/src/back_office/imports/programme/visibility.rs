//! Decides who may see the show of a row. Of several columns, the strictest counts. Pure.

use domain::Visibility;
use tables::{Question, Report, Row, Statuses, Vocabulary};

use crate::back_office::imports::cells::{cell, quoted};
use crate::back_office::imports::status::LeftOut;
use crate::back_office::imports::words::{has_any, is_in, letters};

const PRIVATE: &str = "private privat privatvorstellung prive privee hire rental unlisted vermietung geschlossene \
    nichtoffentlich notpublic nonpublic";
const DRAFT: &str =
    "draft entwurf planned tentative provisional unpublished notpublished unveroffentlicht hidden";
/// Cinemas sell some such shows to everyone.
const DOUBTFUL: &str = "closed geschlossen members member school schools schulvorstellung schulkino press \
    pressevorfuhrung staff internal intern invitation invite corporate test canceled cancelled abgesagt";
const PUBLIC: &str = "public offentlich published visible sichtbar listed open everyone all";

/// Statuses of shows that take place, although perhaps not in public.
const STATUSES: Vocabulary = Vocabulary {
    valid: "private privat privatehire unlisted draft entwurf planned tentative provisional unpublished notpublished \
        unveroffentlicht hidden closed soldout ausverkauft available selling live veroffentlicht fewleft \
        sellingfast regular premiere preview",
    void: "postponed verschoben entfallt falltaus",
    flags: "",
};

pub fn restricts(value: &str) -> bool {
    let is_doubtful = has_any(value, DOUBTFUL) && !letters(value).contains("caption");
    is_doubtful || named(value).unwrap_or_default() != Visibility::Public
}

pub fn has_yes_and_no(values: &[&str]) -> bool {
    ["yes y true 1 ja", "no n false 0 nein"].iter().all(|list| values.iter().any(|value| is_in(list, value)))
}

pub fn may_be_private(values: &[&str]) -> bool {
    has_yes_and_no(values) || values.iter().any(|value| value.starts_with("privat"))
}

fn named(value: &str) -> Option<Visibility> {
    if is_in(DRAFT, &letters(value)) {
        Some(Visibility::Draft)
    } else if has_any(value, PRIVATE) {
        Some(Visibility::Private)
    } else {
        is_in(PUBLIC, &letters(value)).then_some(Visibility::Public)
    }
}

fn ask(row: &Row, field: &str, report: &mut Report) -> Result<Option<Visibility>, LeftOut> {
    let value = row.known(field).map_or_else(|| "-".to_owned(), |_| row.list(field).join(", "));
    let subject = format!("{}: {value}", row.column_name(field));
    let text = format!("Who may see a show with {}?", quoted(&subject));
    let question = Question::about("which-visibility", &subject, row.line, text)
        .choice("as-public", "everyone")
        .choice("as-private", "those who have its link")
        .choice("as-draft", "only managers, as a draft")
        .choice("leave-out", "leave these rows out");
    let left_out = || LeftOut::skipped("left-out", format!("you chose to leave out {}", quoted(&subject)));
    named(report.ask(question)?.trim_start_matches("as-")).map(Some).ok_or_else(left_out)
}

pub struct Audience {
    pub statuses: Statuses,
    /// The columns that say yes and never no, so that an empty cell may mean no.
    ticked: Vec<&'static str>,
}

impl Audience {
    pub fn of(rows: &[Row], report: &mut Report) -> Self {
        let has = |field: &str, flag: bool| rows.iter().any(|row| row.flag(field) == Ok(Some(flag)));
        let ticked =
            ["published", "private"].into_iter().filter(|field| has(field, true) && !has(field, false));
        Self { statuses: Statuses::of(rows, &STATUSES, report), ticked: ticked.collect() }
    }

    /// `None` if the row does not say. `stored`: that of the show, if it exists.
    pub fn read(
        &self,
        row: &Row,
        stored: Option<Visibility>,
        report: &mut Report,
    ) -> Result<Option<Visibility>, LeftOut> {
        let of_status =
            |status: &str| if letters(status) == "closed" { Some(Visibility::Draft) } else { named(status) };
        // "Published" does not open a private show, and "not private" does not publish a draft.
        let unless =
            |kept: Visibility| move |new: &Visibility| *new != Visibility::Public || stored != Some(kept);
        let stated = [
            self.statuses.values(row).filter_map(of_status).find(|new| *new != Visibility::Public),
            of_kind(row, report)?,
            self.of_flag(row, "published", report)?.filter(unless(Visibility::Private)),
            self.of_flag(row, "private", report)?.filter(unless(Visibility::Draft)),
        ];
        let strictest = [Visibility::Draft, Visibility::Private, Visibility::Public]
            .into_iter()
            .find(|visibility| stated.contains(&Some(*visibility)));
        let is_offline =
            row.known("sales_via").is_some_and(|channels| !has_any(channels, "www web online internet"));
        if is_offline && strictest.unwrap_or_default() == Visibility::Public {
            return ask(row, "sales_via", report);
        }
        Ok(strictest)
    }

    fn of_flag(
        &self,
        row: &Row,
        field: &'static str,
        report: &mut Report,
    ) -> Result<Option<Visibility>, LeftOut> {
        let column = letters(row.column_name(field));
        let is_named = |list: &str| is_in(list, column.trim_start_matches("is"));
        let (restricted, if_flag_is) = match field {
            "private" => (Visibility::Private, !is_named(PUBLIC)),
            _ => (Visibility::Draft, is_named(DRAFT)),
        };
        match row.flag(field) {
            Ok(Some(flag)) => Ok(Some(if flag == if_flag_is { restricted } else { Visibility::Public })),
            Ok(None) if !if_flag_is && self.ticked.contains(&field) => ask(row, field, report),
            Ok(None) => Ok(None),
            // The day of the publication, or a number of seats.
            Err(_) if cell(row, field).contains(|c: char| c.is_ascii_digit()) => Ok(None),
            Err(_) => {
                named(cell(row, field)).map_or_else(|| ask(row, field, report), |known| Ok(Some(known)))
            }
        }
    }
}

/// Most kinds of shows, such as `Matinee`, say nothing about who may come.
fn of_kind(row: &Row, report: &mut Report) -> Result<Option<Visibility>, LeftOut> {
    let Some(value) = row.known("visibility") else { return Ok(None) };
    let must_say = has_any(row.column_name("visibility"), "visibility sichtbarkeit");
    match named(value) {
        None if must_say || restricts(value) => ask(row, "visibility", report),
        known => Ok(known),
    }
}
