//! Age ratings in imported lists: what is a score instead, and the ratings of two boards. Pure.

use common::catalogue::AgeRating;
use common::text::{fold, shortened};
use tables::{Question, Refusal, Table};

/// Words of reviews, and of columns with yes or no.
const VERDICTS: &str = "fresh rotten spilled upright good bad great poor excellent average mixed positive negative \
    hit flop star stars sterne gut schlecht wertvoll sehenswert yes true false ja nein";
/// Words of the age ratings that have no number and are no abbreviation.
const AGE_WORDS: &str = "rated unrated rating approved passed open exempt banned pending none all ages general \
    universal everyone family kids children teen parental guidance mature adult adults restricted unrestricted \
    unclassified ohne keine frei jugendfrei freigegeben ungepruft alle tous tout todos apta tutti livre";

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric())
}

fn has_word(text: &str, list: &str) -> bool {
    words(text).any(|word| list.split(' ').any(|listed| listed.eq_ignore_ascii_case(word)))
}

/// `12A`, `TV-MA`, `Not Rated`. Words of other scripts cannot be judged, so they pass.
fn may_be_age(text: &str) -> bool {
    let text = fold(&shortened(text, 60));
    text.contains(|c: char| c.is_ascii_digit() || !c.is_ascii())
        || words(&text).all(|word| word.len() <= 3)
        || has_word(&text, AGE_WORDS)
}

fn number(text: &str) -> Option<f64> {
    text.replace(',', ".").parse().ok().filter(|number: &f64| number.is_finite())
}

/// `7.4`, `8/10`, `85 %`, `★★★`, `rotten`, or a number that is no age.
pub fn is_score(text: &str) -> bool {
    let is_fraction = text
        .split_once('/')
        .is_some_and(|(part, of)| number(part.trim()).is_some() && ["5", "10", "100"].contains(&of.trim()));
    is_fraction
        || text.contains(['%', '★', '⭐'])
        || text.bytes().all(|b| b == b'*')
        || has_word(text, VERDICTS)
        || number(text).is_some_and(|n| n.fract() != 0.0 || n > 21.0)
}

/// Takes the field `rating` from a column of scores. Asks if whole numbers or unknown words could be either; the
/// refusal applies to the rows with a rating.
pub fn settle_column(table: &mut Table) -> Result<(), Refusal> {
    let Some(name) = table.column_name("rating").map(str::to_owned) else { return Ok(()) };
    let (mut has_scores, mut has_ages, mut doubtful) = (false, false, None);
    for row in table.rows().flatten() {
        let Some(text) = row.known("rating") else { continue };
        match number(text) {
            _ if is_score(text) => has_scores = true,
            Some(0.0 | 6.0) => {}
            Some(..=10.0) => doubtful = doubtful.or_else(|| Some((row.line, text.to_owned()))),
            Some(_) if has_scores => {}
            None if !has_ages && !may_be_age(text) => {
                doubtful = doubtful.or_else(|| Some((row.line, shortened(text, 40))))
            }
            _ => has_ages = true,
        }
    }
    let is_of_scores = match doubtful {
        _ if has_ages => false,
        _ if has_scores => true,
        Some((line, value))
            if number(&value).is_none() || matches!(fold(&name).as_str(), "rating" | "rated") =>
        {
            let text = format!("is `{value}` in the column `{name}` an age or a score?");
            let question = Question::new("rating-column", "rating", line, value, text);
            table.report_mut().ask(question.choice("age", "an age").choice("score", "a score"))? == "score"
        }
        _ => false,
    };
    if is_of_scores {
        table.ignore(
            "rating",
            format!("the column `{name}` has scores, which are no age ratings; it is ignored"),
        );
    }
    Ok(())
}

fn rating(label: String, min_age: u8, accompanied_from: Option<u8>) -> Option<AgeRating> {
    Some(AgeRating { label, min_age: Some(min_age), accompanied_from })
}

/// Germany: `12`, `FSK 12`, `ab 12 Jahren`, `o. A.`
pub fn fsk(text: &str) -> Option<AgeRating> {
    let digits: String =
        text.chars().skip_while(|c| !c.is_ascii_digit()).take_while(char::is_ascii_digit).collect();
    let is_free = ["o.a", "o. a", "ohne alters"].iter().any(|words| fold(text).contains(words));
    let age = if is_free { 0 } else { digits.parse().ok().filter(|age| [0, 6, 12, 16, 18].contains(age))? };
    rating(format!("FSK {age}"), age, (age == 12).then_some(6))
}

/// The United Kingdom.
pub fn bbfc(text: &str) -> Option<AgeRating> {
    let label = text.to_ascii_uppercase();
    match label.as_str() {
        "U" | "PG" => rating(label, 0, None),
        "12A" => rating(label, 12, Some(0)),
        "12" => rating(label, 12, None),
        "15" => rating(label, 15, None),
        "18" | "R18" => rating(label, 18, None),
        _ => None,
    }
}
