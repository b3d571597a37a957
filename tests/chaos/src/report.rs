//! The report of a run: the faults and their effects on customers, as a table and as files.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::path::Path;
use std::time::Duration;

use common::JournalId;
use serde::Serialize;

use crate::faults::{FILL_DISK, Planned};
use crate::namespaces::Separation;
use crate::places::REGIONS;
use crate::record::{Attempt, Kind, Outcome, Visit};

/// A fault that was injected.
#[derive(Clone, Debug, Serialize)]
pub struct InjectedFault {
    pub planned: Planned,
    pub name: String,
    /// When the fault took effect and when it was ended, on the attempts' clock.
    pub begun: Duration,
    pub ended: Duration,
    /// The shows that the affected region owned at the beginning; all shows if the fault affects no single region.
    pub shows: Vec<JournalId>,
    /// Deviations from the plan.
    pub notes: Vec<String>,
}

/// The effects of a fault on customers.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Impact {
    pub ok: usize,
    pub refused: usize,
    pub unknown: usize,
    /// The time from the fault to the first success for any of the shows, and until each of them has had one.
    pub first: Option<Duration>,
    pub last: Option<Duration>,
    /// The number of shows without a success before the next fault.
    pub without: usize,
    /// The longest time for which any show of any region could not be sold.
    pub outage: Duration,
    /// The longest time for which no stranger completed a visit to a cinema.
    pub wait: Duration,
}

/// The longest time from a stranger's arrival until that stranger, or one who came later, had completed a visit to the same
/// cinema. `until` as for [`longest_outage`].
pub fn longest_wait(from: Duration, until: Duration, visits: &[Visit]) -> Duration {
    let mut latest_first: Vec<&Visit> = visits.iter().filter(|visit| visit.start >= from).collect();
    latest_first.sort_by_key(|visit| std::cmp::Reverse(visit.start));
    let (mut next_end, mut longest) = (BTreeMap::<usize, Duration>::new(), Duration::ZERO);
    for visit in latest_first {
        if visit.failure.is_none() {
            let end = next_end.entry(visit.place).or_insert(visit.end);
            *end = visit.end.min(*end);
        }
        if visit.start < until {
            longest = longest.max(next_end.get(&visit.place).unwrap_or(&until).saturating_sub(visit.start));
        }
    }
    longest
}

/// The longest time from the start of an attempt without a response to the next response about the same show.
/// Reads do not count, because a show that cannot be sold still serves its seat map.
/// `until`: when the next fault began, or when the last attempt ended.
pub fn longest_outage(from: Duration, until: Duration, attempts: &[Attempt]) -> Duration {
    let mut answers: BTreeMap<JournalId, Vec<Duration>> = BTreeMap::new();
    let is_answered = |attempt: &&Attempt| !matches!(attempt.outcome, Outcome::Unknown { .. });
    let writes = || attempts.iter().filter(|attempt| attempt.kind != Kind::ReadSeats);
    for attempt in writes().filter(is_answered) {
        answers.entry(attempt.show).or_default().push(attempt.end);
    }
    answers.values_mut().for_each(|ends| ends.sort_unstable());
    let unanswered = writes().filter(|attempt| !is_answered(attempt));
    let outage = |attempt: &Attempt| {
        let ends = answers.get(&attempt.show).map_or(&[][..], Vec::as_slice);
        let next = ends.get(ends.partition_point(|end| *end < attempt.start)).copied();
        next.unwrap_or(until).saturating_sub(attempt.start)
    };
    unanswered.filter(|a| a.start >= from && a.start < until).map(outage).max().unwrap_or_default()
}

/// `until`: when the next fault began.
pub fn impact(fault: &InjectedFault, until: Duration, attempts: &[Attempt], visits: &[Visit]) -> Impact {
    let mut seen = Impact::default();
    let mut first: BTreeMap<JournalId, Duration> = BTreeMap::new();
    for attempt in attempts.iter().filter(|attempt| attempt.start >= fault.begun && attempt.start < until) {
        if attempt.kind == Kind::ReadSeats || !fault.shows.contains(&attempt.show) {
            continue;
        }
        match attempt.outcome {
            Outcome::Ok { .. } => seen.ok += 1,
            Outcome::Refused { .. } => seen.refused += 1,
            Outcome::Unknown { .. } => seen.unknown += 1,
        }
        if matches!(attempt.outcome, Outcome::Ok { .. }) {
            let after = attempt.end.saturating_sub(fault.begun);
            let known = first.entry(attempt.show).or_insert(after);
            *known = after.min(*known);
        }
    }
    seen.first = first.values().min().copied();
    seen.last = first.values().max().copied();
    seen.without = fault.shows.len() - first.len();
    let last = attempts.iter().map(|attempt| attempt.end).max().unwrap_or_default();
    seen.outage = longest_outage(fault.begun, until.min(last), attempts);
    seen.wait = longest_wait(fault.begun, until.min(last), visits);
    seen
}

