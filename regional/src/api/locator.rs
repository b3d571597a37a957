//! Finds the cinema of the id in a path, for callers with a grant for one company or cinema.

use common::authz::Locator;
use common::{CinemaId, CompanyId, GiftCodeId, HallId, JournalId, Problem, ShiftId};
use domain::JournalState;
use engine::leaders::LeaderError;
use http::StatusCode;

use crate::box_office::shifts;
use crate::catalogue::{halls, rights};
use crate::runtime::app::App;
use crate::runtime::records;

pub(super) struct Cinemas(pub App);

#[tonic::async_trait]
impl Locator for Cinemas {
    async fn cinema_of(&self, id: &str) -> Result<Option<CinemaId>, Problem> {
        let app = &self.0;
        if let Ok(code) = id.parse::<GiftCodeId>() {
            return Ok(Some(code.book().cinema()));
        }
        if let Some(journal) = common::journal_in(id) {
            return of_journal(app, journal).await;
        }
        let (found, home) = if let Ok(hall) = id.parse::<HallId>() {
            (halls::cinema_of(app, hall).await?, hall.home_tag())
        } else if let Ok(shift) = id.parse::<ShiftId>() {
            (shifts::cinema_of(app, shift).await?, shift.home_tag())
        } else {
            return Ok(id.parse().ok());
        };
        if found.is_some() {
            return Ok(found);
        }
        // Only the home region can say that it does not exist.
        let problem = records::elsewhere(app, home, "resource");
        if problem.status == StatusCode::NOT_FOUND { Ok(None) } else { Err(problem) }
    }

    async fn company_of(&self, cinema: CinemaId) -> Result<Option<CompanyId>, Problem> {
        rights::company_of(&self.0, cinema).await
    }
}

/// A journal's leader has its cinema in memory, and the handler needs that leader anyway.
async fn of_journal(app: &App, journal: JournalId) -> Result<Option<CinemaId>, Problem> {
    match app.engine.leaders.journal(journal).await {
        Ok(handle) => Ok(handle.read(JournalState::cinema)),
        Err(LeaderError::NoJournal) => Ok(None),
        Err(error) => Err(error.into()),
    }
}
