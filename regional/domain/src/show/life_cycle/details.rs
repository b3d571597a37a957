//! What a manager plans for a show besides its film, hall, start and prices.
//!
//! Invariant: the defaults are the behaviour of a show without details, and are not written to the journal.

use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};
use types::text;
use utoipa::ToSchema;

use super::attributes::split;
use crate::journal::is_default;
use crate::{Created, SalesChannel, Show, ShowFormat, checked_attributes, language_tag};

pub const MAX_ADVERTISING_MIN: u16 = 120;
pub const MAX_INTERVAL_MIN: u16 = 120;
pub const MAX_CLEANING_MIN: u16 = 240;
pub const USUAL_CLEANING_MIN: u16 = 20;
const MAX_COUNTER_QUOTA: u16 = 5_000;
const MAX_NOTE_CHARS: usize = 300;
/// A week before the start, and a day after it.
const SALE_ENDS_MIN: std::ops::RangeInclusive<i16> = -10_080..=1_440;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ShowDetails {
    /// Between the start and the film.
    #[serde(skip_serializing_if = "is_default")]
    pub advertising_min: u16,
    #[serde(skip_serializing_if = "is_default")]
    pub interval_min: u16,
    /// How long the hall stays occupied after the film.
    pub cleaning_min: u16,
    #[serde(skip_serializing_if = "is_default")]
    pub sale_ends_min: SaleEnds,
    /// In seats; it replaces [`crate::PayAtCounter::quota_percent`].
    #[serde(skip_serializing_if = "is_default")]
    pub counter_quota: Option<u16>,
    #[serde(skip_serializing_if = "is_default")]
    pub audio_language: Option<String>,
    #[serde(skip_serializing_if = "is_default")]
    pub subtitle_language: Option<String>,
    /// Without the show's format; [`Created::attributes`] has all.
    #[serde(skip_serializing_if = "is_default")]
    pub attributes: Vec<String>,
    /// For customers.
    #[serde(skip_serializing_if = "is_default")]
    pub note: Option<String>,
    #[serde(skip_serializing_if = "is_default")]
    pub visibility: Visibility,
}

impl Default for ShowDetails {
    fn default() -> Self {
        Self {
            advertising_min: 0,
            interval_min: 0,
            cleaning_min: USUAL_CLEANING_MIN,
            sale_ends_min: SaleEnds::default(),
            counter_quota: None,
            audio_language: None,
            subtitle_language: None,
            attributes: Vec::new(),
            note: None,
            visibility: Visibility::Public,
        }
    }
}

/// A `draft` occupies its hall, but only managers see it, and it sells nothing. A `private` show is in no public list:
/// those who have its link can buy. A `public` one is in the programme.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Visibility {
    Draft,
    Private,
    #[default]
    Public,
}

/// When the sale ends in each channel, in minutes after the start; negative: before it. No sale outlasts the film.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SaleEnds {
    /// The default is the start.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = -10080, maximum = 1440, example = 10)]
    pub online: Option<i16>,
    /// For all sales by staff. The default is the end of the film.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = -10080, maximum = 1440, example = 30)]
    pub counter: Option<i16>,
    /// The default is the start.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = -10080, maximum = 1440, example = 0)]
    pub partner: Option<i16>,
}

impl SaleEnds {
    pub fn is_default(&self) -> bool {
        is_default(self)
    }

    /// Reports invalid values below `field`.
    pub fn check(&self, field: &str, fault: &mut impl FnMut(String, String)) {
        for (channel, minutes) in
            [("online", self.online), ("counter", self.counter), ("partner", self.partner)]
        {
            if minutes.is_some_and(|minutes| !SALE_ENDS_MIN.contains(&minutes)) {
                let message =
                    format!("must be between {} and {}", SALE_ENDS_MIN.start(), SALE_ENDS_MIN.end());
                fault(format!("{field}.{channel}"), message);
            }
        }
    }
}

