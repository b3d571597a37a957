//! The `data` of events. These types are part of the API, so they can only gain fields.

use common::{HallId, Money, MovieId, PaymentId, RefundId, ReservationId, ShowId, TicketId};
use domain::{DisputeStatus, Method, SalesChannel, ScanPurpose, Visibility};
use jiff::Timestamp;
use serde::Serialize;
use utoipa::{OpenApi, ToSchema};

#[derive(OpenApi)]
#[openapi(components(schemas(
    EventSource,
    OrderData,
    OrderConfirmedData,
    PaymentData,
    RefundData,
    AdmissionData,
    ShowCreatedData,
    ShowChangedData
)))]
pub struct Schemas;

#[derive(Serialize)]
pub struct Data {
    #[serde(flatten)]
    pub source: EventSource,
    #[serde(flatten)]
    pub subject: Option<Subject>,
}

#[derive(Serialize)]
#[serde(untagged)]
pub enum Subject {
    Order(OrderData),
    Confirmed(OrderConfirmedData),
    Payment(PaymentData),
    Refund(RefundData),
    Admission(AdmissionData),
    Created(ShowCreatedData),
    Changed(ShowChangedData),
}

/// What the data of all events has.
#[derive(Serialize, ToSchema)]
pub struct EventSource {
    /// `null` for an order of food without tickets, or of a gift card.
    #[schema(required)]
    pub show_id: Option<ShowId>,
    /// Of two events of one show or one order, the later has the higher number. The numbers have gaps.
    #[schema(example = 17000001)]
    pub sequence: u64,
}

#[derive(Serialize, ToSchema)]
pub struct OrderData {
    pub reservation_id: ReservationId,
    #[schema(example = "K7M2QX")]
    pub reference: String,
    pub cause: OrderCause,
    /// With the cause `exchanged`: the new order.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replaced_by: Option<ReservationId>,
}

#[derive(Clone, Copy, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum OrderCause {
    SeatsCanceled,
    ShowCanceled,
    Exchanged,
    Refunded,
    SeatsMoved,
    TicketsReissued,
    HallChanged,
    ItemsCanceled,
    PayAtCounter,
    Expired,
}

#[derive(Serialize, ToSchema)]
pub struct OrderConfirmedData {
    pub reservation_id: ReservationId,
    #[schema(example = "K7M2QX")]
    pub reference: String,
    pub goods: OrderGoods,
    /// `null` for tickets that were imported from another system.
    #[schema(required)]
    pub channel: Option<SalesChannel>,
    /// As on the receipt; 0 for imported tickets.
    pub total: Money,
    pub tickets: Vec<ConfirmedTicket>,
    /// After an exchange: the old order.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replaces: Option<ReservationId>,
}

/// An order of tickets can have food too.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum OrderGoods {
    Tickets,
    Food,
    GiftCard,
}

#[derive(Serialize, ToSchema)]
pub struct ConfirmedTicket {
    pub id: TicketId,
    #[schema(example = "F7")]
    pub seat: String,
}

#[derive(Serialize, ToSchema)]
pub struct PaymentData {
    pub payment_id: PaymentId,
    pub reservation_id: ReservationId,
    pub method: Method,
    pub amount: Money,
    /// Only in `payment.disputed`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub dispute: Option<DisputeStatus>,
}

#[derive(Serialize, ToSchema)]
pub struct RefundData {
    /// `null` if staff paid out owed money, or reversed that.
    #[schema(required)]
    pub refund_id: Option<RefundId>,
    pub payment_id: PaymentId,
    pub reservation_id: ReservationId,
    /// Of the payment.
    pub method: Method,
    /// Before cash is rounded.
    pub amount: Money,
}

#[derive(Serialize, ToSchema)]
pub struct AdmissionData {
    pub ticket_id: TicketId,
    pub reservation_id: ReservationId,
    pub purpose: ScanPurpose,
    /// Earlier than the event if the scanner was offline.
    pub scanned_at: Timestamp,
    /// Whether the scan was recorded without a check of the ticket's state.
    pub forced: bool,
}

#[derive(Serialize, ToSchema)]
pub struct ShowCreatedData {
    pub movie_id: MovieId,
    pub hall_id: HallId,
    pub title: String,
    pub starts_at: Timestamp,
    pub visibility: Visibility,
}

#[derive(Serialize, ToSchema)]
pub struct ShowChangedData {
    pub changes: Vec<ShowAspect>,
    /// With the change `start`: the new one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub starts_at: Option<Timestamp>,
}

#[derive(PartialEq, Eq, PartialOrd, Ord, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ShowAspect {
    Start,
    Delay,
    Hall,
    Film,
    Details,
    Prices,
    Sale,
}
