//! The steps that bring a payment to its outcome, without the provider calls themselves: which call to make next, and
//! what each result means.
//!
//! Invariant: the journal records only an outcome that the provider reported. If the outcome is unknown, the
//! next step queries the provider. If the provider does not know the payment either, the next step cancels
//! it, so that a delayed call cannot charge it later. A payment that waits for the customer's bank is canceled at
//! its deadline ([`payment_deadline`]).

use std::time::Duration;

use jiff::{SignedDuration, Timestamp};
use serde::Deserialize;

use crate::{Outcome, Payment, Sales};

/// How often a charge is sent in total if the provider fails without reporting an outcome.
const CHARGE_TRIES: u32 = 2;

/// How often a charge is sent again while the provider is busy, and the longest pause before that. The customer is
/// waiting.
const BUSY_TRIES: u32 = 4;
const LONGEST_PAUSE: Duration = Duration::from_secs(1);

/// The time that customers have at least to confirm a payment at their bank. In shows with a shorter hold, it is the
/// hold.
const TIME_AT_BANK: SignedDuration = SignedDuration::from_mins(5);

/// The provider's record of a payment.
#[derive(Clone, Debug, Deserialize)]
pub struct Charge {
    pub id: String,
    pub status: ChargeStatus,
    #[serde(default)]
    pub reason: Option<String>,
    /// The page on which the customer continues a pending payment. The URL contains a secret, so it is not journaled.
    #[serde(default)]
    pub action_url: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum ChargeStatus {
    Succeeded,
    Declined,
    Pending,
    Canceled,
}

/// An error of a provider call. Its variant states whether the call may have taken effect.
#[derive(Clone, Debug, thiserror::Error)]
pub enum ProviderError {
    /// The call may have taken effect.
    #[error("the outcome is unknown: {0}")]
    Unknown(String),
    /// The call had no effect, and can be repeated after this time.
    #[error("the provider is busy")]
    Busy(Duration),
    /// The provider rejected our credentials. The call had no effect, and no other will until an operator acts.
    #[error("the provider rejected the credentials: {0}")]
    Denied(String),
    /// The call had no effect, and would have none if it was repeated.
    #[error("the provider refused: {0}")]
    Refused(String),
}

/// A provider call for one payment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Call {
    Charge,
    Find,
    Cancel,
}

/// The result of a call. `Ok(None)`: the provider has no payment with this id.
pub type CallResult = Result<Option<Charge>, ProviderError>;

/// The next step after a result.
#[derive(Debug)]
pub enum Next {
    Call(Call),
    /// Make the call after this pause.
    CallLater(Call, Duration),
    Journal(Outcome),
    /// Nothing to do.
    Nothing,
    /// No progress is possible now; the reconciler retries later.
    Stuck(ProviderError),
}

/// The progress of one payment towards its outcome.
#[derive(Clone, Debug)]
pub struct Steps {
    at: At,
    /// The charges sent that may have taken effect.
    tries: u32,
    busy: u32,
    /// Cancel the payment if it still waits for the customer's bank.
    is_overdue: bool,
    /// The reason of the failure if the payment is canceled.
    canceled: &'static str,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum At {
    Charging,
    /// Querying a charge of unknown outcome. A query comes before a repetition because it is faster: if the
    /// first call timed out, a second one may hang too.
    Querying,
    Settling,
    Canceling,
    Hinted,
}

impl Steps {
    fn new(at: At, canceled: &'static str) -> Self {
        Self { at, tries: 0, busy: 0, is_overdue: false, canceled }
    }

    /// For a payment that was just committed as started.
    pub fn charge() -> (Self, Call) {
        (Self { tries: 1, ..Self::new(At::Charging, "provider_timeout") }, Call::Charge)
    }

    /// For a payment that has no outcome yet.
    pub fn settle(sales: &Sales, payment: &Payment, now: Timestamp) -> (Self, Call) {
        let is_overdue = payment_deadline(sales, payment) <= now;
        let canceled = if is_overdue && payment.first().is_some() { "expired" } else { "provider_timeout" };
        (Self { is_overdue, ..Self::new(At::Settling, canceled) }, Call::Find)
    }

    /// For a payment without an outcome that the customer gives up, for instance to use another card.
    pub fn give_up() -> (Self, Call) {
        (Self::new(At::Canceling, "replaced"), Call::Cancel)
    }

    /// For a payment that the provider mentions in a webhook. The webhook is only a hint to query the provider. The
    /// payment may have failed according to the journal, and money that arrived anyway must be refunded.
    pub fn hinted() -> (Self, Call) {
        (Self::new(At::Hinted, "provider_timeout"), Call::Find)
    }

