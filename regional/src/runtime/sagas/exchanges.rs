//! The calls to the old show of an exchange ([`domain::exchange`]), whose leader takes the place of the provider.

use common::{JournalId, RefundId, UserId, clock};
use domain::exchange::{ExchangeCommand, PutBack, Take};
use domain::work::started_jobs;
use domain::{CommandRequest, JournalState, Refusal, ShowCommand};
use engine::leaders::{CommandResult, Handle, LeaderError};

use crate::runtime::app::App;
use crate::runtime::forward::Call;

impl Call for Take {
    const NAME: &'static str = "exchange.take";
    type Id = JournalId;
    /// Whether the old tickets are canceled and their value is transferred.
    type Reply = bool;

    async fn run(&self, app: &App, old: JournalId) -> Result<bool, LeaderError> {
        let command = ExchangeCommand::Take(self.clone(), RefundId::new(old, clock::now(), rand::random()));
        let (handle, result) = execute(app, old, command, self.trade_in.by).await?;
        match (handle.read(|state| state.sales()?.has_transferred(self.payment)), result) {
            (Some(decision), _) => Ok(decision),
            // A show records its refusals. A journal of another kind refuses every such command, so that is final too.
            (None, CommandResult::Refused { refusal: Refusal::WrongState(_), .. }) => Ok(false),
            (None, _) => Err(LeaderError::OutcomeUnknown),
        }
    }
}

impl Call for PutBack {
    const NAME: &'static str = "exchange.put_back";
    type Id = JournalId;
    /// Whether the refunds of the old payments are committed.
    type Reply = bool;

    async fn run(&self, app: &App, old: JournalId) -> Result<bool, LeaderError> {
        let command =
            ExchangeCommand::PutBack(self.clone(), RefundId::new(old, clock::now(), rand::random()));
        Ok(!matches!(execute(app, old, command, self.by).await?.1, CommandResult::Refused { .. }))
    }
}

/// The command's refunds run in the background, so that a slow provider does not delay the new tickets.
async fn execute(
    app: &App,
    old: JournalId,
    command: ExchangeCommand,
    by: Option<UserId>,
) -> Result<(Handle<JournalState>, CommandResult), LeaderError> {
    let command = ShowCommand::Exchange(Box::new(command));
    let request = CommandRequest { by, ..CommandRequest::new(command.into()) };
    let (handle, result) = super::decided(app.engine.leaders.dispatch(old, request).await?)?;
    if let CommandResult::Done { group, .. } = &result {
        super::in_background(app, &handle, started_jobs(&group.events));
    }
    Ok((handle, result))
}
