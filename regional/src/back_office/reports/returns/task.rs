//! Sends the returns that are due.

use std::time::Duration;

use common::tasks::Task;
use common::{Problem, RegionName, ReturnScheduleId, clock};
use jiff::{SignedDuration, Timestamp};
use tokio_postgres::types::Json;

use super::mail;
use super::schedule::{self, ScheduleRecord};
use crate::back_office::reports::distributor::keep_films_of;
use crate::back_office::reports::scope::ReportedCinema;
use crate::runtime::app::App;
use crate::runtime::records::{self, Change};

const PERIOD: Duration = Duration::from_secs(60);
/// Other regions leave a return to the home region for this long. They need not know why it is late.
const LEFT_TO_HOME: SignedDuration = SignedDuration::from_mins(15);
/// How long a return waits for a film that the feed has not brought. After a restore of `global` it may never come.
const WAITS_FOR_FILMS: SignedDuration = SignedDuration::from_hours(24);

const ALL: &str = "
SELECT c.id, c.name, c.time_zone, r.schedule FROM return_schedules r JOIN cinemas c ON c.id = r.cinema_id ORDER BY r.id";

pub fn start(app: &App) {
    let app = app.clone();
    // A region that returns from an outage first gets the sales that it has missed.
    let task = Task::every("distributor_returns", PERIOD).delayed();
    tokio::spawn(async move {
        let in_one_process =
            || async { if app.engine.is_first_process() { pass(&app, clock::now()).await } else { Ok(()) } };
        task.run(&app.stop, in_one_process).await;
    });
}

/// Sends the oldest due return of each schedule. One that fails does not hold up the others.
pub async fn pass(app: &App, now: Timestamp) -> anyhow::Result<()> {
    let (rows, mut failure) = (app.pool.get().await?.query(ALL, &[]).await?, None);
    for row in rows {
        let cinema = ReportedCinema::stored(&row);
        let Json(listed): Json<ScheduleRecord> = row.try_get("schedule")?;
        let is_removed = records::home_of(app, cinema.id.home_tag(), "cinema").is_err();
        if is_removed || app.stop.is_cancelled() || !is_due(app.region(), &cinema, &listed, now) {
            continue;
        }
        match send_next(app, &cinema, listed.id, now).await {
            Ok(true) => {}
            // The returns wait until the platform sends mail.
            Ok(false) => break,
            Err(problem) => failure = Some(anyhow::anyhow!("the return {}: {}", listed.id, problem.detail)),
        }
    }
    failure.map_or(Ok(()), Err)
}

fn is_due(here: &RegionName, cinema: &ReportedCinema, schedule: &ScheduleRecord, now: Timestamp) -> bool {
    let grace = if cinema.id.is_home(here) { SignedDuration::ZERO } else { LEFT_TO_HOME };
    !schedule.is_paused && schedule.next().due_at(&cinema.zone).is_ok_and(|due| due + grace <= now)
}

/// False: the platform sends no mail.
async fn send_next(
    app: &App,
    cinema: &ReportedCinema,
    id: ReturnScheduleId,
    now: Timestamp,
) -> Result<bool, Problem> {
    // A region that is cut off or has lost data must not send what it has. Another one may have sent the return already.
    crate::catalogue::shows::require_bookings(app).await?;
    records::catch_up(app, cinema.id).await?;
    let current = schedule::find(app, cinema.id, id).await?;
    let Some(current) = current.filter(|schedule| is_due(app.region(), cinema, schedule, now)) else {
        return Ok(true);
    };
    let days = current.next();
    let mut lines = mail::lines(app, cinema, days).await?;
    if lines.iter().any(|line| !line.has_film) && now < days.due_at(&cinema.zone)? + WAITS_FOR_FILMS {
        return Err(Problem::unavailable("global-unavailable", "the feed has not brought all films yet", 60));
    }
    keep_films_of(&current.settings.distributor, &mut lines);
    let has_films = !lines.is_empty();
    if has_films && !mail::send(app, mail::request(app, (cinema, &current), days, &lines, "")?).await? {
        return Ok(false);
    }
    let move_on = || async {
        let latest = schedule::find(app, cinema.id, id).await?.filter(|latest| latest.next_from == days.from);
        let Some(latest) = latest else { return Ok((Change::default(), true)) };
        let last_sent = if has_films { Some(days) } else { latest.last_sent };
        Ok((Change::default().put(ScheduleRecord { next_from: days.day_after(), last_sent, ..latest }), true))
    };
    records::change(app, cinema.id, move_on).await
}

#[cfg(test)]
mod tests {
    use common::CinemaId;

    use super::*;

    #[test]
    fn other_regions_send_what_the_home_region_has_not() {
        let [eu, us] = ["eu", "us"].map(|name| name.parse::<RegionName>().unwrap());
        let cinema = ReportedCinema { id: CinemaId::new(&eu), name: String::new(), zone: "UTC".into() };
        // The stored form of a schedule.
        let schedule = serde_json::json!({
            "id": ReturnScheduleId::new(), "version": 1, "next_from": "2026-10-22",
            "settings": {"distributor": "D", "recipients": ["a@b.example"], "weekdays": [4], "language": null, "format": "csv"},
        });
        let schedule: ScheduleRecord = serde_json::from_value(schedule).unwrap();
        for (time, expected) in [("06:59", [false, false]), ("07:00", [true, false]), ("07:15", [true, true])]
        {
            let now: Timestamp = format!("2026-10-29T{time}:00Z").parse().unwrap();
            assert_eq!([&eu, &us].map(|here| is_due(here, &cinema, &schedule, now)), expected, "{time}");
        }
    }
}
