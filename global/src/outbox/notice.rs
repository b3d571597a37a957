//! The kinds of notices about orders.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    OrderConfirmed,
    ShowCanceled,
    ShowRescheduled,
    SeatsMoved,
    HallChanged,
    TicketsExchanged,
    OrderCanceled,
    OrderRefunded,
    RefundOwed,
    /// For payment at the counter.
    SeatsKept,
    /// To a customer on the waiting list.
    SeatsOffered,
    SeatsReleased,
}

impl Kind {
    pub const ALL: [Self; 12] = [
        Self::OrderConfirmed,
        Self::ShowCanceled,
        Self::ShowRescheduled,
        Self::SeatsMoved,
        Self::HallChanged,
        Self::TicketsExchanged,
        Self::OrderCanceled,
        Self::OrderRefunded,
        Self::RefundOwed,
        Self::SeatsKept,
        Self::SeatsOffered,
        Self::SeatsReleased,
    ];

    pub fn as_str(self) -> &'static str {
        match self {
            Self::OrderConfirmed => "order_confirmed",
            Self::ShowCanceled => "show_canceled",
            Self::ShowRescheduled => "show_rescheduled",
            Self::HallChanged => "hall_changed",
            Self::SeatsMoved => "seats_moved",
            Self::TicketsExchanged => "tickets_exchanged",
            Self::OrderCanceled => "order_canceled",
            Self::OrderRefunded => "order_refunded",
            Self::RefundOwed => "refund_owed",
            Self::SeatsKept => "seats_kept",
            Self::SeatsOffered => "seats_offered",
            Self::SeatsReleased => "seats_released",
        }
    }
}
