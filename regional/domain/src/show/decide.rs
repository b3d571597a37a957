//! Decides the commands of a show. The rules are in the folders of the features.

use types::UserId;

use super::{admission, exchange, imports, life_cycle, orders, seating, vouchers, waiting};
use crate::exchange::ExchangeCommand;
use crate::sales::orders::{hand_out, link_accounts};
use crate::sales::payments::{Refunder, raise_due};
use crate::{Aggregate, Command, Context, Obstacle, Refusal, Show, ShowCommand, Verdict};

impl Show {
    /// Decides a command whose sender did not know the journal's kind.
    pub fn dispatch(&self, command: &Command, cx: Context) -> Verdict {
        match command {
            Command::Show(command) => self.decide(command, cx),
            Command::Sales(command) => crate::sales::decide(self, command, cx),
            Command::Part(command) => command.decide(&self.sales, cx.now, |part| {
                self.appraise(part.reservation, &part.goods, &part.discounts(), cx.by, cx.now)
            }),
            Command::Day(_) => Err(Refusal::WrongState(Obstacle::NoBaskets)),
            Command::Book(_) => Err(Refusal::WrongState(Obstacle::NotABook)),
            Command::Store(_) => Err(Refusal::WrongState(Obstacle::NoRecords)),
        }
    }
}

pub(super) fn decide(show: &Show, command: &ShowCommand, cx: Context) -> Verdict {
    let Context { by, now, version } = cx;
    match command {
        ShowCommand::ChangeShow(command) => life_cycle::change(show, command, now),
        ShowCommand::Delay { minutes } => life_cycle::delay(show, *minutes, now),
        ShowCommand::CorrectFacts(wanted) => Ok(life_cycle::correct_facts(show, wanted, now)),
        ShowCommand::CancelShow { reason } => life_cycle::cancel_show(show, reason, version),
        ShowCommand::CancelRest { limit, chance } => life_cycle::cancel_rest(show, *limit, *chance, cx),

        ShowCommand::Block { seats, reason } => seating::block(show, seats, reason),
        ShowCommand::Unblock { seats } => seating::unblock(show, seats),
        ShowCommand::ChangeHall(command) => seating::change_hall(show, command, cx),
        ShowCommand::MoveSeats(command) => seating::move_seats(show, command, cx),

        ShowCommand::Reserve(command) => orders::reserve(show, command, 0, by, now),
        ShowCommand::ChangeSeats(command) => orders::change_seats(show, command, cx),
        ShowCommand::ChangeItems { reservation, items } => {
            orders::change_items(show, *reservation, items, now)
        }
        ShowCommand::KeepForCounter { reservation, by_staff, is_only_way } => {
            orders::keep_for_counter(show, *reservation, *by_staff, *is_only_way, cx)
        }
        ShowCommand::HandOutItems { reservation } => hand_out(&show.sales, *reservation, by),
        ShowCommand::Cancel(command) => orders::cancel(show, command, cx),
        ShowCommand::ImportTickets { sales, chance } => imports::import(show, sales, *chance, now),
        ShowCommand::LinkAccounts { account, others } => Ok(link_accounts(&show.sales, *account, others)),
        ShowCommand::Release { reservation, refund } => orders::release(show, *reservation, *refund, cx),
        ShowCommand::Reissue(command) => admission::reissue(show, command, now),
        ShowCommand::RequestConfirmation { reservation, contact } => {
            orders::request_confirmation(show, *reservation, contact.as_ref())
        }

        ShowCommand::RaiseDue { reservation, minimum, refund } => {
            raise_due(&show.sales, *reservation, *minimum, *refund, now)
        }

        ShowCommand::CheckIn(command) => admission::check_in(show, command, now),
        ShowCommand::Exit(command) => admission::exit(show, command, now),
        ShowCommand::ScanGroup(command) => admission::scan_group(show, command, cx),
        ShowCommand::UndoScan(command) => admission::undo_scan(show, command, cx),

        ShowCommand::Exchange(command) => exchange::decide(show, command, cx),
        ShowCommand::Waiting(command) => waiting::decide(show, command, now),
        ShowCommand::Voucher(command) => vouchers::decide(show, *command, now),
    }
}

impl ShowCommand {
    /// `None` if nobody is there to hand out cash.
    pub(super) fn refunder(&self, by: Option<UserId>) -> Option<Refunder> {
        let stated = |by, by_staff| Some(if by_staff { Refunder::Staff(by) } else { Refunder::Other(by) });
        match self {
            Self::Cancel(cancel) => stated(by, cancel.by_staff),
            Self::Exchange(command) => match &**command {
                ExchangeCommand::Take(take, _) => stated(take.trade_in.by, take.trade_in.by_staff),
                ExchangeCommand::PutBack(back, _) => back.by.map(Refunder::Unstated),
                ExchangeCommand::Start { .. } => None,
            },
            _ => None,
        }
    }
}
