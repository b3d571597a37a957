//! Records a scan, in the process that leads its show.

use common::{CinemaId, Problem, ShowId, clock};
use domain::{GroupScan, Refusal, ScanPurpose, Show, ShowStatus};
use engine::leaders::{CommandResult, LeaderError};
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::view::Scanned;
use crate::runtime::app::App;
use crate::runtime::commands::CallerContext;
use crate::runtime::forward::{Call, Refused};
use crate::sales::reservations::view::ShowBrief;

#[derive(Serialize, Deserialize)]
pub struct Recorded {
    pub view: Scanned,
    pub repeated: bool,
}

pub fn wrong_show(show: ShowId, detail: &str) -> Problem {
    Problem::conflict("wrong-show", detail).with("show_id", show)
}

/// The inner error is the show's refusal.
pub async fn record(
    app: &App,
    caller: &CallerContext,
    show: ShowId,
    scan: &GroupScan,
) -> Result<Result<Recorded, Problem>, LeaderError> {
    let request = caller.unkeyed(scan.clone().into_command());
    let (handle, answer) = app.engine.leaders.execute(show, request).await?;
    let repeated = match answer {
        CommandResult::Done { repeated, .. } => repeated,
        CommandResult::Already => true,
        CommandResult::Refused { refusal, .. } => {
            return Ok(Err(handle.read(|show| explained(show, refusal))));
        }
    };
    let view = handle.read(|show| Scanned::of(show, scan));
    let view = view.ok_or_else(|| LeaderError::Broken("a scan is not in its show".into()))?;
    Ok(Ok(Recorded { view, repeated }))
}

/// Adds the place of the earlier admission to `already-admitted`: this show's hall.
fn explained(show: &Show, refusal: Refusal) -> Problem {
    if !matches!(refusal, Refusal::AlreadyAdmitted { .. }) {
        return refusal.into();
    }
    let facts = &show.plan.facts;
    let place = json!({ "cinema_id": facts.cinema, "cinema_name": facts.cinema_name,
                        "hall_id": facts.hall, "hall_name": facts.hall_name });
    Problem::from(refusal).with("admitted_where", place)
}

/// A scan at the door of a whole cinema. The caller has the right only there, so the leader checks the show's cinema.
#[derive(Serialize, Deserialize)]
pub struct ScanInCinema {
    pub cinema: CinemaId,
    pub caller: CallerContext,
    pub scan: GroupScan,
}

impl ScanInCinema {
    fn objection(&self, show: &Show) -> Option<Problem> {
        let (scan, now) = (&self.scan, clock::now());
        if show.plan.facts.cinema != self.cinema {
            return Some(wrong_show(show.id(), "this ticket is for another cinema"));
        }
        if scan.force || scan.purpose != ScanPurpose::Entry || !show.scanned_with(&scan.nonce).is_empty() {
            return None;
        }
        if show.status == ShowStatus::Canceled {
            return Some(Refusal::TicketCanceled.into());
        }
        let is_open = show.is_door_open(now) || scan.at.is_some_and(|at| at < now && show.is_door_open(at));
        let detail = "this ticket's show begins later, or is over";
        (!is_open).then(|| wrong_show(show.id(), detail).with("show", ShowBrief::of(show)))
    }
}

impl Call for ScanInCinema {
    const NAME: &'static str = "door.scan";
    type Id = ShowId;
    type Reply = Result<Recorded, Refused>;

    async fn run(&self, app: &App, show: ShowId) -> Result<Self::Reply, LeaderError> {
        let handle = app.engine.leaders.get(show).await?;
        if let Some(problem) = handle.read(|show| self.objection(show)) {
            return Ok(Err(handle.if_current(problem).await.into()));
        }
        Ok(record(app, &self.caller, show, &self.scan).await?.map_err(Refused::from))
    }
}
