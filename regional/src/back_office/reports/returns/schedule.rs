//! A schedule, its days, and its record in the cinema's journal.

use common::{CinemaId, Problem, ReturnScheduleId, UserId, email, text};
use jiff::civil::Date;
use jiff::{SignedDuration, Timestamp, ToSpan};
use serde::{Deserialize, Serialize};
use tokio_postgres::types::Json;
use utoipa::ToSchema;

use crate::catalogue::cinemas::model::fault;
use crate::catalogue::shows::view::business_day_begins;
use crate::runtime::app::App;
use crate::runtime::outage::db_failed;
use crate::runtime::records::{Owner, Record, Tables};

const MAX_RECIPIENTS: usize = 5;
const MAX_NAME_CHARS: usize = 200;
/// After the end of its last business day, so that every region has that day's sales.
const SENT_AFTER: SignedDuration = SignedDuration::from_hours(1);

/// `csv` has commas between cells and amounts such as `12.50`; `csv_semicolon` has semicolons and `12,50`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ReturnFormat {
    #[default]
    Csv,
    CsvSemicolon,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"distributor": "Lantern Pictures", "recipients": ["returns@example.org"], "weekdays": [4]})))]
pub struct ReturnSettings {
    /// As the films name it. The whole name must match, apart from case, accents and spacing.
    #[schema(min_length = 1, max_length = 200)]
    pub distributor: String,
    /// Email addresses. They stay in the cinema's journal, so use those of an office, not of a person.
    #[schema(min_items = 1, max_items = 5)]
    pub recipients: Vec<String>,
    /// The days on which the return is sent, from 1 for Monday to 7. It covers the business days since the last one.
    #[schema(min_items = 1, max_items = 7)]
    pub weekdays: Vec<u8>,
    /// Of the mail, such as `de`. By default that of the platform.
    #[schema(max_length = 35, example = "en")]
    pub language: Option<String>,
    #[serde(default)]
    pub format: ReturnFormat,
}

impl ReturnSettings {
    /// The form in which they are stored, or 422.
    pub fn checked(mut self) -> Result<Self, Problem> {
        let mut errors = Vec::new();
        let mut refuse = |field: &str, message: &str| errors.push(fault(field, message));
        self.distributor = text::clean(&self.distributor);
        if !text::is_within(&self.distributor, MAX_NAME_CHARS) || text::has_control(&self.distributor) {
            refuse("distributor", "must be one line of 1 to 200 characters");
        }
        if !(1..=MAX_RECIPIENTS).contains(&self.recipients.len()) {
            refuse("recipients", "must have 1 to 5 addresses");
        }
        for (at, address) in self.recipients.iter_mut().enumerate() {
            *address = email::canonical(text::trim(address));
            if !email::is_valid(address) {
                refuse(&format!("recipients[{at}]"), "must be an email address such as returns@example.org");
            }
        }
        self.recipients.sort_by_key(|address| address.to_lowercase());
        self.recipients.dedup_by_key(|address| address.to_lowercase());
        self.weekdays.sort_unstable();
        self.weekdays.dedup();
        if self.weekdays.is_empty() || self.weekdays.iter().any(|day| !(1..=7).contains(day)) {
            refuse("weekdays", "must have days from 1 for Monday to 7 for Sunday");
        }
        if self.language.as_deref().is_some_and(|tag| !common::language::is_tag(tag)) {
            refuse("language", "must be a language tag such as `de`");
        }
        common::http::reject_invalid_fields(errors).map(|()| self)
    }

    fn is_sent_on(&self, day: Date) -> bool {
        self.weekdays.contains(&day.weekday().to_monday_one_offset().unsigned_abs())
    }

    /// The first day of a schedule that is created today: its first return covers as many days as later ones do.
    pub fn first_day(&self, today: Date) -> Date {
        today.series((-1).days()).take(7).find(|day| self.is_sent_on(*day)).unwrap_or(today)
    }

    /// The audit log has no personal data, so it gets the addresses' domains.
    pub fn for_audit(&self, cinema: CinemaId) -> serde_json::Value {
        let domains: Vec<_> =
            self.recipients.iter().filter_map(|address| address.rsplit('@').next()).collect();
        serde_json::json!({
            "cinema_id": cinema, "distributor": self.distributor, "weekdays": self.weekdays, "recipients_at": domains,
        })
    }
}

/// Business days, from the first to the last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"from": "2026-12-10", "to": "2026-12-16"})))]
pub struct ReturnDays {
    #[schema(value_type = String, format = Date)]
    pub from: Date,
    #[schema(value_type = String, format = Date)]
    pub to: Date,
}

impl ReturnDays {
    pub fn day_after(self) -> Date {
        self.to.saturating_add(1.day())
    }

