//! Reads the last day on which something is valid. All texts are folded.

use jiff::civil::Date;
use types::text::shortened;

use crate::dates::{self, Order};
use crate::names::{is_in, key};
use crate::row::plain;
use crate::{Question, Refusal, Report, Row};

const NEVER: &str = "never none no false noexpiry noexpiration noexpirydate noexpirationdate doesnotexpire neverexpires \
    unlimited indefinite lifetime nie nein kein keine ohne unbegrenzt unbefristet";

/// `Never`, and what databases write instead of no date.
pub(crate) fn is_no_date(text: &str) -> bool {
    is_in(NEVER, &key(text))
        || text.chars().all(|c| "0-./: ∞".contains(c))
        || ["0001-01-01", "1899-12-30", "1900-01-01", "1970-01-01"].iter().any(|zero| text.starts_with(zero))
}

/// Like [`dates::meanings`], but `30` is 2030, and a month or a year stands for its last day.
pub(crate) fn meanings(text: &str) -> Vec<(Option<Order>, Date)> {
    let in_this_century = |date: Date| {
        let is_short = date.year() < 2000 && !text.contains(&date.year().to_string());
        if is_short { date.with().year(date.year() + 100).build().unwrap_or(date) } else { date }
    };
    let days = dates::meanings(text);
    if !days.is_empty() {
        return days.into_iter().map(|(order, date)| (order, in_this_century(date))).collect();
    }
    let is_year = |part: &str| part.len() == 4 && part.starts_with('2');
    let first = match text.split(['/', '.', '-', ' ']).collect::<Vec<_>>()[..] {
        [year] if is_year(year) => format!("1.12.{year}"),
        [year, month] if is_year(year) => format!("1.{month}.{year}"),
        [month, year] => format!("1.{month}.{year}"),
        _ => return Vec::new(),
    };
    dates::meanings(&first)
        .into_iter()
        .map(|(_, date)| (None, in_this_century(date).last_of_month()))
        .collect()
}

/// Whether a folded value can mean a last day before `today`.
pub fn may_have_expired(text: &str, today: Date) -> bool {
    !is_no_date(text) && meanings(text).iter().any(|(_, last)| *last < today)
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Expiry {
    Never,
    Ahead,
    /// With the last day, for messages.
    Passed(String),
}

impl Row {
    pub fn expiry(&self, field: &str, today: Date, report: &mut Report) -> Result<Expiry, Refusal> {
        let Some((place, cell)) = self.known_cell(field) else { return Ok(Expiry::Never) };
        let Some(text) = plain(cell).filter(|text| !is_no_date(text)) else { return Ok(Expiry::Never) };
        let (mut days, written) = (meanings(&text), shortened(cell.trimmed(), 40));
        if days.iter().any(|(order, _)| *order == place.order) {
            days.retain(|(order, _)| *order == place.order);
        }
        let open = |why: Refusal| Refusal::new("bad-date", why.reason);
        let name = |order: Option<Order>| order.map_or("", Order::name);
        if days.iter().any(|(_, last)| *last < today) && days.iter().any(|(_, last)| *last >= today) {
            let text = format!("which date is `{written}` in the column for `{field}`?");
            let question = Question::new("date-order", field, self.line, &written, text);
            let question = days
                .iter()
                .fold(question, |question, (order, last)| question.choice(name(*order), last.to_string()));
            let answer = report.ask(question).map_err(open)?;
            days.retain(|(order, _)| name(*order) == answer);
        }
        Ok(match days.first() {
            Some((_, last)) if *last < today => Expiry::Passed(last.to_string()),
            Some(_) => Expiry::Ahead,
            None => {
                let text = format!("\"{written}\" is no date of expiry. Are such rows valid?");
                let question = Question::about("unknown-expiry", &written, self.line, text).valid_or_void();
                if report.ask(question).map_err(open)? == "void" {
                    Expiry::Passed(written)
                } else {
                    Expiry::Ahead
                }
            }
        })
    }
}
