//! Baskets in the API. The receipt joins those of the parts, which their own journals have issued.

use common::{BasketId, GiftCodeId, JournalId, Money, Problem, ReservationId, UserId};
use domain::baskets::{Basket, Intent, NewCard, Part, PartGoods, Status};
use domain::{Breakdown, BreakdownLine, LineKind, Method, Sales, Seller, Show};
use engine::leaders::LeaderError;
use futures::future::try_join_all;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use utoipa::ToSchema;

use crate::catalogue::restores::Restores;
use crate::catalogue::shows::view::local_text;
use crate::runtime::app::App;
use crate::runtime::forward::{self, Call, current};
use crate::runtime::sagas::book::BookCall;
use crate::sales::access::read_with_seats;
use crate::sales::business_day::BusinessDay;
use crate::sales::gift_codes::{self, Code};
use crate::sales::reservations::breakdown::BreakdownView;
use crate::sales::reservations::lines::SoldLineView;
use crate::sales::reservations::receipts::ReceiptView;

/// `sold` and `not_sold` are final.
#[derive(Clone, Copy, PartialEq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum BasketStatus {
    Pending,
    Sold,
    NotSold,
}

#[derive(Serialize, ToSchema)]
pub struct BasketSummary {
    id: BasketId,
    status: BasketStatus,
    /// Counts the cinema's sold baskets of the business day, from 1 and without gaps.
    pub number: Option<usize>,
    #[schema(example = "2026-12-18")]
    business_date: String,
    created_at: Timestamp,
    #[schema(example = "2026-12-18T19:55:00+01:00")]
    created_at_local: String,
    cashier: Option<UserId>,
    /// As sold, before rounding.
    total: Money,
    ticket_count: usize,
    item_count: u32,
    gift_card_count: usize,
}

impl BasketSummary {
    pub fn of(day: &BusinessDay, basket: &Basket) -> Self {
        let intent = basket.intent.as_ref();
        let parts = || intent.into_iter().flat_map(|intent| &intent.parts);
        let portions = |part: &Part| match &part.goods {
            PartGoods::Items { items, .. } => items.iter().map(|item| item.quantity).sum(),
            PartGoods::Seats { .. } | PartGoods::Reservation => 0_u32,
        };
        Self {
            id: basket.id,
            status: match basket.status {
                Status::Committed if basket.is_finished => BasketStatus::Sold,
                Status::Begun | Status::Committed => BasketStatus::Pending,
                Status::Aborted => BasketStatus::NotSold,
            },
            number: basket.number,
            business_date: day.date.to_string(),
            created_at: basket.at,
            created_at_local: local_text(basket.at, &day.cinema.time_zone),
            cashier: intent.map(|intent| intent.cashier),
            total: intent.map_or(Money::new(0, day.cinema.currency), |intent| {
                Money::new(intent.total(), intent.currency)
            }),
            ticket_count: parts().map(|part| part.tickets).sum(),
            item_count: parts().map(portions).sum(),
            gift_card_count: intent.map_or(0, |intent| intent.cards.len()),
        }
    }
}

/// Only a sold basket has parts and a receipt.
#[derive(Serialize, ToSchema)]
pub struct BasketView {
    #[serde(flatten)]
    summary: BasketSummary,
    tickets: Vec<BasketPart>,
    /// Food and drink. Its `show_id` is the journal of the business day.
    items: Option<BasketPart>,
    gift_cards: Vec<BasketCard>,
    receipt: Option<BasketReceipt>,
}

#[derive(Serialize, Deserialize, ToSchema)]
pub struct PartHeading {
    show_id: JournalId,
    title: String,
    hall_name: String,
    #[schema(example = "2026-12-18T20:15:00+01:00")]
    starts_at_local: String,
}

impl PartHeading {
    pub fn of(Sales { heading, .. }: &Sales, show: Option<&Show>) -> Self {
        Self {
            show_id: heading.journal,
            title: heading.title.clone(),
            hall_name: show.map(|show| show.plan.facts.hall_name.clone()).unwrap_or_default(),
            starts_at_local: local_text(heading.starts_at, &heading.time_zone),
        }
    }
}

/// One order of a basket, in its present state.
#[derive(Serialize, Deserialize, ToSchema)]
struct BasketPart {
    reservation_id: ReservationId,
    reference: String,
    #[serde(flatten)]
    heading: PartHeading,
    #[schema(value_type = Vec<SoldLineView>)]
    lines: Value,
    /// The sale, then the credit notes.
    #[schema(value_type = Vec<ReceiptView>)]
    receipts: Value,
}

#[derive(Serialize, ToSchema)]
struct BasketCard {
    id: GiftCodeId,
    amount: Money,
    /// Its sale was taken back.
    is_reversed: bool,
    /// Only in the response to the sale, and to its repetitions within an hour.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "7GQM-2XKD-9TBA-4WZE")]
    code: Option<String>,
    /// `code` as a QR code.
    #[serde(skip_serializing_if = "Option::is_none")]
    qr_svg: Option<String>,
}

/// The sale. Refunds do not change it.
#[derive(Serialize, ToSchema)]
struct BasketReceipt {
    /// The series of the basket's `number`: the business day, and after `marquee restore` on that day `-R` and its time.
    #[schema(example = "2026-12-18")]
    series: String,
    seller: Seller,
    /// Tickets, fees, food and drink. New gift cards have no tax, and are not in it.
    breakdown: BreakdownView,
    /// The breakdown and the new gift cards, less `paid_before`.
    total: Money,
    /// Earlier payments of reservations.
    paid_before: Money,
    /// What rounding has added to the cash.
    rounding: Money,
    /// They add up to `total` and `rounding`.
    payments: Vec<MethodAmount>,
    tendered: Money,
    change: Money,
    /// The basket's id as a QR code.
    qr_svg: String,
}

