//! The part that each kind of journal plays in sagas. A kind that only sells has that of its [`Sales`].

use types::BasketId;

use super::runner::{DONE, Saga};
use super::{Env, Job, Source, Trigger, basket, debit_after, gift_order, is_granted, payment, refund, show};
use crate::baskets::Basket;
use crate::gift_book::{BookCommand, Debit};
use crate::journal::any_kind;
use crate::records::Records;
use crate::{Day, GiftBook, JournalState, Sales, Show};

impl Source for Sales {
    fn as_sales(&self) -> Option<&Sales> {
        Some(self)
    }

    fn saga(&self, job: Job, trigger: Trigger, env: &Env<'_>) -> Saga {
        match job {
            Job::Payment(id) => payment::saga(self, id, trigger, env),
            Job::Refund(id) => refund::saga(self, id, trigger, env),
            _ => DONE,
        }
    }
}

impl Source for JournalState {
    fn as_sales(&self) -> Option<&Sales> {
        self.sales()
    }

    fn saga(&self, job: Job, trigger: Trigger, env: &Env<'_>) -> Saga {
        let own = self.participant().own_saga(job, trigger, env);
        own.unwrap_or_else(|| env.sales()?.saga(job, trigger, env))
    }
}

impl JournalState {
    pub(super) fn participant(&self) -> &dyn Participant {
        any_kind!(self, state => &**state)
    }

    /// For the reply to a step of the basket.
    pub fn basket(&self, id: BasketId) -> Option<&Basket> {
        self.participant().decides(id)
    }
}

/// What a journal does beyond the payments and refunds of its sales.
pub(super) trait Participant {
    fn own_saga(&self, _job: Job, _trigger: Trigger, _env: &Env<'_>) -> Option<Saga> {
        None
    }

    fn decides(&self, _basket: BasketId) -> Option<&Basket> {
        None
    }

    /// Whether it has accepted the command, but recorded that the card or voucher cannot be used.
    fn has_declined(&self, _command: &BookCommand) -> bool {
        false
    }
}

impl Participant for Records {}

impl Participant for Show {
    fn own_saga(&self, job: Job, _: Trigger, env: &Env<'_>) -> Option<Saga> {
        match job {
            Job::Payment(id) => self.take_for(id).map(show::exchange),
            Job::Voucher(id) => Some(show::return_voucher(self, id, env)),
            Job::CancelShow => Some(show::cancel_rest(env)),
            _ => None,
        }
    }
}

impl Participant for Day {
    fn own_saga(&self, job: Job, trigger: Trigger, env: &Env<'_>) -> Option<Saga> {
        match job {
            Job::Basket(id) => Some(basket::saga(self.baskets.get(id)?.clone(), env)),
            Job::GiftCard(order) => Some(gift_order::card(self, order, trigger, env)),
            Job::GiftMail(order) => Some(gift_order::mail(self, order)),
            _ => None,
        }
    }

    fn decides(&self, basket: BasketId) -> Option<&Basket> {
        self.baskets.get(basket)
    }
}

impl Participant for GiftBook {
    fn own_saga(&self, job: Job, _: Trigger, env: &Env<'_>) -> Option<Saga> {
        let Job::GiftReversal(card, order) = job else { return None };
        Some(gift_order::repay(card, order, env))
    }

    fn has_declined(&self, command: &BookCommand) -> bool {
        match command {
            BookCommand::Take { .. } => !matches!(debit_after(self, command), Some(Debit::Taken { .. })),
            BookCommand::Redeem { .. } => !is_granted(self, command),
            _ => false,
        }
    }
}
