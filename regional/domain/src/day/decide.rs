//! The commands of a business day. Processes send them to each other as JSON: never rename a variant or a field.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use types::{BasketId, ReservationId, UserId};

use super::gift_orders;
use crate::baskets::{Appraisal, Basket, BasketEvent, Failure, Intent, PartGoods, Status};
use crate::gift_orders::GiftCommand;
use crate::sales::pricing::Discount;
use crate::{
    Breakdown, Command, Context, Day, Event, Goods, Obstacle, Refusal, SalesChannel, Terms, Verdict,
};

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DayCommand {
    /// `terms` become those of the day.
    Begin {
        intent: Intent,
        terms: Option<Box<Terms>>,
    },
    Commit(BasketId),
    /// Changes nothing if the basket is decided.
    Abort {
        basket: BasketId,
        failure: Option<Failure>,
    },
    /// Like `Abort`, but only if the basket has not begun: a request may have failed at what its own repetition holds.
    Refuse {
        basket: BasketId,
        failure: Failure,
    },
    Finish(BasketId),
    MarkItem {
        code: String,
        sold_out: bool,
    },
    Gift(GiftCommand),
}

impl Day {
    /// Decides a command whose sender did not know the journal's kind.
    pub fn dispatch(&self, command: &Command, cx: Context) -> Verdict {
        match command {
            Command::Day(command) => decide(self, command, cx),
            Command::Sales(command) => crate::sales::decide(self, command, cx),
            Command::Part(command) => command.decide(&self.sales, cx.now, |part| {
                self.appraise(part.reservation, &part.goods, &part.discounts(), cx.by, cx.now)
            }),
            Command::Book(_) => Err(Refusal::WrongState(Obstacle::NotABook)),
            Command::Show(_) | Command::Store(_) => Err(Refusal::WrongState(Obstacle::ItemsOnly)),
        }
    }

    /// What the food of a basket would cost, and the events that order it.
    pub fn appraise(
        &self,
        id: ReservationId,
        goods: &PartGoods,
        discounts: &[Discount],
        _by: Option<UserId>,
        now: Timestamp,
    ) -> Result<(Appraisal, Vec<Event>), Refusal> {
        let PartGoods::Items { reference, items } = goods else {
            return Err(Refusal::WrongState(Obstacle::NotAShow));
        };
        let events = self.sales.order_items(id, reference, items, now)?;
        if !discounts.is_empty() {
            return Err(Refusal::WrongState(Obstacle::VoucherWithoutEffect));
        }
        let order = self.sales.new_order(Goods::Concessions, SalesChannel::Counter);
        let order = order.map(|order| order.as_placed(items));
        let breakdown = Breakdown::of_order(order.as_ref(), &[], &self.sales.categories);
        Ok((Appraisal { seats: Vec::new(), due: breakdown.total(), breakdown }, events))
    }
}

pub(super) fn decide(day: &Day, command: &DayCommand, cx: Context) -> Verdict {
    let status = |basket| day.baskets.get(basket).map(|found| found.status);
    let event = match *command {
        DayCommand::Begin { ref intent, ref terms } => return begin(day, intent, terms.as_deref()),
        DayCommand::Gift(ref command) => return gift_orders::decide(day, command, cx.now),
        DayCommand::Commit(basket) => {
            (status(basket) == Some(Status::Begun)).then_some(BasketEvent::Committed { basket })
        }
        DayCommand::Abort { basket, ref failure } => matches!(status(basket), None | Some(Status::Begun))
            .then(|| BasketEvent::Aborted { basket, failure: failure.clone() }),
        DayCommand::Refuse { basket, ref failure } => {
            status(basket).is_none().then(|| BasketEvent::Aborted { basket, failure: Some(failure.clone()) })
        }
        DayCommand::Finish(basket) => {
            let is_due = |found: &Basket| found.status != Status::Begun && !found.is_finished;
            day.baskets.get(basket).is_some_and(is_due).then_some(BasketEvent::Finished { basket })
        }
        DayCommand::MarkItem { ref code, sold_out } => (day.baskets.sold_out.contains(code) != sold_out)
            .then(|| BasketEvent::ItemMarked { code: code.clone(), sold_out }),
    };
    Ok(event.into_iter().map(Event::from).collect())
}

fn begin(day: &Day, intent: &Intent, terms: Option<&Terms>) -> Verdict {
    if day.baskets.get(intent.id).is_some() {
        return Ok(Vec::new());
    }
    let has_food = intent.parts.iter().any(|part| part.reservation.journal() == day.sales.id());
    if has_food && intent.currency != day.sales.heading.currency {
        return Err(Refusal::WrongState(Obstacle::OtherCurrency));
    }
    let changed = (terms != day.sales.terms()).then(|| Event::TermsChanged {
        terms: terms.cloned().map(Box::new),
        was: day.sales.terms().cloned().map(Box::new),
    });
    Ok(changed.into_iter().chain([BasketEvent::Begun(intent.clone()).into()]).collect())
}
