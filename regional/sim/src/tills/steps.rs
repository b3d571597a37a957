//! Names the steps of baskets, and checks their results.

use domain::DayCommand;
use domain::baskets::BasketCommand::{Card, Day, Part};
use domain::baskets::{PartCommand, PartGoods, Status};
use domain::gift_book::{BookCommand, CardCommand};
use domain::work::{Action, BasketStep, Reply, Step};
use types::BasketId;

use crate::world::World;

pub(super) const STEPS: [&str; 13] = [
    "begin", "refuse", "hold", "redeem", "take", "commit", "abort", "sell", "issue", "release", "unredeem",
    "put back", "finish",
];
const AFTER_DECISION: &[&str] = STEPS.split_at(7).1;

pub fn step_name(step: &BasketStep) -> &'static str {
    match &step.action {
        Action::Basket(Day(DayCommand::Begin { .. })) => "begin",
        Action::Basket(Day(DayCommand::Refuse { .. })) => "refuse",
        Action::Basket(Part(PartCommand::Hold { .. })) => "hold",
        Action::Book(BookCommand::Redeem { .. }) => "redeem",
        Action::Book(BookCommand::Take { .. }) => "take",
        Action::Basket(Day(DayCommand::Commit(_))) => "commit",
        Action::Basket(Day(DayCommand::Abort { .. })) => "abort",
        Action::Basket(Part(PartCommand::Sell { .. })) => "sell",
        Action::Basket(Card(CardCommand::IssueCard { .. })) => "issue",
        Action::Basket(Part(PartCommand::Release { .. })) => "release",
        Action::Book(BookCommand::Release { .. }) => "unredeem",
        Action::Basket(Card(CardCommand::UndoDebit(_))) => "put back",
        Action::Basket(Day(DayCommand::Finish(_))) => "finish",
        other => unreachable!("`STEPS` lacks {other:?}"),
    }
}

/// Whether the runner aborts a basket of which no step has failed.
pub fn is_timeout(step: &BasketStep) -> bool {
    matches!(step.action, Action::Basket(Day(DayCommand::Abort { failure: None, .. })))
}

impl World {
    /// Whether the step would commit a basket that is to run out of time.
    pub fn is_stalled(&self, step: &Step) -> bool {
        matches!(step, Step::Basket(id, step) if step_name(step) == "commit" && self.now < self.tills.sales[id].stalled_until)
    }

    pub fn check_basket_step(&mut self, id: BasketId, step: &BasketStep, reply: &Reply, is_new: bool) {
        let Reply::Basket { failure, basket } = reply else { return };
        let (name, status) = (step_name(step), basket.as_ref().map(|basket| basket.status));
        let sales = self.acknowledged(step.journal).and_then(|state| state.sales());
        let is_canceled = sales.is_some_and(|sales| sales.heading.is_canceled);
        match (failure, &step.action) {
            (Some(why), _) if AFTER_DECISION.contains(&name) => {
                self.fail("S5", format!("{id} is decided, but `{name}` fails: {}", why.detail))
            }
            (Some(_), _) => self.counts.add_named(format!("basket: {name} fails")),
            _ if name == "sell" && is_new && is_canceled => {
                self.counts.add("basket: sold in a canceled show")
            }
            (_, Action::Basket(Part(PartCommand::Sell { part, .. })))
                if part.goods == PartGoods::Reservation =>
            {
                self.counts.add("basket: pays a reservation")
            }
            _ if name == "abort" && status == Some(Status::Committed) => {
                self.counts.add("basket: abandoned, but sold")
            }
            _ => {}
        }
    }
}
