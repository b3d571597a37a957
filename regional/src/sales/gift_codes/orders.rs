//! Reads the order of a gift card that was bought online, from the leader of its business day.

use common::{DayId, ReservationId, UserId};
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
    type Id = DayId;
    type Reply = Option<FoundOrder>;

    async fn run(&self, app: &App, journal: DayId) -> Result<Self::Reply, LeaderError> {
        Ok(forward::current(app, journal).await?.read(|day| {
            let order = day.sales.reservations.get(&self.0)?;
            let (gift, has_dispute) = (day.gift_order(&order)?.clone(), day.sales.has_dispute(&order));
            Some(FoundOrder { gift, status: order.status, buyer: order.customer?, has_dispute })
        }))
    }
}

pub async fn find(app: &App, id: ReservationId) -> Result<Option<FoundOrder>, LeaderError> {
    forward::call(app, DayId::unchecked(id.journal()), &FindOrder(id)).await
}
