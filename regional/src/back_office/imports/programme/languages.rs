//! Reads the columns of languages, which also hold versions such as `VO`, and yes or no. Pure.

use common::text::{fold, shortened};
use tables::{Question, Refusal, Report, Row};

use super::versions;
use crate::back_office::imports::cells::{cell, quoted};
use crate::back_office::imports::schedule::DATE;
use crate::back_office::imports::words::{has_any, is_in};

pub const AUDIO: &str = "audio_language";
pub const SUBTITLES: &str = "subtitle_language";

/// The languages that a file may name in English or German instead of by their tags.
const LANGUAGES: &str = "ar arabic arabisch, cs czech tschechisch, da danish danisch, de german deutsch ger deu, \
    el greek griechisch, en english englisch eng, es spanish spanisch spa, fa persian persisch, fi finnish finnisch, \
    fr french franzosisch fre fra, he hebrew hebraisch, hi hindi, hu hungarian ungarisch, it italian italienisch ita, \
    ja japanese japanisch jpn, ko korean koreanisch kor, nl dutch niederlandisch, no norwegian norwegisch, \
    pl polish polnisch pol, pt portuguese portugiesisch por, ro romanian rumanisch, ru russian russisch rus, \
    sv swedish schwedisch, ta tamil, tr turkish turkisch tur, uk ukrainian ukrainisch, zh chinese chinesisch mandarin";
/// The other tags that need no question. Any word of two or three letters has the form of one.
const TAGS: &str = "af am as ay az be bg bm bn bo br bs ca co cy dv dz eo et eu ff fj fo fy ga gd gl gn gu ha hr ht hy id \
    ig is iu jv ka kk kl km kn ks ku ky la lb lg ln lo lt lv mg mi mk ml mn mr ms mt my nb ne nn ny om or pa ps qu rm \
    rw sa sc sd se si sk sl sm sn so sq sr su sw te tg th ti tk tl tn to tt ug ur uz vi wo xh yi yo zu \
    ara ase ben bfi bho bul cat ces chi ckb cmn cym cze dan dut ell est eus fas fil fin gle gre gsg gsw guj haw heb hin \
    hrv hun ice ind isl kan kok kur lav lit mal mar mul nan nds nld nor pan per ron rum sco slk slv srp swe tam tel tgl \
    tha ukr und urd vie yue zho zxx";
/// `no` would be Norwegian.
const NO: &str = "no n none false 0 off nein keine ohne falsch non nee nej";
const YES: &str = "yes y true 1 x ✓ on j mit wahr oui sim";

pub enum Language {
    Unstated,
    Tag(String),
    Version(Vec<String>),
}

fn tag(folded: &str) -> Option<String> {
    let named = |word: &str| LANGUAGES.split(", ").find(|names| is_in(names, word))?.split(' ').next();
    let first = folded.split('-').next()?;
    let is_known = named(first).is_some() || is_in(TAGS, first);
    named(folded).map(str::to_owned).or_else(|| domain::language_tag(folded).filter(|_| is_known))
}

fn folded(row: &Row, field: &str) -> String {
    fold(&shortened(cell(row, field), 100))
}

pub struct Languages {
    /// The tags that mean yes in this file's column of subtitles.
    tags_for_yes: Vec<&'static str>,
}

impl Languages {
    pub fn of(rows: &[Row]) -> Self {
        let values: Vec<String> = rows.iter().map(|row| folded(row, SUBTITLES)).collect();
        let has = |list: &str| values.iter().any(|value| is_in(list, value));
        let has_tags =
            values.iter().any(|value| value.len() == 2 && !is_in("ja si no", value) && tag(value).is_some());
        let is_named =
            |field: &str, list: &str| rows.first().is_some_and(|row| has_any(row.column_name(field), list));
        let is_german = is_named(SUBTITLES, "untertitel ut") || is_named(DATE.name, "datum");
        let ja = has("nein nee nej") || (is_german && !has_tags);
        let si = !has_tags && !is_named(SUBTITLES, "language");
        Self { tags_for_yes: [ja.then_some("ja"), si.then_some("si")].into_iter().flatten().collect() }
    }

    pub fn read(&self, row: &Row, field: &str, report: &mut Report) -> Result<Language, Refusal> {
        let (written, folded) = (cell(row, field), folded(row, field));
        if folded.is_empty() || is_in(NO, &folded) {
            return Ok(Language::Unstated);
        }
        if is_in(YES, &folded) || (field == SUBTITLES && self.tags_for_yes.contains(&folded.as_str())) {
            let column = quoted(row.column_name(field));
            report
                .warn(format!("{} in the column {column} names no language; it is ignored", quoted(written)));
            return Ok(Language::Unstated);
        }
        let version = || versions::only(&shortened(written, 100)).map(Language::Version);
        if let Some(language) = tag(&folded).map(Language::Tag).or_else(version) {
            return Ok(language);
        }
        let text = format!("Which language is {}?", quoted(written));
        // `English / French`
        let named = folded.split(|c: char| !c.is_alphabetic()).filter_map(tag);
        let offered: std::collections::BTreeSet<String> =
            named.chain(domain::language_tag(&folded)).collect();
        let question = Question::about("which-language", written, row.line, text);
        let question = offered.iter().fold(question, |question, tag| question.choice(tag, tag));
        let answer = report.ask(question.choice("no-language", "none"));
        let answer = answer.map_err(|open| Refusal { code: "invalid-value", ..open })?;
        Ok(if offered.contains(&answer) { Language::Tag(answer) } else { Language::Unstated })
    }
}
