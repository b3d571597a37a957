//! The state of a business day, and its fold.

use std::collections::BTreeMap;

use jiff::Timestamp;
use types::{DayId, ReservationId};

use crate::baskets::{BasketEvent, Baskets};
use crate::gift_orders::{GiftOrder, Milestone};
use crate::journal::Contents;
use crate::journal::snapshot::packed;
use crate::legacy::open_day;
use crate::work::Job;
use crate::{
    Aggregate, Claim, CommandRecord, Context, DayCommand, Event, Folded, Goods, Head, Sales, Sells, Verdict,
};

#[derive(Clone, Debug)]
pub struct Day {
    pub head: Head,
    pub sales: Sales,
    pub baskets: Baskets,
    pub gift_orders: BTreeMap<ReservationId, GiftOrder>,
    /// How often cashiers have brought other terms.
    pub(crate) revision: u32,
}

impl Aggregate for Day {
    type Id = DayId;
    type Command = DayCommand;

    fn open(first: &Event, at: Timestamp) -> Option<Self> {
        let Event::Created(facts) = first else { return None };
        facts.opens_day().then(|| open_day((**facts).clone(), at))
    }

    fn id(&self) -> DayId {
        DayId::unchecked(self.sales.id())
    }

    fn head(&self) -> &Head {
        &self.head
    }

    fn head_mut(&mut self) -> &mut Head {
        &mut self.head
    }

    fn decide(&self, command: &DayCommand, cx: Context) -> Verdict {
        super::decide::decide(self, command, cx)
    }

    fn apply_events(&mut self, seq: u32, record: &CommandRecord) -> Folded {
        self.revision += u32::from(record.is_revision());
        crate::sales::apply(self, seq, record)
    }

    fn pending(&self) -> impl Iterator<Item = (Timestamp, Job)> {
        crate::work::pending::of_day(self)
    }
}

impl Sells for Day {
    fn sales(&self) -> &Sales {
        &self.sales
    }

    fn sales_mut(&mut self) -> &mut Sales {
        &mut self.sales
    }

    fn apply_event(&mut self, event: &Event, record: &CommandRecord) -> Folded {
        match event {
            Event::Created(_) if self.head.is_opening(event, record) => Ok(()),
            Event::Basket(event) => match &**event {
                BasketEvent::Gift(event) => self.apply_gift(event),
                event => self.baskets.apply(event, record.at, &mut self.sales),
            },
            // A gift card's own event follows in the same record, and states the kind and the terms of its order.
            _ => self.sales.apply_event(event, record, Goods::Concessions).map(drop),
        }
    }
}

impl Contents for Day {
    fn own_sales(&self) -> Option<&Sales> {
        Some(&self.sales)
    }

    fn claims(&self) -> Vec<Claim> {
        Vec::from_iter(self.gift_orders.iter().map(|(id, gift)| Claim::GiftOrder {
            id: *id,
            status: self.sales.reservations[id].status,
            card: gift.card,
            is_issued: gift.reached.contains(&Milestone::Issued),
        }))
    }
}

packed!(struct Day { head, sales, baskets, gift_orders, revision });
