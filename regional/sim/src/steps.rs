//! The steps of sagas that a journal executes: the command for each, and the reply from its committed state.

use domain::exchange::ExchangeCommand;
use domain::work::{Fault, Reply, Step, StepResult, debit_after, is_granted};
use domain::{Command, CommandRequest, Event, JournalState, Refusal, SalesCommand, ShowCommand};
use jiff::Timestamp;
use types::{JournalId, RefundId};

/// The journal that executes a step of a saga of `own`, and its command. `None` for the other steps.
pub fn request(
    step: &Step,
    own: JournalId,
    now: Timestamp,
    chance: u32,
) -> Option<(JournalId, CommandRequest)> {
    let exchange = |command| Command::from(ShowCommand::Exchange(Box::new(command)));
    let (journal, command, by) = match step.clone() {
        Step::Sales(command) => (own, Command::from(command), None),
        Step::Show { command, by } => (own, command, by),
        Step::Book(book, command) => (book.into(), command.into(), None),
        // A command without an effect makes the leader prove that it still leads, as a query does.
        Step::FindDebit(book, _) => (book.into(), SalesCommand::ExpireDue.into(), None),
        Step::Take(take) => {
            let old = take.trade_in.reservation.journal();
            (old, exchange(ExchangeCommand::Take(take, RefundId::new(old, now, chance))), None)
        }
        Step::PutBack(old, put_back) => {
            (old, exchange(ExchangeCommand::PutBack(put_back, RefundId::new(old, now, chance))), None)
        }
        Step::Basket(_, step) => (step.journal, step.command(), step.by),
        Step::Gift(journal, step) => (journal, step.into(), None),
        Step::Prepare(_)
        | Step::Charge { .. }
        | Step::Refund { .. }
        | Step::Pause(_)
        | Step::MailGift(_)
        | Step::Fork(..) => return None,
    };
    Some((journal, CommandRequest { by, ..CommandRequest::new(command) }))
}

pub fn reply(step: &Step, after: &JournalState, decided: Result<Vec<Event>, Refusal>) -> StepResult {
    let book = || after.as_book().ok_or(Fault::Gone);
    Ok(match step {
        Step::Book(_, command) => {
            Reply::Book { debit: debit_after(book()?, command), is_granted: is_granted(book()?, command) }
        }
        Step::FindDebit(_, payment) => {
            Reply::Book { debit: book()?.debits.get(payment).copied(), is_granted: false }
        }
        Step::Take(take) => {
            let decision = after.sales().and_then(|sales| sales.has_transferred(take.payment));
            Reply::Granted(decision.ok_or(Fault::Unreachable)?)
        }
        Step::PutBack(..) => Reply::Granted(decided.is_ok()),
        Step::Basket(id, step) => {
            let basket = after.as_day().and_then(|day| day.baskets.get(*id)).cloned().map(Box::new);
            Reply::Basket { failure: step.failure(after, decided.err()), basket }
        }
        _ => Reply::Committed(decided.map_err(|refusal| Fault::Refused(format!("{refusal:?}")))?),
    })
}
