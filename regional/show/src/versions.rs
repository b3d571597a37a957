//! The [platform version](common::version) that each event needs. Until an upgrade is finished, a leader writes only
//! events that the previous release reads with the same meaning. A new field counts as much as a new kind of event: the
//! previous release would ignore it, and compute another state.

use crate::{Created, Decision, Event, Method, Refusal};

/// The version that introduced terms of sale, price cards, exchanges, gift cards and vouchers.
pub const ORDERS: u32 = 2;

fn orders_if(is_used: bool) -> u32 {
    if is_used { ORDERS } else { 1 }
}

impl Created {
    /// As [`Event::version`].
    pub fn version(&self) -> u32 {
        orders_if(self.terms.is_some() || self.prices_from_card || !self.format.is_default())
    }
}

impl Event {
    /// The lowest platform version at which this event may be written.
    pub fn version(&self) -> u32 {
        match self {
            Self::Created(facts) => facts.version(),
            Self::Reserved { seats, .. } | Self::SeatsChanged { seats, .. } => {
                orders_if(seats.iter().any(|line| line.discount != 0))
            }
            Self::PaymentStarted { method, .. } => match method {
                Method::Card | Method::Online | Method::Cash => 1,
                Method::GiftCard | Method::Exchange => ORDERS,
            },
            Self::Canceled(cancellation) => orders_if(cancellation.keeps_fees),
            Self::PricesChanged { from_card, .. } => orders_if(*from_card),
            Self::Book(_)
            | Self::Voucher(_)
            | Self::PartPaid { .. }
            | Self::MoneyReturned(_)
            | Self::TermsChanged { .. }
            | Self::ItemsChanged { .. }
            | Self::ItemsHandedOut { .. }
            | Self::ExchangeStarted { .. }
            | Self::Exchanged { .. }
            | Self::ExchangeDeclined { .. }
            | Self::TransferReturned { .. } => ORDERS,
            Self::Led { .. }
            | Self::Lapsed { .. }
            | Self::Extended { .. }
            | Self::PaymentPrepared { .. }
            | Self::PaymentPending { .. }
            | Self::PaymentCompleted { .. }
            | Self::PaymentFailed { .. }
            | Self::PaymentUnclaimed { .. }
            | Self::StrayReturned { .. }
            | Self::RefundStarted { .. }
            | Self::Retaken { .. }
            | Self::Blocked { .. }
            | Self::Unblocked { .. }
            | Self::Rescheduled { .. }
            | Self::OnSaleChanged { .. }
            | Self::FactsCorrected(_)
            | Self::SeatLimitChanged { .. }
            | Self::SeatsMoved { .. }
            | Self::ConfirmationRequested { .. }
            | Self::ShowCanceled { .. }
            | Self::RefundCompleted { .. }
            | Self::RefundFailed { .. }
            | Self::PaymentDisputed { .. }
            | Self::RefundedManually { .. }
            | Self::CheckedIn { .. } => 1,
        }
    }
}

impl Decision {
    /// This decision, or a refusal if it has an event that `version` does not allow.
    #[must_use]
    pub fn within_version(self, version: u32) -> Self {
        match &self {
            Self::Do(events) if events.iter().any(|event| event.version() > version) => {
                Self::Refuse(Refusal::UpgradeNotFinished)
            }
            _ => self,
        }
    }
}
