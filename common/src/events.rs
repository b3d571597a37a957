//! What regions and `global` both know about the events that other systems read.

use serde::{Deserialize, Serialize};

/// How long `global` keeps an event.
pub const KEPT_DAYS: i32 = 30;

/// An older event is neither derived nor stored: `global` may have deleted its first copy, and would take it for new. The day
/// between the two periods allows for wrong clocks.
pub const MAX_AGE: jiff::SignedDuration = jiff::SignedDuration::from_hours(24 * (KEPT_DAYS as i64 - 1));

/// The most events in one call of `global`.
pub const MOST_PER_CALL: usize = 2_000;

macro_rules! event_types {
    ($($variant:ident = $name:tt,)*) => {
        /// What has happened. Later releases can add types.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, utoipa::ToSchema)]
        pub enum EventType {
            $(#[serde(rename = $name)] $variant,)*
        }

        impl EventType {
            pub const ALL: &[Self] = &[$(Self::$variant,)*];

            pub fn as_str(self) -> &'static str {
                match self {
                    $(Self::$variant => $name,)*
                }
            }
        }
    };
}

event_types! {
    OrderReserved = "order.reserved",
    OrderReleased = "order.released",
    OrderConfirmed = "order.confirmed",
    OrderChanged = "order.changed",
    OrderCanceled = "order.canceled",
    PaymentSucceeded = "payment.succeeded",
    PaymentFailed = "payment.failed",
    PaymentDisputed = "payment.disputed",
    RefundStarted = "refund.started",
    RefundSucceeded = "refund.succeeded",
    RefundOwed = "refund.owed",
    AdmissionRecorded = "admission.recorded",
    ShowCreated = "show.created",
    ShowChanged = "show.changed",
    ShowCanceled = "show.canceled",
}

impl EventType {
    pub fn parse(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|kind| kind.as_str() == name)
    }
}