#[derive(Serialize, ToSchema)]
pub struct MethodAmount {
    pub method: Method,
    pub amount: Money,
}

#[derive(Serialize, Deserialize)]
pub struct ReadPart(ReservationId);

#[derive(Serialize, Deserialize)]
pub struct SoldPart {
    view: BasketPart,
    seller: Seller,
    sale: Breakdown,
}

impl Call for ReadPart {
    const NAME: &'static str = "basket-part";
    type Id = JournalId;
    type Reply = SoldPart;

    async fn run(&self, app: &App, journal: JournalId) -> Result<SoldPart, LeaderError> {
        let handle = current(app, journal).await?;
        let restores = Restores::of(app, handle.read(|sales| sales.heading.cinema)).await;
        let restores = restores.map_err(|problem| LeaderError::Unavailable(problem.detail))?;
        let part = read_with_seats(&handle, |sales, show| {
            let order = sales.reservations.get(&self.0)?.value();
            let receipts = sales.receipts_of(order);
            let (seller, sale) =
                receipts.first().map(|sale| (sale.heading.seller.clone(), sale.breakdown.clone()))?;
            let view = BasketPart {
                reservation_id: self.0,
                reference: order.reference.to_string(),
                heading: PartHeading::of(sales, show),
                lines: sales
                    .lines_of(order)
                    .iter()
                    .map(|line| json!(SoldLineView::of(sales, show, line)))
                    .collect(),
                receipts: receipts
                    .into_iter()
                    .map(|receipt| json!(ReceiptView::of(sales, receipt, &restores)))
                    .collect(),
            };
            Some(SoldPart { view, seller, sale })
        });
        part.ok_or_else(|| LeaderError::Broken(format!("{} of a sold basket has no receipt", self.0)))
    }
}

impl BasketView {
    /// `codes` is empty, or has one for each new card.
    pub async fn of(app: &App, day: &BusinessDay, basket: &Basket, codes: &[Code]) -> Result<Self, Problem> {
        let summary = BasketSummary::of(day, basket);
        let Some(intent) = basket.intent.as_ref().filter(|_| summary.status == BasketStatus::Sold) else {
            return Ok(Self {
                summary,
                tickets: Vec::new(),
                items: None,
                gift_cards: Vec::new(),
                receipt: None,
            });
        };
        let read = |id: ReservationId| async move { forward::call(app, id.journal(), &ReadPart(id)).await };
        let reads: Vec<_> = intent.parts.iter().map(|part| read(part.reservation)).collect();
        let parts = try_join_all(reads).await?;
        let mut gift_cards = Vec::new();
        for (at, card) in intent.cards.iter().enumerate() {
            let found = gift_codes::codes(app, card.id.book(), &BookCall::FindById(card.id)).await?;
            let code = codes.get(at).map(Code::reveal);
            gift_cards.push(BasketCard {
                id: card.id,
                amount: Money::new(card.amount(), intent.currency),
                is_reversed: found.iter().any(|card| card.is_reversed),
                qr_svg: code.as_deref().map(common::qr::svg).transpose().map_err(Problem::internal)?,
                code,
            });
        }
        let seller = match parts.last() {
            Some(part) => part.seller.clone(),
            None => day.terms(app).await?.seller.unwrap_or_else(|| Seller {
                name: day.cinema.name.clone(),
                address: day.cinema.address.clone(),
                tax_id: None,
            }),
        };
        let series = Restores::of(app, day.cinema.id).await?.series(day.date, day.id().into(), basket.at);
        let receipt = Some(BasketReceipt::of(series, intent, seller, &parts)?);
        let mut tickets: Vec<BasketPart> = parts.into_iter().map(|part| part.view).collect();
        let items = tickets.pop_if(|last| last.heading.show_id == basket.id.journal());
        Ok(Self { summary, tickets, items, gift_cards, receipt })
    }
}

impl BasketReceipt {
    fn of(series: String, intent: &Intent, seller: Seller, parts: &[SoldPart]) -> Result<Self, Problem> {
        let money = |amount| Money::new(amount, intent.currency);
        // Parts can have different terms. Then all lines include their tax.
        let prices_exclude_tax = !parts.is_empty() && parts.iter().all(|part| part.sale.prices_exclude_tax);
        let lines =
            parts.iter().flat_map(|part| &part.sale.lines).filter(|line| line.kind != LineKind::Rounding);
        let stated = |line: &BreakdownLine| BreakdownLine {
            amount: if prices_exclude_tax { line.amount } else { line.gross },
            ..line.clone()
        };
        let breakdown = Breakdown { prices_exclude_tax, lines: lines.map(stated).collect() };
        let cards: i64 = intent.cards.iter().map(NewCard::amount).sum();
        let paid = [Method::GiftCard, Method::Terminal].map(|method| (method, intent.paid_by(method)));
        let paid = paid.into_iter().chain([(Method::Cash, intent.cash())]).filter(|(_, amount)| *amount > 0);
        Ok(Self {
            series,
            seller,
            total: money(intent.total()),
            paid_before: money(breakdown.total() + cards - intent.total()),
            breakdown: BreakdownView::of(breakdown, intent.currency),
            rounding: money(intent.cash() - intent.paid_by(Method::Cash)),
            payments: paid.map(|(method, amount)| MethodAmount { method, amount: money(amount) }).collect(),
            tendered: money(intent.tendered),
            change: money(intent.tendered - intent.cash()),
            qr_svg: common::qr::svg(&intent.id.to_string()).map_err(Problem::internal)?,
        })
    }
}