impl Show {
    pub fn sale_ends_at(&self, channel: SalesChannel) -> Timestamp {
        let facts = &self.plan.facts;
        let (stated, film_ends_at) = (facts.details.sale_ends_min, self.ends_at());
        let minutes = match channel {
            SalesChannel::Online => stated.online.or(Some(0)),
            SalesChannel::Partner => stated.partner.or(Some(0)),
            SalesChannel::Counter => stated.counter,
        };
        let after_start = |minutes: i16| self.begins_at() + SignedDuration::from_mins(minutes.into());
        minutes.map_or(film_ends_at, after_start).min(film_ends_at)
    }
}

/// A change of details. Absent fields stay; `Some(None)` removes a value.
#[derive(Clone, Debug, Default)]
pub struct DetailsPatch {
    pub advertising_min: Option<u16>,
    pub interval_min: Option<u16>,
    pub cleaning_min: Option<u16>,
    pub sale_ends_min: Option<SaleEnds>,
    pub counter_quota: Option<Option<u16>>,
    pub audio_language: Option<Option<String>>,
    pub subtitle_language: Option<Option<String>>,
    pub format: Option<ShowFormat>,
    /// All attributes, including formats.
    pub attributes: Option<Vec<String>>,
    pub note: Option<Option<String>>,
    pub visibility: Option<Visibility>,
}

impl DetailsPatch {
    /// The patch with its texts in their normal form. Reports invalid fields. A blank text removes the value.
    #[must_use]
    pub fn checked(mut self, fault: &mut impl FnMut(String, String)) -> Self {
        for (field, number, most) in [
            ("advertising_min", self.advertising_min, MAX_ADVERTISING_MIN),
            ("interval_min", self.interval_min, MAX_INTERVAL_MIN),
            ("cleaning_min", self.cleaning_min, MAX_CLEANING_MIN),
            ("counter_quota", self.counter_quota.flatten(), MAX_COUNTER_QUOTA),
        ] {
            if number.is_some_and(|number| number > most) {
                fault(field.into(), format!("must be between 0 and {most}"));
            }
        }
        self.sale_ends_min.unwrap_or_default().check("sale_ends_min", fault);
        for (field, language) in
            [("audio_language", &mut self.audio_language), ("subtitle_language", &mut self.subtitle_language)]
        {
            let Some(language) = language else { continue };
            let Some(typed) = language.take().filter(|typed| !text::trim(typed).is_empty()) else { continue };
            *language = language_tag(&typed);
            if language.is_none() {
                fault(field.into(), "must be a language tag, such as `de` or `pt-BR`".into());
            }
        }
        self.attributes = self.attributes.take().map(|typed| checked_attributes("attributes", &typed, fault));
        if let Some(note) = &mut self.note {
            let words = |typed: String| text::clean(&typed).split_whitespace().collect::<Vec<_>>().join(" ");
            *note = note.take().map(words).filter(|line| !line.is_empty());
            let is_valid = |line: &String| {
                text::is_within(line, MAX_NOTE_CHARS)
                    && !text::has_control(line)
                    && !text::has_disruptive(line)
            };
            if !note.iter().all(is_valid) {
                fault("note".into(), format!("must be plain text of at most {MAX_NOTE_CHARS} characters"));
            }
        }
        self
    }

    /// The format and the details that a show with these facts gets. The patch must be [`Self::checked`].
    pub fn applied_to(&self, facts: &Created) -> (ShowFormat, ShowDetails) {
        let (format, attributes) = split(facts, self.format, self.attributes.as_deref());
        let old = &facts.details;
        let text = |new: &Option<Option<String>>, old: &Option<String>| new.as_ref().unwrap_or(old).clone();
        let details = ShowDetails {
            advertising_min: self.advertising_min.unwrap_or(old.advertising_min),
            interval_min: self.interval_min.unwrap_or(old.interval_min),
            cleaning_min: self.cleaning_min.unwrap_or(old.cleaning_min),
            sale_ends_min: self.sale_ends_min.unwrap_or(old.sale_ends_min),
            counter_quota: self.counter_quota.unwrap_or(old.counter_quota),
            audio_language: text(&self.audio_language, &old.audio_language),
            subtitle_language: text(&self.subtitle_language, &old.subtitle_language),
            attributes,
            note: text(&self.note, &old.note),
            visibility: self.visibility.unwrap_or(old.visibility),
        };
        (format, details)
    }
}