    pub fn advance(&mut self, call_result: CallResult) -> Next {
        match (self.at, call_result) {
            (At::Settling, Ok(Some(charge))) if self.is_overdue && charge.status == ChargeStatus::Pending => {
                self.go(At::Canceling, Call::Cancel)
            }
            (_, Ok(Some(charge))) => Next::Journal(outcome(&charge, self.canceled)),
            (At::Charging, Err(ProviderError::Busy(pause))) if self.busy < BUSY_TRIES => {
                self.busy += 1;
                Next::CallLater(Call::Charge, pause.min(LONGEST_PAUSE))
            }
            (At::Charging, Err(error @ ProviderError::Busy(_))) if self.tries == 1 => Next::Stuck(error),
            (At::Charging, Err(ProviderError::Refused(reason) | ProviderError::Denied(reason)))
                if self.tries == 1 =>
            {
                Next::Journal(Outcome::Failed { reason, declined: false })
            }
            // This call had no effect, but an earlier one may still take effect.
            (
                At::Charging,
                Err(ProviderError::Refused(_) | ProviderError::Denied(_) | ProviderError::Busy(_)),
            ) => self.go(At::Settling, Call::Find),
            (At::Charging, Ok(None) | Err(ProviderError::Unknown(_))) => self.go(At::Querying, Call::Find),
            (At::Querying, Ok(None) | Err(_)) if self.tries < CHARGE_TRIES => {
                self.tries += 1;
                self.go(At::Charging, Call::Charge)
            }
            (At::Querying, Ok(None) | Err(_)) => self.go(At::Settling, Call::Find),
            (At::Settling, Ok(None)) => self.go(At::Canceling, Call::Cancel),
            (At::Canceling, Ok(None)) => Next::Journal(Outcome::NotPrepared { reason: self.canceled.into() }),
            (At::Hinted, Ok(None)) => Next::Nothing,
            (At::Settling | At::Canceling | At::Hinted, Err(error)) => Next::Stuck(error),
        }
    }

    fn go(&mut self, at: At, call: Call) -> Next {
        self.at = at;
        Next::Call(call)
    }
}

/// Maps the provider's record to the payment's outcome. `canceled` is the reason if the payment was canceled.
fn outcome(charge: &Charge, canceled: &str) -> Outcome {
    let reason = || charge.reason.clone();
    match charge.status {
        ChargeStatus::Succeeded => Outcome::Completed,
        ChargeStatus::Pending => Outcome::Pending,
        ChargeStatus::Declined => {
            Outcome::Failed { reason: reason().unwrap_or_else(|| "declined".into()), declined: true }
        }
        ChargeStatus::Canceled => {
            Outcome::Failed { reason: reason().unwrap_or_else(|| canceled.into()), declined: false }
        }
    }
}

