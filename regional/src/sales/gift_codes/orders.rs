//! Reads the order of a gift card that was bought online, from the leader of its business day.

use common::{ReservationId, ShowId, UserId};
use domain::ReservationStatus;
use domain::gift_orders::GiftOrder;
use engine::leaders::LeaderError;
use serde::{Deserialize, Serialize};

use crate::runtime::app::App;
use crate::runtime::forward::{self, Call};

#[derive(Serialize, Deserialize)]
pub struct FindOrder(ReservationId);

#[derive(Serialize, Deserialize)]
pub struct FoundOrder {
    pub gift: GiftOrder,
    pub status: ReservationStatus,
    pub buyer: UserId,
    pub has_dispute: bool,
}

impl Call for FindOrder {
    const NAME: &'static str = "gift-order";
    type Reply = Option<FoundOrder>;

    async fn run(&self, app: &App, journal: ShowId) -> Result<Self::Reply, LeaderError> {
        let handle = app.engine.leaders.get(journal).await?;
        handle.prove_current().await?;
        Ok(handle.read(|day| {
            let order = day.reservations.get(&self.0)?;
            let (gift, has_dispute) = (day.gift_order(&order)?.clone(), day.has_dispute(&order));
            Some(FoundOrder { gift, status: order.status, buyer: order.customer?, has_dispute })
        }))
    }
}

pub async fn find(app: &App, id: ReservationId) -> Result<Option<FoundOrder>, LeaderError> {
    forward::call(app, id.show(), &FindOrder(id)).await
}
