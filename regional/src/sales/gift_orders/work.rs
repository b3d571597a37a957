//! Does the work that a day or a book states for its orders: first the step elsewhere, then the note that it is done.

use std::time::Duration;

use common::proto::notices::GiftRequest;
use common::proto::notices::gifts_client::GiftsClient;
use common::{Problem, RefundId, ReservationId, ShowId, UserId, clock};
use domain::baskets::Failure;
use domain::book::BookCommand;
use domain::gift_orders::{GiftCommand, Milestone, Work};
use domain::{CommandRequest, Key, ReservationStatus};
use engine::leaders::{CommandResult, LeaderError, ShowHandle};
use futures::StreamExt;
use serde::{Deserialize, Serialize};

use crate::box_office::baskets;
use crate::catalogue::cinemas;
use crate::runtime::app::App;
use crate::runtime::forward::{self, Call};
use crate::sales::gift_codes::BookCall;
use crate::sales::payments::saga;

/// The reconciler continues this many orders of a journal in one pass, so that other shows do not wait for long.
const AT_ONCE: usize = 16;
const MAILED_WITHIN: Duration = Duration::from_secs(3);

#[derive(Serialize, Deserialize)]
pub struct Execute {
    pub command: GiftCommand,
    pub by: Option<UserId>,
    pub key: Option<Key>,
}

impl Call for Execute {
    const NAME: &'static str = "gift-order-step";
    /// The reservation that the command, or the first use of its key, has made or changed.
    type Reply = Result<Option<ReservationId>, Failure>;

    async fn run(&self, app: &App, journal: ShowId) -> Result<Self::Reply, LeaderError> {
        let command = self.command.clone().into();
        let request = CommandRequest { command, by: self.by, key: self.key, trace: None, from: None };
        let (handle, result) = app.engine.leaders.execute(journal, request).await?;
        Ok(match result {
            CommandResult::Done { group, repeated } => {
                saga::execute_refunds(app, &handle, &group, repeated).await;
                Ok(group.events.iter().find_map(|event| Some(event.facts().reservation?.id)))
            }
            CommandResult::Already => Ok(None),
            CommandResult::Refused { refusal, .. } => Err(Failure::of(refusal, journal)),
        })
    }
}

impl Execute {
    pub async fn send(self, app: &App, journal: ShowId) -> Result<Option<ReservationId>, Problem> {
        forward::call(app, journal, &self).await?.map_err(|failure| baskets::problem(app, failure))
    }
}

/// The reconciler's step for a journal that it has looked at.
pub async fn reconcile(app: &App, journal: ShowId) {
    let Some(handle) = &app.engine.leaders.get_if_led(journal) else { return };
    let mut due: Vec<_> = handle.read(|state| state.gift_work().collect());
    // Neither mails that wait for `global` nor a stuck order may keep the others from their turn.
    due.sort_by_cached_key(|(_, work)| {
        (matches!(work, Work::Mail | Work::MailRefund), rand::random::<u32>())
    });
    due.truncate(AT_ONCE);
    let finish = |(order, work)| async move {
        attempt(app, handle, order, work).await;
        if let Some(next) = handle.read(|state| state.gift_work_of(order)).filter(|next| *next != work) {
            attempt(app, handle, order, next).await;
        }
    };
    futures::stream::iter(due).for_each_concurrent(None, finish).await;
}

/// `journal` is the one that has stated the work.
pub(super) async fn attempt(app: &App, journal: &ShowHandle, order: ReservationId, work: Work) {
    if let Err(problem) = step(app, journal, order, work).await {
        tracing::warn!(%order, why = problem.detail, "cannot continue the order of a gift card now, will retry");
    }
}

async fn step(app: &App, journal: &ShowHandle, order: ReservationId, work: Work) -> Result<(), Problem> {
    let send = |to, command| Execute { command, by: None, key: None }.send(app, to);
    let milestone = match work {
        Work::Issue(card) => {
            send(card.id.show(), GiftCommand::Issue { order, card }).await.map(|_| Milestone::Issued)?
        }
        Work::Mail if mail(app, journal, order).await? => Milestone::Mailed,
        Work::Mail => Milestone::NotMailed,
        Work::MailRefund => mail(app, journal, order).await.map(|_| Milestone::RefundMailed)?,
        Work::Block(id) => {
            let block = BookCall::Execute { command: BookCommand::Block { id }, by: None, from: None };
            forward::call(app, id.show(), &block).await.map(|_| Milestone::Blocked)?
        }
        Work::Repay(card) => {
            let refund = RefundId::new(order.show(), clock::now(), rand::random());
            send(order.show(), GiftCommand::Refund { order, refund }).await?;
            return send(card.show(), GiftCommand::Repaid(card)).await.map(drop);
        }
    };
    send(order.show(), GiftCommand::Reach { order, milestone }).await.map(drop)
}

/// Returns whether `global` sends the mail.
async fn mail(app: &App, day: &ShowHandle, id: ReservationId) -> Result<bool, Problem> {
    if !app.config.notices {
        return Ok(false);
    }
    let cinema = cinemas::find(app, day.read(|day| day.plan.facts.cinema)).await?;
    let request = day.read(|day| {
        let order = day.reservations.get(&id)?;
        let gift = day.gift_order(&order)?;
        Some(GiftRequest {
            region: app.region().to_string(),
            order_id: id.to_string(),
            reference: order.reference.to_string(),
            user_id: order.customer?.to_string(),
            company_id: cinema.company_id.to_string(),
            cinema: cinema.name.clone(),
            cinema_id: cinema.id.to_string(),
            country: papers::country_of(cinema.profile.country.as_deref(), cinema.currency.as_str()).into(),
            amount: format!("{} {}", gift.card.amount.decimal(), gift.card.amount.currency),
            sealed: gift.sealed.sealed().to_vec().into(),
            is_refunded: order.status == ReservationStatus::Refunded,
        })
    });
    let request = request.ok_or_else(|| Problem::not_found("gift card"))?;
    let mut client = GiftsClient::new(app.global_channel());
    let why = match tokio::time::timeout(MAILED_WITHIN, client.mail_gift(request)).await {
        Ok(Ok(reply)) => return Ok(reply.into_inner().is_mailed),
        Ok(Err(status)) => status.to_string(),
        Err(_) => "global does not respond".into(),
    };
    Err(Problem::unavailable("gift-codes-unavailable", why, 2))
}