/// All data of the report.
pub struct Report<'a> {
    pub apart: Separation,
    pub seed: u64,
    pub lasting: Duration,
    /// For how long there was load.
    pub sold_for: Duration,
    pub rate: u32,
    pub left_out: u32,
    pub attempts: &'a [Attempt],
    pub visits: &'a [Visit],
    pub faults: &'a [InjectedFault],
    pub packets: (u64, u64),
    pub entries: usize,
    pub compared: u64,
    pub unsettled: usize,
    pub wrong: &'a [String],
    /// Whether the checker rejects a damaged history.
    pub notices: bool,
    /// The time from the end of the last fault until every show could be sold through every gateway.
    pub healed_after: Option<Duration>,
}

fn seconds(time: Option<Duration>) -> String {
    time.map_or_else(|| "never".to_owned(), |time| format!("{:.1} s", time.as_secs_f64()))
}

impl Report<'_> {
    /// Each fault, and its effects until the next one began.
    pub fn impacts(&self) -> impl Iterator<Item = (&InjectedFault, Impact)> {
        self.faults.iter().enumerate().map(|(no, fault)| {
            let until = self.faults.get(no + 1).map_or(Duration::MAX, |next| next.begun);
            (fault, impact(fault, until, self.attempts, self.visits))
        })
    }

    pub fn to_markdown(&self) -> String {
        let mut text = String::new();
        // Writing to a string cannot fail.
        let _ = self.write(&mut text);
        text
    }

    fn write(&self, out: &mut String) -> std::fmt::Result {
        let count =
            |wanted: fn(&Outcome) -> bool| self.attempts.iter().filter(|a| wanted(&a.outcome)).count();
        let (ok, refused) = (
            count(|outcome| matches!(outcome, Outcome::Ok { .. })),
            count(|outcome| matches!(outcome, Outcome::Refused { .. })),
        );
        match self.apart {
            Separation::Namespaces => {}
            Separation::Proxies => {
                writeln!(out, "- on loopback, with proxies between regions; `{FILL_DISK}` is left out")?
            }
        }
        let all = self.attempts.len();
        let per_second = all as f64 / self.sold_for.as_secs_f64().max(0.001);
        writeln!(out, "# chaos, seed {}\n", self.seed)?;
        writeln!(
            out,
            "- {} s with {} faults; repeat with `--seed {}`",
            self.lasting.as_secs(),
            self.faults.len(),
            self.seed
        )?;
        writeln!(
            out,
            "- {all} commands, {per_second:.0} a second ({} intended; {} skipped, because 400 had no response yet): \
             {ok} ok, {refused} refused, {} unknown, of which {} remained unknown",
            self.rate,
            self.left_out,
            all - ok - refused,
            self.unsettled
        )?;
        let completed = self.visits.iter().filter(|visit| visit.failure.is_none()).count();
        writeln!(
            out,
            "- {} strangers arrived, of whom {completed} completed their visit",
            self.visits.len()
        )?;
        writeln!(
            out,
            "- {} packets passed the network, {} were lost or blocked",
            self.packets.0, self.packets.1
        )?;
        writeln!(
            out,
            "- {} entries in {} regions' journals, {} shows compared",
            self.entries,
            REGIONS.len(),
            self.compared
        )?;
        writeln!(
            out,
            "- after the last fault every show was served through every gateway within {}",
            seconds(self.healed_after)
        )?;
        let eyes = if self.notices { "is" } else { "is NOT" };
        writeln!(out, "- the same history with one acknowledged entry altered {eyes} rejected")?;
        writeln!(out, "- **{} breaches of S1 to S7**\n", self.wrong.len())?;
        for why in self.wrong.iter().take(200) {
            writeln!(out, "  - {why}")?;
        }
        writeln!(
            out,
            "| at | fault | lasted | shows | ok | refused | unknown | first success | of the last show | shows without | longest outage of a show | of a whole visit |"
        )?;
        writeln!(out, "| --: | --- | --: | --: | --: | --: | --: | --: | --: | --: | --: | --: |")?;
        for (fault, seen) in self.impacts() {
            let lasted = fault.ended.saturating_sub(fault.begun);
            writeln!(
                out,
                "| {:.0} s | {} | {} | {} | {} | {} | {} | {} | {} | {} | {} | {} |",
                fault.begun.as_secs_f64(),
                fault.name,
                seconds(Some(lasted)),
                fault.shows.len(),
                seen.ok,
                seen.refused,
                seen.unknown,
                seconds(seen.first),
                seconds(seen.last),
                seen.without,
                seconds(Some(seen.outage)),
                seconds(Some(seen.wait))
            )?;
        }
        for fault in self.faults.iter().filter(|fault| !fault.notes.is_empty()) {
            writeln!(out, "\n{} at {:.0} s:", fault.name, fault.begun.as_secs_f64())?;
            for note in &fault.notes {
                writeln!(out, "- {note}")?;
            }
        }
        writeln!(out, "\nWhy customers received no definite response:\n")?;
        let mut reasons: BTreeMap<&str, usize> = BTreeMap::new();
        for attempt in self.attempts {
            if let Outcome::Unknown { why } = &attempt.outcome {
                *reasons.entry(why).or_default() += 1;
            }
        }
        for failure in self.visits.iter().filter_map(|visit| visit.failure.as_deref()) {
            *reasons.entry(failure).or_default() += 1;
        }
        for (why, count) in reasons {
            writeln!(out, "- {count} × {why}")?;
        }
        writeln!(out, "\nWhy customers were refused:\n")?;
        let mut codes: BTreeMap<(String, &str), usize> = BTreeMap::new();
        for attempt in self.attempts {
            if let Outcome::Refused { code } = &attempt.outcome {
                *codes.entry((format!("{:?}", attempt.kind), code)).or_default() += 1;
            }
        }
        for ((kind, code), count) in codes {
            writeln!(out, "- {count} × {kind}: {code}")?;
        }
        Ok(())
    }

    /// Writes `report.md` and the data from which it is derived.
    pub fn write_files(&self, folder: &Path, history: &history::History) -> anyhow::Result<()> {
        std::fs::create_dir_all(folder)?;
        std::fs::write(folder.join("report.md"), self.to_markdown())?;
        std::fs::write(folder.join("faults.json"), serde_json::to_vec_pretty(self.faults)?)?;
        std::fs::write(folder.join("visits.json"), serde_json::to_vec(self.visits)?)?;
        let file = std::io::BufWriter::new(std::fs::File::create(folder.join("attempts.json"))?);
        serde_json::to_writer(file, self.attempts)?;
        let file = std::io::BufWriter::new(std::fs::File::create(folder.join("history.json"))?);
        Ok(serde_json::to_writer(file, history)?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::faults::Fault;

    #[test]
    fn the_time_to_the_first_success_after_a_fault_is_measured_per_show() {
        let shows: Vec<JournalId> = (1..=3).map(|n| JournalId(uuid::Uuid::from_u128(n))).collect();
        let secs = Duration::from_secs;
        let attempt = |show: usize, start: u64, end: u64, outcome: Outcome| Attempt {
            client: 0,
            show: shows[show],
            key: None,
            kind: Kind::Reserve,
            gateway: 0,
            start: secs(start),
            end: secs(end),
            outcome,
        };
        let ok = || Outcome::Ok { epoch: 1, id: String::new(), status: String::new(), replayed: false };
        let unknown = || Outcome::Unknown { why: "503".into() };
        let attempts = [
            attempt(0, 9, 11, ok()),
            attempt(0, 10, 14, unknown()),
            attempt(0, 15, 16, ok()),
            attempt(1, 11, 13, Outcome::Refused { code: "seats-unavailable".into() }),
            attempt(2, 12, 13, unknown()),
            Attempt { kind: Kind::ReadSeats, ..attempt(2, 14, 15, ok()) },
            attempt(2, 30, 31, ok()),
        ];
        let planned = Planned { at: secs(10), lasts: secs(5), fault: Fault::KillRegion(0) };
        let (name, notes) = (planned.fault.to_string(), Vec::new());
        let fault =
            InjectedFault { planned, name, begun: secs(10), ended: secs(15), shows: shows.clone(), notes };
        let seen = impact(&fault, secs(30), &attempts, &[]);
        assert_eq!((seen.ok, seen.refused, seen.unknown), (1, 1, 2));
        assert_eq!((seen.first, seen.last, seen.without), (Some(secs(6)), Some(secs(6)), 2));
        // Show 1: no response from 10 s, a response at 11 s. Show 3: no response from 12 s, a response at 31 s.
        assert_eq!(seen.outage, secs(19));
    }

    #[test]
    fn a_stranger_waits_until_a_visit_that_began_no_earlier_is_complete() {
        let secs = Duration::from_secs;
        let visit = |place: usize, start: u64, end: u64, is_complete: bool| {
            let failure = (!is_complete).then(|| "503".to_owned());
            Visit { place, gateway: 0, start: secs(start), end: secs(end), failure }
        };
        let visits = [
            visit(0, 9, 11, true),
            visit(0, 10, 22, false),
            visit(1, 11, 12, true),
            visit(0, 12, 19, true),
            visit(0, 14, 16, true),
            visit(1, 27, 28, false),
        ];
        assert_eq!(longest_wait(secs(0), secs(30), &visits), secs(6));
        assert_eq!(longest_wait(secs(11), secs(30), &visits), secs(4));
        assert_eq!(longest_wait(secs(20), secs(30), &visits), secs(3));
    }
}
