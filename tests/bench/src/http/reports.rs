//! The reports of a day and of a year, for a young cinema and for one with ten times as many days of sales.
//!
//! One day is sold through the API. Its rows are then copied to the past days of both cinemas, because a platform
//! cannot sell in the past.

use std::path::Path;

use anyhow::{Context, ensure};
use common::{CinemaId, clock};
use futures::stream::{self, StreamExt, TryStreamExt};
use jiff::ToSpan;
use jiff::civil::Date;
use jiff::tz::Offset;
use marquee::api::Api;
use marquee::launcher::Progress;
use serde_json::json;

use super::stage::{Stage, seat_name};
use crate::database::server;
use crate::designs::SEATS_A_BOOKING;
use crate::turns::{Turn, Work, repeat, take_turns};
use crate::{Report, Schedule, Target};

/// The days of sales of the two cinemas.
const DAYS: [u32; 2] = [30, 300];
const SEATS: u32 = 100;

/// The path of each report, and its field that counts tickets.
const REPORTS: [(&str, Option<&str>); 5] = [
    ("takings?", Some("tickets")),
    ("reports/methods?", None),
    ("reports/sales?", Some("tickets")),
    ("reports/sales?by=tax_rate&", Some("tickets")),
    ("reports/distributor?", Some("admissions")),
];

/// Copies the shows of cinema $1 to cinema $2, once for each of the $4 days up to $3. They are sold at noon, and shown
/// in the evening.
const COPY: &str = "
WITH copies AS MATERIALIZED (
    SELECT s.id AS original, ($3::date - n + time '12:00') AT TIME ZONE 'UTC' AS noon,
           overlay(replace(s.id::text, '-', '') PLACING left(md5(s.id::text || $2::uuid::text || n), 11) FROM 18)::uuid AS copy
      FROM shows s, generate_series(0, $4::int - 1) n WHERE s.cinema_id = $1
), heads AS (
    INSERT INTO show_head
    SELECT r.* FROM copies JOIN show_head h ON h.show_id = original,
                    jsonb_populate_record(h, jsonb_build_object('show_id', copy, 'committed', h.seq)) r
), positions AS (
    INSERT INTO projected (show_id, seq, free, held, sold, blocked, stated_revision, stated_at_seq)
    SELECT copy, seq, free, held, sold, blocked, stated_revision, seq FROM copies JOIN projected ON show_id = original
), shown AS (
    INSERT INTO shows
    SELECT r.* FROM copies JOIN shows s ON s.id = original,
                    jsonb_populate_record(s, jsonb_build_object('id', copy, 'cinema_id', $2::uuid,
                        'starts_at', noon + interval '6 hours', 'ends_at', noon + interval '8 hours')) r
)
INSERT INTO movements
SELECT r.* FROM copies JOIN movements m ON m.show_id = original,
                jsonb_populate_record(m, jsonb_build_object('show_id', copy, 'cinema_id', $2::uuid,
                                                            'at', noon + m.number * interval '1 minute')) r
 ORDER BY r.at";

#[derive(Clone, Debug)]
pub struct ReportsPlan {
    pub pace: Schedule,
    pub shows_a_day: u32,
    /// Of each show; at most 100, in orders of two.
    pub tickets: u32,
}

pub async fn reports(data: &Path, plan: &ReportsPlan, progress: &Progress) -> anyhow::Result<Report> {
    let stage = Stage::open(data, 1, progress).await?;
    let (today, a_day) = (Offset::UTC.to_datetime(clock::now()).date(), plan.shows_a_day * plan.tickets);
    sell_a_day(&stage, plan, progress).await?;
    // It waits for the read models.
    read_all(&stage.admin, &stage.cinema, today - 1.day(), today + 30.days(), a_day).await?;

    progress.message("copying the day");
    let (last, original) = (today - 3.days(), stage.cinema.parse::<CinemaId>()?);
    let client = migrations::pool(&server(&stage.run)?, 1)?.get().await?;
    client.batch_execute("SET statement_timeout = 0").await?;
    let mut turns = Vec::new();
    for days in DAYS {
        let cinema = stage.another_cinema().await?;
        client
            .execute(COPY, &[&original.0, &cinema.parse::<CinemaId>()?.0, &last, &days.cast_signed()])
            .await?;
        for (period, first, tickets) in [("a day", last, a_day), ("a year", last - 364.days(), a_day * days)]
        {
            let (api, cinema, pace) = (stage.admin.clone(), cinema.clone(), plan.pace);
            turns.push(Turn::new(design(period, days), Work::Alone, move || {
                let (api, cinema) = (api.clone(), cinema.clone());
                async move { repeat(pace, || read_all(&api, &cinema, first, last, tickets)).await }
            }));
        }
    }
    client.batch_execute("VACUUM ANALYZE movements, shows, show_head, projected").await?;

    let title = format!("five reports of a cinema that sells {a_day} tickets a day");
    let mut report = Report::new("reports", title, "sets", plan.pace);
    report.lines = take_turns(&turns, plan.pace, progress).await?;
    // A fifth is the noise between two measurements of the same work.
    for (period, most) in [("a day", 1.2), ("a year", 10.0)] {
        let [young, old] =
            DAYS.map(|days| report.best(&design(period, days)).map_or(f64::NAN, |line| line.p50_ms));
        let what = format!("{period}: p50 with {} tickets over {}", a_day * DAYS[1], a_day * DAYS[0]);
        report.targets.push(Target::at_most(what, most, old / young));
    }
    Ok(report)
}

fn design(period: &str, days: u32) -> String {
    format!("{period}, {days} days of sales")
}

async fn sell_a_day(stage: &Stage, plan: &ReportsPlan, progress: &Progress) -> anyhow::Result<()> {
    let shows = stage.shows(SEATS, plan.shows_a_day as usize, progress).await?;
    let customer = &stage.admin.clone().with_token(stage.tokens[0].clone());
    progress.message("selling a day");
    let sell_out = |show: String| async move {
        for first in (0..plan.tickets).step_by(SEATS_A_BOOKING as usize) {
            let seats: Vec<_> =
                (first..first + SEATS_A_BOOKING).map(|seat| json!({"seat": seat_name(seat)})).collect();
            let held =
                customer.post(&format!("/v1/shows/{show}/reservations"), &json!({"seats": seats})).await?;
            let payments = format!("/v1/reservations/{}/payments", held["id"].as_str().unwrap_or_default());
            let payment = customer.post(&payments, &json!({"method": "card", "token": "tok_ok"})).await?;
            ensure!(payment["status"] == "completed", "{payment}");
        }
        Ok(())
    };
    stream::iter(shows).map(sell_out).buffer_unordered(4).try_collect().await
}

/// Reads every report once, and checks its tickets.
async fn read_all(api: &Api, cinema: &str, from: Date, to: Date, tickets: u32) -> anyhow::Result<()> {
    for (report, count) in REPORTS {
        let response = api.get(&format!("/v1/cinemas/{cinema}/{report}from={from}&to={to}")).await?;
        let rows = response["items"].as_array().filter(|rows| !rows.is_empty()).context("an empty report")?;
        if let Some(count) = count {
            let sum: u64 = rows.iter().filter_map(|row| row[count].as_u64()).sum();
            ensure!(sum == u64::from(tickets), "{report} has {sum} tickets instead of {tickets}");
        }
    }
    Ok(())
}
