//! Decides commands against the present state: events, or a refusal with its reason. The rules are in the folders of
//! the features.

use jiff::Timestamp;

use crate::{
    Command, CommandRequest, Decision, Event, Obstacle, Refusal, Show, admission, exchange, life_cycle,
    orders, payments, seating, vouchers,
};

/// [`decide_at`] the newest platform version.
pub fn decide(show: &Show, request: &CommandRequest, now: Timestamp) -> Decision {
    decide_at(show, request, now, types::version::NEWEST)
}

/// Decides one command with the events that a platform version allows. `now` is the leader's clock, and never earlier
/// than the last entry. The leader appends the events of [`crate::due`] first, so that no seat stays held beyond its
/// deadline.
pub fn decide_at(show: &Show, request: &CommandRequest, now: Timestamp, version: u32) -> Decision {
    if let Some(key) = &request.key
        && let Some(used) = show.keys.get(&key.id)
        && used.until() > now
    {
        return if used.key.body == key.body {
            Decision::Repeat { seq: used.seq.into(), index: used.index }
        } else {
            Decision::Refuse(Refusal::KeyReused)
        };
    }
    if let Some(obstacle) = crate::gift_orders::obstacle(show, &request.command) {
        return Decision::Refuse(Refusal::WrongState(obstacle));
    }
    let by = request.by;
    let decided = match &request.command {
        Command::Book(command) => {
            let event = show.book.as_ref().and_then(|book| book.decide(**command, now));
            Ok(event.into_iter().map(|event| Event::Book(Box::new(event))).collect())
        }
        Command::ImportCards(cards) => {
            show.book.as_ref().map(|book| book.import(cards)).ok_or(Refusal::WrongState(Obstacle::NotABook))
        }
        Command::Basket(command) => crate::baskets::decide(show, command, by, now),
        command if show.id().is_day() && !crate::baskets::takes(command) => {
            Err(Refusal::WrongState(Obstacle::ItemsOnly))
        }
        Command::ChangeHall(_) if show.baskets.holds_any() => Err(orders::IN_BASKET),
        _ if show.book.is_some() => Err(Refusal::WrongState(Obstacle::NotAShow)),

        Command::Store(_) => Err(Refusal::WrongState(Obstacle::NoRecords)),

        Command::ChangeShow(command) => life_cycle::change(show, command, now),
        Command::Delay { minutes } => life_cycle::delay(show, *minutes, now),
        Command::CorrectFacts(wanted) => Ok(life_cycle::correct_facts(show, wanted, now)),
        Command::CancelShow { reason } => life_cycle::cancel_show(show, reason, version),
        Command::CancelRest { limit, chance } => life_cycle::cancel_rest(show, *limit, *chance, now, version),

        Command::Block { seats, reason } => seating::block(show, seats, reason),
        Command::Unblock { seats } => seating::unblock(show, seats),
        Command::ChangeHall(command) => seating::change_hall(show, command, by, now, version),
        Command::MoveSeats(command) => seating::move_seats(show, command, by, now),

        Command::Reserve(command) => orders::reserve(show, command, 0, by, now),
        Command::ChangeSeats(command) => orders::change_seats(show, command, by, now, version),
        Command::ChangeItems { reservation, items } => orders::change_items(show, *reservation, items, now),
        Command::KeepForCounter { reservation, by_staff, is_only_way } => {
            orders::keep_for_counter(show, *reservation, *by_staff, *is_only_way, by, now)
        }
        Command::HandOutItems { reservation } => orders::hand_out(show, *reservation, by),
        Command::Cancel(command) => orders::cancel(show, command, by, now, version),
        Command::CancelItems(command) => orders::cancel_items(show, command, by),
        Command::ImportTickets { sales, chance } => {
            crate::imports::tickets::import(show, sales, *chance, now)
        }
        Command::LinkAccounts { account, others } => Ok(orders::link_accounts(show, *account, others)),
        Command::Release { reservation, refund } => {
            orders::release(show, *reservation, *refund, now, version)
        }
        Command::Reissue(command) => admission::reissue(show, command, now),
        Command::ExpireDue => Ok(orders::due(show, now)),
        Command::RequestConfirmation { reservation, contact } => {
            orders::request_confirmation(show, *reservation, contact.as_ref())
        }

        Command::StartPayment(command) => payments::start_payment(show, command, by, now),
        Command::RaiseDue { reservation, minimum, refund } => {
            payments::raise_due(show, *reservation, *minimum, *refund, now)
        }
        Command::SettlePayment { payment, outcome, chance, refund } => {
            payments::settle_payment(show, *payment, outcome, *chance, *refund, now)
        }
        Command::ReturnStray { payment, refund, amount } => {
            Ok(payments::return_stray(show, *payment, *refund, *amount))
        }
        Command::Refund(command) => payments::refund(show, command, by, now, version),
        Command::SettleRefund { refund, failed } => payments::settle_refund(show, *refund, failed.as_deref()),
        Command::RefundManually(command) => payments::refund_manually(show, command, by),
        Command::ReverseHandout(command) => payments::reverse_handout(show, command, by),

        Command::CheckIn(command) => admission::check_in(show, command, now),
        Command::Exit(command) => admission::exit(show, command, now),
        Command::ScanGroup(command) => admission::scan_group(show, command, by, now),
        Command::UndoScan(command) => admission::undo_scan(show, command, by, now),

        Command::Exchange(command) => exchange::decide(show, command, by, now, version),
        Command::Waiting(command) => crate::waiting::decide(show, command, now),
        Command::Voucher(command) => vouchers::decide(show, *command, now),
    };
    match decided {
        Ok(events) if events.is_empty() => Decision::Already,
        Ok(events) if version >= crate::versions::MONEY => {
            Decision::Do(payments::owe_cash(show, request, events))
        }
        Ok(events) => Decision::Do(events),
        Err(refusal) => Decision::Refuse(refusal),
    }
    .within_version(version)
}
