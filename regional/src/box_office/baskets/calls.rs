//! Makes one step of a basket where its journal is led.

use common::problem_codes::Catalogue;
use common::{BasketId, Problem, ShowId};
use domain::baskets::{Basket, Failure, Step};
use domain::{CommandRequest, Refusal};
use engine::leaders::{CommandResult, LeaderError, ShowHandle};
use http::StatusCode;
use serde::{Deserialize, Serialize};

use crate::runtime::app::App;
use crate::runtime::forward::{self, Call};

#[derive(Serialize, Deserialize)]
pub struct Execute {
    pub step: Step,
    pub basket: Option<BasketId>,
    /// The cashier's address, for the audit log.
    pub from: Option<String>,
}

#[derive(Default, Serialize, Deserialize)]
pub struct Executed {
    pub failure: Option<Failure>,
    /// After a step in the journal of its day.
    pub basket: Option<Basket>,
}

impl Call for Execute {
    const NAME: &'static str = "basket-step";
    type Reply = Executed;

    async fn run(&self, app: &App, journal: ShowId) -> Result<Executed, LeaderError> {
        let (by, from) = (self.step.by, self.step.by.and(self.from.clone()));
        let request = CommandRequest { command: self.step.command(), by, key: None, trace: None, from };
        let (handle, result) = app.engine.leaders.execute(journal, request).await?;
        let refusal = match result {
            // Not a decision of the journal: this process has not received the platform version yet.
            CommandResult::Refused { refusal: Refusal::UpgradeNotFinished, .. } => {
                return Err(LeaderError::Unavailable("the platform version is not known yet".into()));
            }
            CommandResult::Refused { refusal, .. } => Some(refusal),
            CommandResult::Done { .. } | CommandResult::Already => None,
        };
        Ok(handle.read(|state| Executed {
            failure: self.step.failure(state, refusal),
            basket: self.basket.and_then(|id| state.baskets().get(id).cloned()),
        }))
    }
}

impl Execute {
    pub async fn send(self, app: &App) -> Result<Executed, LeaderError> {
        forward::call(app, self.step.journal, &self).await
    }
}

/// A leader whose state has everything that was acknowledged.
pub async fn current(app: &App, journal: ShowId) -> Result<ShowHandle, LeaderError> {
    let handle = app.engine.leaders.get(journal).await?;
    handle.prove_current().await?;
    Ok(handle)
}

/// A code of a later release becomes `wrong-state`.
pub fn problem(app: &App, Failure { status, code, detail, errors, members }: Failure) -> Problem {
    let mut problem = Problem { errors, members, ..Problem::conflict("wrong-state", detail) };
    if let Some((known, status)) = app.state::<Catalogue>().find(&code).zip(StatusCode::from_u16(status).ok())
    {
        (problem.code, problem.status) = (known.code, status);
    }
    problem
}
