//! A cinema's schedules pause when it moves to another company, because the former one chose their recipients.

use common::Problem;
use domain::versions::MOVES;
use futures::future::BoxFuture;
use jiff::ToSpan;
use jiff::civil::Date;

use super::schedule::{self, ScheduleRecord};
use crate::catalogue::cinemas::model::Cinema;
use crate::runtime::app::App;
use crate::runtime::audit::Line;
use crate::runtime::records::Change;

/// How far back the first return after a pause reaches.
const MAX_MISSED_DAYS: i32 = 31;

pub fn pause_returns<'a>(
    app: &'a App,
    cinema: &'a Cinema,
    mut change: Change,
) -> BoxFuture<'a, Result<Change, Problem>> {
    Box::pin(async move {
        let schedules = schedule::of_cinema(app, cinema.id).await?;
        for active in schedules.into_iter().filter(|schedule| !schedule.is_paused) {
            app.require_version(MOVES)?;
            let line = Line::new(
                &cinema.region,
                None,
                String::new(),
                "return_schedule.pause",
                active.id.to_string(),
            );
            change = change.audit(line.after(active.settings.for_audit(cinema.id)));
            change = change.put(ScheduleRecord { is_paused: true, version: active.version + 1, ..active });
        }
        Ok(change)
    })
}

impl ScheduleRecord {
    /// The days of a pause go into one return, on the next of the schedule's weekdays.
    pub(super) fn resumed(self, today: Date) -> Self {
        if !self.is_paused {
            return self;
        }
        let next_from = self.next_from.max(today.saturating_sub(MAX_MISSED_DAYS.days()));
        Self { is_paused: false, next_from, changed_on: Some(today), ..self }
    }
}
