//! Reads baskets and makes their steps, wherever their journals are led.

use std::collections::BTreeSet;

use common::{BasketId, DayId, JournalId, Problem, UserId, clock};
use domain::baskets::{Basket, Failure, Status};
use domain::work::{BasketStep, Reply, Runner};
use domain::{CommandRecord, CommandRequest, Created, Event};
use engine::leaders::{CommandResult, LeaderError};
use serde::{Deserialize, Serialize};

use super::Driver;
use crate::runtime::app::App;
use crate::runtime::forward::{self, Call, current};

#[derive(Serialize, Deserialize)]
pub struct Execute {
    pub step: BasketStep,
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
    type Id = JournalId;
    type Reply = Executed;

    async fn run(&self, app: &App, journal: JournalId) -> Result<Executed, LeaderError> {
        let (by, from) = (self.step.by, self.step.by.and(self.from.clone()));
        let request = CommandRequest { command: self.step.command(), by, key: None, trace: None, from };
        let (handle, result) = super::decided(app.engine.leaders.dispatch(journal, request).await?)?;
        let refusal = match result {
            CommandResult::Refused { refusal, .. } => Some(refusal),
            CommandResult::Done { .. } | CommandResult::Already => None,
        };
        Ok(handle.read(|state| Executed {
            failure: self.step.failure(state, refusal),
            basket: self.basket.and_then(|id| state.basket(id).cloned()),
        }))
    }
}

impl Execute {
    pub async fn send(self, app: &App) -> Result<Executed, LeaderError> {
        forward::call(app, self.step.journal, &self).await
    }
}

#[derive(Clone, Copy, Serialize, Deserialize)]
pub enum Selection {
    None,
    One(BasketId),
    /// Of this cashier.
    Unfinished(UserId),
    /// Sold baskets, from this number downwards.
    Sold {
        last: usize,
        limit: usize,
    },
}

#[derive(Serialize, Deserialize)]
pub struct DayCall {
    pub open: Option<Box<Created>>,
    pub selection: Selection,
}

#[derive(Default, Serialize, Deserialize)]
pub struct Found {
    pub baskets: Vec<Basket>,
    pub sold_out: BTreeSet<String>,
}

impl Call for DayCall {
    const NAME: &'static str = "day";
    type Id = DayId;
    type Reply = Found;

    async fn run(&self, app: &App, journal: DayId) -> Result<Found, LeaderError> {
        if let Some(facts) = &self.open {
            let first = CommandRecord::new(clock::now(), vec![Event::Created(facts.clone())]);
            app.engine.leaders.create(journal, first).await?;
        }
        Ok(current(app, journal).await?.read(|day| {
            let all = &day.baskets;
            let ids = match self.selection {
                Selection::None => Vec::new(),
                Selection::One(id) => vec![id],
                Selection::Unfinished(cashier) => {
                    let open = all.unfinished().filter_map(|basket| basket.intent.as_ref());
                    open.filter(|intent| intent.cashier == cashier).map(|intent| intent.id).collect()
                }
                Selection::Sold { last, limit } => {
                    all.sold.iter().take(last).rev().take(limit).copied().collect()
                }
            };
            Found {
                baskets: ids.into_iter().filter_map(|id| all.get(id).cloned()).collect(),
                sold_out: all.sold_out.clone(),
            }
        }))
    }
}

/// A day without a journal has no baskets.
pub async fn read(app: &App, day: DayId, selection: Selection) -> Result<Found, Problem> {
    match forward::call(app, day, &DayCall { open: None, selection }).await {
        Err(LeaderError::NoJournal) => Ok(Found::default()),
        found => Ok(found?),
    }
}

/// Succeeds if the cashier can be told the outcome. The reconciler may still have to release an aborted basket.
pub async fn settle(app: &App, from: Option<String>, basket: Basket) -> Result<Basket, Problem> {
    let mut driver = Driver::remote(app);
    driver.from = from;
    match driver.run(Runner::basket(basket)).await {
        Ok(Reply::Basket { basket: Some(last), .. })
            if last.is_finished || last.status == Status::Aborted =>
        {
            Ok(*last)
        }
        _ => Err(Problem::unavailable("basket-pending", "the sale is under way; repeat the request", 1)),
    }
}

/// Ends a cashier's open baskets before their shift is closed, because the cash for them is in the drawer.
pub async fn settle_of(app: &App, day: DayId, cashier: UserId) -> Result<(), Problem> {
    if app.view.journal(day.into()).is_some() {
        for basket in read(app, day, Selection::Unfinished(cashier)).await?.baskets {
            settle(app, None, basket).await?;
        }
    }
    Ok(())
}

/// Passes on the reply with which a run has ended.
pub(super) fn report_refusal(reply: Reply) -> Reply {
    if let Reply::Basket { failure: Some(failure), basket: Some(basket) } = &reply
        && basket.status != Status::Begun
    {
        tracing::error!(basket = %basket.id, why = failure.detail, "a journal refuses a decided basket");
    }
    reply
}