    pub fn due_at(self, zone: &str) -> Result<Timestamp, Problem> {
        Ok(business_day_begins(self.day_after(), zone).map_err(Problem::internal)? + SENT_AFTER)
    }
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ScheduleRecord {
    pub id: ReturnScheduleId,
    pub settings: ReturnSettings,
    /// Counts the changes of the settings.
    pub version: i64,
    /// The first business day that no return has covered.
    pub next_from: Date,
    /// The days of the last return that the schedule has sent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_sent: Option<ReturnDays>,
    /// The business day on which the weekdays were last changed. No return ends earlier, so a change causes no mails at once.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub changed_on: Option<Date>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub created_by: Option<UserId>,
    /// Who has last changed the recipients.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub redirected_by: Option<UserId>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_paused: bool,
}

impl ScheduleRecord {
    pub fn next(&self) -> ReturnDays {
        let from = self.next_from;
        let is_last = |day: &Date| self.settings.is_sent_on(day.saturating_add(1.day()));
        let earliest = self.changed_on.map_or(from, |day| day.max(from));
        ReturnDays { from, to: earliest.series(1.day()).take(7).find(is_last).unwrap_or(earliest) }
    }
}

/// A cinema's schedules as the local tables have them, the oldest first.
pub async fn of_cinema(app: &App, cinema: CinemaId) -> Result<Vec<ScheduleRecord>, Problem> {
    let select = "SELECT schedule FROM return_schedules WHERE cinema_id = $1 ORDER BY id";
    let rows = app.query(select, &[&cinema.0]).await?;
    rows.iter().map(|row| Ok(row.try_get::<_, Json<ScheduleRecord>>(0).map_err(db_failed)?.0)).collect()
}

pub async fn find(
    app: &App,
    cinema: CinemaId,
    id: ReturnScheduleId,
) -> Result<Option<ScheduleRecord>, Problem> {
    Ok(of_cinema(app, cinema).await?.into_iter().find(|schedule| schedule.id == id))
}

impl Record for ScheduleRecord {
    const KIND: &'static str = "return_schedule";
    const TABLE: &'static str = "return_schedules";

    fn key(&self, _: &Owner) -> String {
        self.id.to_string()
    }

    async fn write(&self, tables: &Tables<'_>) -> anyhow::Result<()> {
        let upsert = "INSERT INTO return_schedules (id, cinema_id, schedule) VALUES ($1, $2, $3)
                      ON CONFLICT (id) DO UPDATE SET schedule = excluded.schedule";
        tables.execute(upsert, &[&self.id.0, &tables.owner.cinema()?.0, &Json(self)]).await
    }

    async fn delete(tables: &Tables<'_>, key: &str) -> anyhow::Result<()> {
        let id: ReturnScheduleId = key.parse()?;
        tables.execute("DELETE FROM return_schedules WHERE id = $1", &[&id.0]).await
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn created(weekdays: &[u8], today: &str) -> ScheduleRecord {
        let settings =
            serde_json::json!({"distributor": "D", "recipients": ["a@b.example"], "weekdays": weekdays});
        let settings: ReturnSettings = serde_json::from_value(settings).unwrap();
        let next_from = settings.first_day(today.parse().unwrap());
        ScheduleRecord {
            id: ReturnScheduleId::new(),
            settings,
            version: 1,
            next_from,
            last_sent: None,
            created_by: None,
            redirected_by: None,
            changed_on: None,
            is_paused: false,
        }
    }

    #[test]
    fn more_weekdays_make_no_return_overdue() {
        let mut schedule = created(&[7], "2026-10-24");
        schedule.settings.weekdays = (1..=7).collect();
        schedule.changed_on = "2026-10-24".parse().ok();
        let days = schedule.next();
        assert_eq!(format!("{} {}", days.from, days.to), "2026-10-18 2026-10-24");
    }

    #[test]
    fn one_return_covers_the_last_month_of_a_pause() {
        for (today, expected) in
            [("2026-11-10", "2026-10-22 2026-11-11"), ("2027-11-10", "2027-10-10 2027-11-10")]
        {
            let paused = ScheduleRecord { is_paused: true, ..created(&[4], "2026-10-24") };
            let days = paused.resumed(today.parse().unwrap()).next();
            assert_eq!(format!("{} {}", days.from, days.to), expected);
        }
    }

    #[test]
    fn returns_follow_each_other_without_a_gap() {
        // 2026-10-24 is a Saturday.
        for (weekdays, expected) in [
            (&[4][..], ["10-22 10-28", "10-29 11-04", "11-05 11-11"]),
            (&[6], ["10-24 10-30", "10-31 11-06", "11-07 11-13"]),
            (&[1, 4], ["10-22 10-25", "10-26 10-28", "10-29 11-01"]),
            (&[1, 2, 3, 4, 5, 6, 7], ["10-24 10-24", "10-25 10-25", "10-26 10-26"]),
        ] {
            let mut schedule = created(weekdays, "2026-10-24");
            for expected in expected {
                let days = schedule.next();
                assert_eq!(
                    format!("{} {}", days.from, days.to).replace("2026-", ""),
                    expected,
                    "{weekdays:?}"
                );
                schedule.next_from = days.day_after();
            }
        }
    }

    #[test]
    fn a_return_is_due_at_seven_by_the_cinemas_clock() {
        for (today, due) in [("2026-10-23", "2026-10-24T05:00:00Z"), ("2026-10-24", "2026-10-25T06:00:00Z")] {
            let days = created(&[1, 2, 3, 4, 5, 6, 7], today).next();
            assert_eq!(days.due_at("Europe/Berlin").unwrap().to_string(), due);
        }
    }
}