/// When a pending payment is canceled if the customer's bank has not decided: at the end of the hold, but not before
/// the customer had some time. The payments of a canceled show have none.
pub fn payment_deadline(sales: &Sales, payment: &Payment) -> Timestamp {
    let started_at = payment.started_at.time();
    if sales.heading.is_canceled {
        return started_at;
    }
    let hold = sales.hold();
    let reservation = sales.reservation_of(payment);
    let expires_at = reservation.expires_at.time();
    // Seats can wait for the counter for weeks, but the provider is not asked about a payment for so long.
    let end = if reservation.pays_at_counter { expires_at.min(started_at + hold) } else { expires_at };
    end.max(started_at + TIME_AT_BANK.min(hold))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn charge(status: ChargeStatus) -> CallResult {
        Ok(Some(Charge { id: String::new(), status, reason: None, action_url: None }))
    }

    fn unknown() -> CallResult {
        Err(ProviderError::Unknown("lost".into()))
    }

    fn settle() -> (Steps, Call) {
        (Steps::new(At::Settling, "provider_timeout"), Call::Find)
    }

    fn calls(mut steps: Steps, first: Call, answers: Vec<CallResult>) -> (Vec<Call>, Next) {
        let (mut made, mut last) = (vec![first], Next::Nothing);
        for answer in answers {
            last = steps.advance(answer);
            match last {
                Next::Call(call) | Next::CallLater(call, _) => made.push(call),
                _ => break,
            }
        }
        (made, last)
    }

    #[test]
    fn an_unknown_charge_is_looked_up_then_repeated_then_canceled() {
        use Call::{Cancel, Charge, Find};
        let (steps, first) = Steps::charge();
        let answers =
            vec![unknown(), Ok(None), unknown(), unknown(), Ok(None), charge(ChargeStatus::Canceled)];
        let (made, last) = calls(steps, first, answers);
        assert_eq!(made, [Charge, Find, Charge, Find, Find, Cancel]);
        assert!(matches!(last, Next::Journal(Outcome::Failed { declined: false, .. })));

        let (steps, first) = Steps::charge();
        let (made, last) = calls(steps, first, vec![unknown(), charge(ChargeStatus::Succeeded)]);
        assert_eq!(made, [Charge, Find]);
        assert!(matches!(last, Next::Journal(Outcome::Completed)));

        let (steps, first) = Steps::charge();
        let (_, last) = calls(steps, first, vec![Err(ProviderError::Refused("422".into()))]);
        assert!(matches!(last, Next::Journal(Outcome::Failed { declined: false, .. })));

        // Only the second call was refused. The first may still arrive, so the charge must be canceled.
        let (steps, first) = Steps::charge();
        let refused = Err(ProviderError::Refused("429".into()));
        let answers = vec![unknown(), Ok(None), refused, Ok(None), charge(ChargeStatus::Canceled)];
        let (made, last) = calls(steps, first, answers);
        assert_eq!(made, [Charge, Find, Charge, Find, Cancel]);
        assert!(matches!(last, Next::Journal(Outcome::Failed { declined: false, .. })));
    }

    #[test]
    fn a_payment_of_unknown_outcome_stays_pending() {
        let (steps, first) = settle();
        let (made, last) = calls(steps, first, vec![unknown()]);
        assert_eq!(made, [Call::Find]);
        assert!(matches!(last, Next::Stuck(_)));
        let (steps, first) = settle();
        let (made, last) = calls(steps, first, vec![Ok(None), unknown()]);
        assert_eq!(made, [Call::Find, Call::Cancel]);
        assert!(matches!(last, Next::Stuck(_)));
        let (steps, first) = Steps::hinted();
        let (_, last) = calls(steps, first, vec![Ok(None)]);
        assert!(matches!(last, Next::Nothing), "a webhook for an unknown payment has no effect");
    }

    #[test]
    fn a_busy_provider_is_retried_and_does_not_fail_the_payment() {
        use Call::{Charge, Find};
        let busy = || Err(ProviderError::Busy(Duration::from_secs(60)));
        let (steps, first) = Steps::charge();
        let (made, last) = calls(steps, first, vec![busy(), charge(ChargeStatus::Succeeded)]);
        assert!(matches!((&*made, last), ([Charge, Charge], Next::Journal(Outcome::Completed))));
        let (mut steps, _) = Steps::charge();
        assert!(matches!(steps.advance(busy()), Next::CallLater(Charge, LONGEST_PAUSE)));

        let (steps, first) = Steps::charge();
        let (made, last) = calls(steps, first, (0..9).map(|_| busy()).collect());
        assert!(made.len() == 5 && matches!(last, Next::Stuck(ProviderError::Busy(_))), "{made:?} {last:?}");

        // The first call may still take effect.
        let (steps, first) = Steps::charge();
        let answers = [unknown(), Ok(None)].into_iter().chain((0..5).map(|_| busy()));
        let (made, _) = calls(steps, first, answers.collect());
        assert_eq!((made[..4].to_vec(), made.last()), (vec![Charge, Find, Charge, Charge], Some(&Find)));
    }

    #[test]
    fn a_payment_that_waits_for_the_bank_is_canceled_at_its_deadline() {
        let mut stage = crate::testing::Stage::new();
        let reservation = stage.reserve(types::UserId::new(), &["A3"]).unwrap();
        let began = stage.now;
        // The hold lasts ten minutes.
        stage.pass(480);
        let id = stage.start_payment(reservation, crate::Method::Card).unwrap();
        stage.settle(id, Outcome::Pending);
        let deadline = payment_deadline(&stage.state.sales, &stage.state.sales.payments[&id]);
        assert_eq!(deadline.duration_since(began), SignedDuration::from_secs(480 + 300));

        let settle = |stage: &crate::testing::Stage, now, answers| {
            let (steps, first) = Steps::settle(&stage.state.sales, &stage.state.sales.payments[&id], now);
            calls(steps, first, answers)
        };
        let early = deadline - SignedDuration::from_secs(1);
        let (made, last) = settle(&stage, early, vec![charge(ChargeStatus::Pending)]);
        assert!(matches!((&*made, last), ([Call::Find], Next::Journal(Outcome::Pending))));
        let answers = vec![charge(ChargeStatus::Pending), charge(ChargeStatus::Canceled)];
        let (made, last) = settle(&stage, deadline, answers);
        let Next::Journal(Outcome::Failed { reason, declined: false }) = last else { panic!("{last:?}") };
        assert_eq!((&*made, &*reason), (&[Call::Find, Call::Cancel][..], "expired"));
        // The customer may have paid at the last moment.
        let answers = vec![charge(ChargeStatus::Pending), charge(ChargeStatus::Succeeded)];
        let (_, last) = settle(&stage, deadline, answers);
        assert!(matches!(last, Next::Journal(Outcome::Completed)));

        stage.execute(crate::ShowCommand::CancelShow { reason: "no power".into() });
        assert_eq!(payment_deadline(&stage.state.sales, &stage.state.sales.payments[&id]), stage.now);
    }
}
