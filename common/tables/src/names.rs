//! Reads the name of a column: its words and its unit.

use types::text::{fold, shortened};

use crate::{Field, Kind, Tier};

const MINOR_UNITS: &str = "ct cts cent cents centimes p pence pennies rappen minor";
const TIME_UNITS: &str = "h hr hrs hours std stunden s sec secs seconds sekunden";

/// `Release Date`, `release_date` and `releaseDate` have the same key.
pub fn key(name: &str) -> String {
    fold(&shortened(name, 100)).chars().filter(|c| c.is_alphanumeric()).collect()
}

pub fn is_named(key: &str, name: &str) -> bool {
    !name.is_empty() && name.bytes().filter(|byte| *byte != b'_').eq(key.bytes())
}

/// `list` has words with spaces between them.
pub fn is_in(list: &str, word: &str) -> bool {
    list.split_ascii_whitespace().any(|known| known == word)
}

/// Whether a column has what a card was worth at first, as `Opening balance` does.
pub fn is_first_value(name: &str) -> bool {
    let key = key(name);
    let mut rests = ["initial", "original", "opening", "starting", "anfangs"]
        .into_iter()
        .filter_map(|word| key.strip_prefix(word));
    rests.any(|rest| is_in("value balance amount wert guthaben betrag", rest))
}

#[derive(Clone, Debug)]
pub struct Name {
    pub written: String,
    pub key: String,
    pub words: Vec<String>,
    /// The key without what stands in brackets, as in `Balance (EUR)`.
    bare: String,
    /// The key without a minor unit, if it has one: `balance_in_cents`, or Square's `balance_money.amount`.
    without_minor_unit: Option<String>,
    pub has_time_unit: bool,
}

impl Name {
    pub fn new(text: &str) -> Self {
        let written = shortened(text, 100);
        let mut spaced = String::new();
        for c in written.chars() {
            if c.is_uppercase() && spaced.ends_with(char::is_lowercase) {
                spaced.push(' ');
            }
            spaced.push(c);
        }
        let folded = fold(&spaced).replace('¢', " cents");
        let words = folded.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
        let words: Vec<String> = words.map(str::to_owned).collect();
        let whole = words.concat();
        let bare = written.split_once(['(', '[', '（']).map(|(bare, _)| key(bare));
        let without_minor_unit = if words.iter().any(|word| is_in(MINOR_UNITS, word)) {
            let rest = words.iter().filter(|word| !is_in(MINOR_UNITS, word) && !is_in("in unit units", word));
            Some(bare.clone().unwrap_or_else(|| rest.map(String::as_str).collect()))
        } else {
            whole.strip_suffix("moneyamount").filter(|rest| !rest.is_empty()).map(str::to_owned)
        };
        let unit = bare.as_deref().and_then(|bare| whole.strip_prefix(bare)).unwrap_or_default();
        let has_time_unit = is_in(TIME_UNITS, unit.trim_start_matches("in"));
        let bare = bare.unwrap_or_else(|| whole.clone());
        Self { written, key: whole, words, bare, without_minor_unit, has_time_unit }
    }

    pub fn has_minor_unit(&self) -> bool {
        self.without_minor_unit.is_some()
    }

    /// A long word also counts within another, as in `Bestellstatus`.
    pub fn has_word(&self, word: &str) -> bool {
        self.words.iter().any(|own| own == word) || (word.len() >= 5 && self.key.contains(word))
    }

    /// How well it names one of the fields, and whether its unit had to be cut off for that. The lowest is best.
    pub fn rank(&self, field: &Field, fields: &[Field]) -> Option<(Tier, usize, bool)> {
        if let Some((tier, place)) = field.rank(&self.key) {
            return Some((tier, place, false));
        }
        let bare = match &self.without_minor_unit {
            Some(bare) if field.kind == Kind::Amount => bare,
            None if !self.has_time_unit && self.bare != self.key => &self.bare,
            _ => return None,
        };
        let (tier, place) = field.rank(bare)?;
        fields.iter().all(|other| other.rank(&self.key).is_none()).then_some((tier, place, true))
    }
}
