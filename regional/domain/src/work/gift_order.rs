//! The sagas of a gift card that was ordered online: first the step elsewhere, then the note that it is done.

use types::{GiftCodeId, ReservationId};

use super::runner::{DONE, Saga, chain};
use super::{Env, GiftStep, Job, Step, Trigger};
use crate::Day;
use crate::gift_book::{BookCommand, OrderedCard};
use crate::gift_orders::{GiftCommand, Milestone, Work};

/// The buyer's request only issues the card, and leaves the mail to the reconciler.
pub(super) fn card(day: &Day, order: ReservationId, trigger: Trigger, env: &Env<'_>) -> Saga {
    let (step, milestone) = match day.gift_work_of(order) {
        Some(Work::Issue(card)) => {
            let issue = GiftStep::Book(OrderedCard::Issue { order, card });
            (Step::Gift(card.id.journal(), issue), Milestone::Issued)
        }
        Some(Work::Block(id)) if trigger == Trigger::Resumed => {
            (Step::Book(id.book(), BookCommand::Block { id }), Milestone::Blocked)
        }
        _ => return DONE,
    };
    let noted = step.then(move |result, _| result.and_then(|_| reach(order, milestone)));
    match trigger {
        Trigger::Resumed => chain(noted, env, move |_, env| env.saga(Job::GiftMail(order), trigger)),
        _ => noted,
    }
}

pub(super) fn mail(day: &Day, order: ReservationId) -> Saga {
    let (mailed, not_mailed) = match day.gift_work_of(order) {
        Some(Work::Mail) => (Milestone::Mailed, Milestone::NotMailed),
        Some(Work::MailRefund) => (Milestone::RefundMailed, Milestone::RefundMailed),
        _ => return DONE,
    };
    Step::MailGift(order)
        .then(move |result, _| reach(order, if result?.is_granted() { mailed } else { not_mailed }))
}

fn reach(order: ReservationId, milestone: Milestone) -> Saga {
    Step::Gift(order.journal(), GiftStep::Day(GiftCommand::Reach { order, milestone })).last()
}

pub(super) fn repay(card: GiftCodeId, order: ReservationId, env: &Env<'_>) -> Saga {
    let refund = GiftStep::Day(GiftCommand::Refund { order, refund: env.refund_id(order.journal()) });
    let repaid = Step::Gift(card.journal(), GiftStep::Book(OrderedCard::Repaid(card)));
    Step::Gift(order.journal(), refund).then(|result, _| result.and_then(|_| repaid.last()))
}

#[cfg(test)]
mod tests {
    use std::ops::ControlFlow::{Break, Continue};

    use jiff::Timestamp;
    use serde_json::json;
    use types::{BookId, DayId};
    use uuid::Uuid;

    use super::*;
    use crate::work::{Fault, Reply, Runner};

    const ENV: Env<'_> =
        Env { journal: None, now: Timestamp::UNIX_EPOCH, version: 3, chance: [1, 2], batch: 1 };

    fn reversal() -> (Runner, GiftCodeId, ReservationId) {
        let card = GiftCodeId::new(BookId(Uuid::from_u128(1)), ENV.now, 3);
        let order = ReservationId::new(DayId(Uuid::from_u128(2)), ENV.now, 4);
        (Runner::of(move |env| repay(card, order, env)), card, order)
    }

    #[test]
    fn the_steps_for_a_day_and_for_a_book_share_one_wire_format() {
        let (mut runner, card, order) = reversal();
        let refund = json!({"refund": {"order": order, "refund": ENV.refund_id(order.journal())}});
        for (journal, wire) in [(order.journal(), refund), (card.journal(), json!({"repaid": card}))] {
            let Continue(Step::Gift(to, step)) = runner.next(Ok(Reply::Done), &ENV) else {
                panic!("no {wire}")
            };
            let read: GiftStep = serde_json::from_value(wire.clone()).unwrap();
            assert_eq!((to, json!(step), json!(read)), (journal, wire.clone(), wire));
        }
        assert!(matches!(runner.next(Ok(Reply::Done), &ENV), Break(Ok(_))));
    }

    #[test]
    fn a_refused_refund_ends_the_run_before_the_card_counts_as_repaid() {
        let (mut runner, ..) = reversal();
        assert!(runner.next(Ok(Reply::Done), &ENV).is_continue());
        let end = runner.next(Err(Fault::Refused("disputed".into())), &ENV);
        assert!(matches!(end, Break(Err(Fault::Refused(_)))));
    }
}
