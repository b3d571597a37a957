//! The call that takes a command about the order of a gift card to its day or its book.

use common::{JournalId, ReservationId, UserId};
use domain::baskets::Failure;
use domain::work::GiftStep;
use domain::{CommandRequest, Key};
use engine::leaders::{CommandResult, LeaderError};
use serde::{Deserialize, Serialize};

use crate::runtime::app::App;
use crate::runtime::forward::Call;

#[derive(Serialize, Deserialize)]
pub struct Execute {
    pub command: GiftStep,
    pub by: Option<UserId>,
    pub key: Option<Key>,
}

impl Call for Execute {
    const NAME: &'static str = "gift-order-step";
    type Id = JournalId;
    /// The reservation that the command, or the first use of its key, has made or changed.
    type Reply = Result<Option<ReservationId>, Failure>;

    async fn run(&self, app: &App, journal: JournalId) -> Result<Self::Reply, LeaderError> {
        let command = self.command.clone().into();
        let request = CommandRequest { command, by: self.by, key: self.key, trace: None, from: None };
        let (handle, result) = app.engine.leaders.dispatch(journal, request).await?;
        Ok(match result {
            CommandResult::Done { group, repeated } => {
                super::follow_up(app, &handle, &group, repeated).await;
                Ok(group.events.iter().find_map(|event| Some(event.facts().reservation?.id)))
            }
            CommandResult::Already => Ok(None),
            CommandResult::Refused { refusal, .. } => Err(Failure::of(refusal, journal)),
        })
    }
}
