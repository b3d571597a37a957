//! The steps that complete a refund, without the provider calls themselves, like [`crate::steps`] for payments.
//!
//! Invariant: a refund is looked up before it is sent again. Providers forget idempotency keys, after a day for
//! instance, and would then refund twice.

use super::steps::ProviderError;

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

/// The result of a call. `Ok(None)`: the provider has no refund with this id.
pub type RefundCallResult = Result<Option<Refunded>, ProviderError>;

/// The next step after a result.
#[derive(Debug)]
pub enum RefundNext {
    Call(RefundCall),
    /// The provider has the refund, or certainly rejects it.
    Known(Refunded),
    /// No progress is possible now; the reconciler retries later.
    Stuck(ProviderError),
}

#[derive(Clone, Debug)]
pub struct RefundSteps {
    at: RefundCall,
    /// Whether the refund may have been sent before.
    is_repeated: bool,
    /// Why the provider rejected the last call.
    rejected: Option<String>,
}

impl RefundSteps {
    /// For a refund whose start was just committed by this process.
    pub fn send() -> (Self, RefundCall) {
        let at = RefundCall::Send;
        (Self { at, is_repeated: false, rejected: None }, at)
    }

    /// For a refund that may have been sent.
    pub fn settle() -> (Self, RefundCall) {
        let at = RefundCall::Find;
        (Self { at, is_repeated: true, rejected: None }, at)
    }

    pub fn advance(&mut self, call_result: RefundCallResult) -> RefundNext {
        match (self.at, call_result) {
            (_, Ok(Some(refunded))) => RefundNext::Known(refunded),
            (RefundCall::Find, Ok(None)) => match self.rejected.take() {
                Some(reason) => RefundNext::Known(Refunded::Failed(reason)),
                None => self.go(RefundCall::Send),
            },
            (RefundCall::Send, Err(ProviderError::Refused(reason))) if !self.is_repeated => {
                RefundNext::Known(Refunded::Failed(reason))
            }
            // The provider may reject this call because an earlier one took effect after it was looked up.
            (RefundCall::Send, Err(ProviderError::Refused(reason))) => {
                self.rejected = Some(reason);
                self.go(RefundCall::Find)
            }
            (RefundCall::Send, Ok(None)) => {
                RefundNext::Stuck(ProviderError::Unknown("the refund had no result".into()))
            }
            (_, Err(error)) => RefundNext::Stuck(error),
        }
    }

    fn go(&mut self, call: RefundCall) -> RefundNext {
        self.at = call;
        RefundNext::Call(call)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The calls that follow from these results, and the last step.
    fn calls(
        (mut steps, first): (RefundSteps, RefundCall),
        results: Vec<RefundCallResult>,
    ) -> (Vec<RefundCall>, RefundNext) {
        let (mut made, mut last) = (vec![first], RefundNext::Known(Refunded::Pending));
        for result in results {
            last = steps.advance(result);
            match last {
                RefundNext::Call(call) => made.push(call),
                _ => break,
            }
        }
        (made, last)
    }

    fn refused() -> RefundCallResult {
        Err(ProviderError::Refused("amount_too_large".into()))
    }

    #[test]
    fn a_refund_is_looked_up_before_it_is_sent_again() {
        use RefundCall::{Find, Send};
        let unknown = || Err(ProviderError::Unknown("timeout".into()));
        let (made, last) = calls(RefundSteps::send(), vec![unknown()]);
        assert!(matches!((&*made, last), ([Send], RefundNext::Stuck(_))));
        let (made, last) = calls(RefundSteps::settle(), vec![Ok(Some(Refunded::Done))]);
        assert!(matches!((&*made, last), ([Find], RefundNext::Known(Refunded::Done))));
        let (made, last) = calls(RefundSteps::settle(), vec![Ok(None), Ok(Some(Refunded::Pending))]);
        assert!(matches!((&*made, last), ([Find, Send], RefundNext::Known(Refunded::Pending))));
    }

    #[test]
    fn only_a_rejection_without_a_refund_at_the_provider_is_a_failure() {
        use RefundCall::{Find, Send};
        let (made, last) = calls(RefundSteps::send(), vec![refused()]);
        assert!(matches!((&*made, last), ([Send], RefundNext::Known(Refunded::Failed(_)))));
        let (made, last) = calls(RefundSteps::settle(), vec![Ok(None), refused(), Ok(Some(Refunded::Done))]);
        assert!(matches!((&*made, last), ([Find, Send, Find], RefundNext::Known(Refunded::Done))));
        let (made, last) = calls(RefundSteps::settle(), vec![Ok(None), refused(), Ok(None)]);
        assert!(matches!((&*made, last), ([Find, Send, Find], RefundNext::Known(Refunded::Failed(_)))));
        for passing in [ProviderError::Denied("401".into()), ProviderError::Busy(Default::default())] {
            let (_, last) = calls(RefundSteps::send(), vec![Err(passing)]);
            assert!(matches!(last, RefundNext::Stuck(_)));
        }
    }
}
