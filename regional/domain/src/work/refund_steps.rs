//! Calls the provider until it has a refund or certainly rejects it.
//!
//! Invariant: a refund is looked up before it is sent again. Providers forget idempotency keys, after a day for
//! instance, and would then refund twice.

use std::ops::ControlFlow::Break;

use super::runner::Saga;
use super::{Fault, ProviderError, ProviderRefund, Reply, Step};

/// The provider's record of a refund.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Refunded {
    Done,
    /// The provider has accepted the refund, and will report its outcome later. This can take days.
    Pending,
    /// Nothing was refunded, for this reason.
    Failed(String),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RefundCall {
    Send,
    Find,
}

/// `is_new`: this process has just committed the refund's start. The saga ends with the provider's record.
pub(super) fn ask(refund: ProviderRefund, is_new: bool) -> Saga {
    if is_new { send(refund, true) } else { find(refund, None) }
}

fn send(refund: ProviderRefund, is_first: bool) -> Saga {
    Step::Refund { call: RefundCall::Send, refund: refund.clone() }.then(move |result, _| match result {
        Err(Fault::Provider(ProviderError::Refused(reason))) if is_first => failed(reason),
        // The provider may reject this call because an earlier one took effect after it was looked up.
        Err(Fault::Provider(ProviderError::Refused(reason))) => find(refund, Some(reason)),
        result => result.map(Break),
    })
}

/// `rejected`: why the provider has rejected the last call.
fn find(refund: ProviderRefund, rejected: Option<String>) -> Saga {
    Step::Refund { call: RefundCall::Find, refund: refund.clone() }.then(|result, _| match result? {
        Reply::Refund(None) => rejected.map_or_else(|| send(refund, false), failed),
        known => Ok(Break(known)),
    })
}

fn failed(reason: String) -> Saga {
    Ok(Break(Reply::Refund(Some(Refunded::Failed(reason)))))
}

#[cfg(test)]
mod tests {
    use std::ops::ControlFlow::Continue;

    use types::{JournalId, Money, PaymentId};

    use super::*;
    use crate::work::{Env, Runner};

    type CallResult = Result<Option<Refunded>, ProviderError>;

    const NEW: bool = true;
    const REPEATED: bool = false;

    /// The calls that follow from these results, and how the run ends.
    fn calls(is_new: bool, results: Vec<CallResult>) -> (Vec<RefundCall>, Result<Refunded, Fault>) {
        let (journal, now) = (JournalId(uuid::Uuid::nil()), jiff::Timestamp::UNIX_EPOCH);
        let env = Env { journal: None, now, version: 1, chance: [1, 2], batch: 1 };
        let (id, payment) = (env.refund_id(journal), PaymentId::new(journal, now, 3));
        let refund =
            ProviderRefund { id, payment, reference: None, amount: Money::new(500, "EUR".parse().unwrap()) };
        let (mut runner, mut made) = (Runner::of(move |_| ask(refund, is_new)), Vec::new());
        let mut next = runner.next(Ok(Reply::Done), &env);
        for result in results {
            let Continue(Step::Refund { call, .. }) = next else { panic!("{next:?}") };
            made.push(call);
            next = runner.next(result.map(Reply::Refund).map_err(Fault::from), &env);
        }
        match next {
            Break(Ok(Reply::Refund(Some(known)))) => (made, Ok(known)),
            Break(Err(fault)) => (made, Err(fault)),
            other => panic!("{other:?}"),
        }
    }

    fn refused() -> CallResult {
        Err(ProviderError::Refused("amount_too_large".into()))
    }

    #[test]
    fn a_refund_is_looked_up_before_it_is_sent_again() {
        use RefundCall::{Find, Send};
        let unknown = || Err(ProviderError::Unknown("timeout".into()));
        let (made, last) = calls(NEW, vec![unknown()]);
        assert!(matches!((&*made, last), ([Send], Err(_))));
        let (made, last) = calls(REPEATED, vec![Ok(Some(Refunded::Done))]);
        assert!(matches!((&*made, last), ([Find], Ok(Refunded::Done))));
        let (made, last) = calls(REPEATED, vec![Ok(None), Ok(Some(Refunded::Pending))]);
        assert!(matches!((&*made, last), ([Find, Send], Ok(Refunded::Pending))));
    }

    #[test]
    fn only_a_rejection_without_a_refund_at_the_provider_is_a_failure() {
        use RefundCall::{Find, Send};
        let (made, last) = calls(NEW, vec![refused()]);
        assert!(matches!((&*made, last), ([Send], Ok(Refunded::Failed(_)))));
        let (made, last) = calls(REPEATED, vec![Ok(None), refused(), Ok(Some(Refunded::Done))]);
        assert!(matches!((&*made, last), ([Find, Send, Find], Ok(Refunded::Done))));
        let (made, last) = calls(REPEATED, vec![Ok(None), refused(), Ok(None)]);
        assert!(matches!((&*made, last), ([Find, Send, Find], Ok(Refunded::Failed(_)))));
        for passing in [ProviderError::Denied("401".into()), ProviderError::Busy(Default::default())] {
            let (_, last) = calls(NEW, vec![Err(passing)]);
            assert!(last.is_err());
        }
    }
}
