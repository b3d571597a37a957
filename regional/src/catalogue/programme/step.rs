//! What a publication asks of the process that leads a show. That process may be in another region than the cinema.

use common::{CinemaId, Problem, ShowId};
use domain::{Show, ShowCommand, ShowStatus};
use engine::leaders::{CommandResult, LeaderError};
use serde::{Deserialize, Serialize};

use super::model::{Objection, ShowChange, ShowRemoval};
use crate::catalogue::seating::{self, HallRequest};
use crate::catalogue::shows::{self, Occupancy, ShowPatch};
use crate::runtime::app::App;
use crate::runtime::commands::{CallerContext, check_command};
use crate::runtime::forward::{self, Call};
use crate::runtime::sagas;

const OPERATION: &str = "publish a programme";

#[derive(Clone, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Action {
    Change(Box<ShowChange>),
    Cancel(ShowRemoval),
}

impl Action {
    pub fn show(&self) -> ShowId {
        match self {
            Self::Change(change) => change.id,
            Self::Cancel(removal) => removal.id,
        }
    }
}

/// Checks or executes one entry about an existing show.
#[derive(Serialize, Deserialize)]
pub(super) struct Step {
    pub cinema: CinemaId,
    pub caller: CallerContext,
    /// The digest of the publication, which is the command's idempotency key.
    pub publication: String,
    pub action: Action,
    /// `None` only checks. Otherwise the result of that check, for which the halls are booked.
    pub booked: Option<Move>,
}

/// Where a show is, and where an entry puts it.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Move {
    pub before: Occupancy,
    pub after: Option<Occupancy>,
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Progress {
    Possible(Move),
    Done,
    Refused(Objection),
}

impl Call for Step {
    const NAME: &'static str = "programme.step";
    type Id = ShowId;
    type Reply = Progress;

    async fn run(&self, app: &App, id: ShowId) -> Result<Progress, LeaderError> {
        let refused = |problem: Problem| match Objection::of(problem) {
            Ok(objection) => Ok(Progress::Refused(objection)),
            Err(problem) => Err(LeaderError::Unavailable(problem.detail)),
        };
        let show = app.engine.leaders.get(id).await?.read(Show::clone);
        let (command, wanted) = match self.prepare(app, &show).await {
            Ok(Some(prepared)) => prepared,
            Ok(None) => return Ok(Progress::Done),
            Err(problem) => return refused(problem),
        };
        match self.booked {
            None => return Ok(Progress::Possible(wanted)),
            Some(booked) if booked != wanted => return refused(changed()),
            Some(_) => {}
        }
        let request = match self.caller.request(command, Some(&self.publication), OPERATION, &()) {
            Ok(request) => request,
            Err(problem) => return refused(problem),
        };
        if let Err(problem) = check_command(app, id.into(), &request, request.command.facts().cash).await {
            return refused(problem);
        }
        if let (_, CommandResult::Refused { refusal, .. }) = app.engine.leaders.execute(id, request).await? {
            return refused(refusal.into());
        }
        match self.action {
            Action::Cancel(_) => sagas::cancel_show(app, id),
            // Another price rule may apply.
            Action::Change(_) => app.corrections_due.wake(),
        }
        Ok(Progress::Done)
    }
}

fn changed() -> Problem {
    Problem::conflict("show-changed", "somebody else has changed the show")
}

fn require_revision(show: &Show, revision: Option<u32>) -> Result<(), Problem> {
    if revision.is_none_or(|revision| revision == show.revision) { Ok(()) } else { Err(changed()) }
}

impl Step {
    /// Errors are temporary.
    pub async fn send(&self, app: &App) -> Result<Progress, Problem> {
        let reply = forward::call(app, self.action.show(), self).await;
        reply.or_else(|error| Objection::of(error.into()).map(Progress::Refused))
    }

    /// `None` if the entry is done.
    async fn prepare(&self, app: &App, show: &Show) -> Result<Option<(ShowCommand, Move)>, Problem> {
        // The caller's right was checked for this cinema only.
        if show.plan.facts.cinema != self.cinema {
            return Err(Problem::not_found("show"));
        }
        if show.head.has_executed(self.caller.key(&self.publication, OPERATION, &())?) {
            return Ok(None);
        }
        let before = Occupancy::of(show);
        let (command, after) = match &self.action {
            Action::Cancel(_) if show.status == ShowStatus::Canceled => return Ok(None),
            Action::Cancel(removal) => {
                require_revision(show, removal.if_revision)?;
                (ShowCommand::CancelShow { reason: shows::reason(&removal.reason)? }, None)
            }
            Action::Change(change) => {
                let nothing = ShowPatch::default();
                let patch = change.set.as_ref().unwrap_or(&nothing);
                require_revision(show, patch.if_revision)?;
                if change.hall_id.is_none() && change.free_seating.is_none() {
                    let prepared = shows::prepare_change(app, show, patch).await?;
                    (ShowCommand::ChangeShow(prepared.command), Some(prepared.after))
                } else {
                    let hall = HallRequest::to(change.hall_id.unwrap_or(before.hall));
                    let hall = HallRequest { free_seating: change.free_seating, ..hall };
                    let prepared = seating::prepare_move(app, show, &hall, patch).await?;
                    (prepared.command, Some(prepared.after))
                }
            }
        };
        Ok(Some((command, Move { before, after })))
    }
}

/// Asks whether a show's journal has begun.
#[derive(Serialize, Deserialize)]
pub(super) struct Exists;

impl Call for Exists {
    const NAME: &'static str = "programme.exists";
    type Id = ShowId;
    type Reply = ();

    async fn run(&self, app: &App, show: ShowId) -> Result<(), LeaderError> {
        app.engine.leaders.get(show).await.map(drop)
    }
}

pub(super) async fn exists(app: &App, show: ShowId) -> Result<bool, Problem> {
    match forward::call(app, show, &Exists).await {
        Ok(()) | Err(LeaderError::Archived) => Ok(true),
        Err(LeaderError::NoJournal) => Ok(false),
        Err(error) => Err(error.into()),
    }
}
