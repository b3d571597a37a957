//! Prices a basket and plans its payment, without holding or writing anything.

use std::collections::BTreeSet;
use std::net::IpAddr;

use common::authz::Authorized;
use common::{
    BasketId, CinemaId, Currency, GiftCodeId, Money, Problem, ReservationId, ShowId, UserId, clock,
};
use domain::baskets::{
    Appraisal, Draft, DraftPart, Failure, Intent, Offer, PartGoods, assign_vouchers, plan,
};
use domain::gift_book::{CodeDigest, GiftCode};
use domain::legacy::day_of;
use domain::vouchers::Discount;
use domain::{Created, Heading, Key, Method, Obstacle, Refusal, Show, Terms};
use engine::leaders::LeaderError;
use futures::future::try_join_all;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::order::{BasketOrder, sum};
use super::view::PartHeading;
use crate::runtime::app::App;
use crate::runtime::commands::{CallerContext, RequestOrigin};
use crate::runtime::forward::{self, Call, current, problem};
use crate::sales::business_day::BusinessDay;
use crate::sales::gift_codes::lookup;
use crate::sales::reservations::breakdown::BreakdownView;
use crate::sales::till::GiftCardLimit;

/// A caller who acts for the cinema. A partner with the right to take cash does not.
pub struct Cashier {
    authorized: Authorized,
    address: Option<IpAddr>,
    pub id: UserId,
    pub context: CallerContext,
}

impl Cashier {
    pub fn of(authorized: Authorized, origin: RequestOrigin) -> Result<Self, Problem> {
        if !authorized.may_here("reservation", "cancel") {
            return Err(Problem::forbidden());
        }
        let (id, address) = (authorized.actor()?.user(), origin.address);
        Ok(Self { context: CallerContext::new(&authorized, origin, true), authorized, address, id })
    }

    pub fn address_text(&self) -> Option<String> {
        self.address.map(|address| address.to_string())
    }

    pub fn key(&self, id: BasketId, order: &BasketOrder) -> Result<Key, Problem> {
        self.context.key(&id.to_string(), "basket", order)
    }

    /// Each card or voucher once, even if several of its codes were entered.
    async fn look_up(
        &self,
        app: &App,
        day: &BusinessDay,
        codes: &[String],
        are_cards: bool,
    ) -> Result<Vec<GiftCode>, Problem> {
        let mut all: Vec<GiftCode> = Vec::new();
        for code in codes {
            let found = lookup::usable(app, (&self.authorized, self.address), day.cinema.id, code).await?;
            if found.is_card() != are_cards || found.currency != day.cinema.currency {
                return Err(lookup::unusable());
            }
            if all.iter().all(|earlier| earlier.id != found.id) {
                all.push(GiftCode { left: found.left_at(clock::now()), ..found });
            }
        }
        Ok(all)
    }
}

#[derive(Serialize, Deserialize)]
pub struct Appraise {
    cinema: CinemaId,
    currency: Currency,
    reservation: ReservationId,
    goods: PartGoods,
    discounts: Vec<Discount>,
    by: UserId,
}

type Appraised = Result<(Appraisal, PartHeading), Box<Failure>>;

impl Call for Appraise {
    const NAME: &'static str = "basket-appraisal";
    type Id = ShowId;
    type Reply = Appraised;

    async fn run(&self, app: &App, journal: ShowId) -> Result<Appraised, LeaderError> {
        let own = |show: &Show| {
            if show.sales.heading.cinema != self.cinema {
                return Err(LeaderError::NoJournal);
            }
            let appraised = if show.sales.heading.currency == self.currency {
                show.appraise(self.reservation, &self.goods, &self.discounts, Some(self.by), clock::now())
            } else {
                Err(Refusal::WrongState(Obstacle::ShowInOtherCurrency))
            };
            Ok(match appraised {
                Ok((appraisal, _)) => Ok((appraisal, PartHeading::of(&show.sales, Some(show)))),
                Err(refusal) => Err(Failure::of(refusal, journal.into()).into()),
            })
        };
        current(app, journal).await?.read(own)
    }
}

/// Appraises the parts of one basket.
struct Appraiser<'a> {
    app: &'a App,
    /// The day with the present terms.
    menu: domain::Day,
    by: UserId,
}

impl Appraiser<'_> {
    async fn part(
        &self,
        (reservation, goods): (ReservationId, PartGoods),
        vouchers: Vec<(GiftCodeId, Discount)>,
    ) -> Result<(DraftPart, PartHeading), Problem> {
        let Heading { cinema, currency, .. } = self.menu.sales.heading;
        let discounts = vouchers.iter().map(|(_, discount)| *discount).collect();
        let call = Appraise { cinema, currency, reservation, goods, discounts, by: self.by };
        let (appraisal, heading) = if let PartGoods::Items { .. } = call.goods {
            let food =
                self.menu.appraise(reservation, &call.goods, &call.discounts, Some(self.by), clock::now())?;
            (food.0, PartHeading::of(&self.menu.sales, None))
        } else {
            let appraised = forward::call(self.app, ShowId::unchecked(reservation.journal()), &call).await?;
            appraised.map_err(|failure| problem(self.app, *failure))?
        };
        Ok((DraftPart { reservation, goods: call.goods, vouchers, appraisal }, heading))
    }
}

pub struct Quoted {
    /// Its new cards have no codes yet.
    pub intent: Intent,
    pub terms: Option<Box<Terms>>,
    parts: Vec<(DraftPart, PartHeading)>,
    vouchers: Vec<GiftCode>,
    offer: Offer,
}

pub async fn quote(
    app: &App,
    cashier: &Cashier,
    day: &BusinessDay,
    id: BasketId,
    order: &BasketOrder,
    sold_out: &BTreeSet<String>,
) -> Result<Quoted, Problem> {
    let (currency, now) = (day.cinema.currency, clock::now());
    let (goods, cards) = (order.goods(day.id())?, order.cards(currency)?);
    if !cards.is_empty() {
        let limit = GiftCardLimit::of(app, &day.cinema).await?;
        for (at, amount) in cards.iter().enumerate() {
            limit.check(&format!("gift_cards[{at}].amount"), *amount)?;
        }
    }
    if let Some((_, PartGoods::Items { items, .. })) = goods.last()
        && let Some(item) = items.iter().find(|item| sold_out.contains(&item.code))
    {
        return Err(Problem::conflict("item-sold-out", "an item is sold out").with("item", &item.code));
    }
    let terminal = sum("payment.terminal", order.payment.terminal, currency)?.unwrap_or(0);
    let cash = sum("payment.cash", order.payment.cash, currency)?.unwrap_or(0);
    let paying = cashier.look_up(app, day, &order.payment.gift_cards, true).await?;
    let offer = Offer { cards: paying.iter().map(|card| (card.id, card.left)).collect(), terminal, cash };
    let vouchers = cashier.look_up(app, day, &order.vouchers, false).await?;

    let terms = day.terms(app).await?.stored();
    let appraiser =
        Appraiser { app, menu: day_of(Created { terms: terms.clone(), ..day.facts()? }), by: cashier.id };
    let calls: Vec<_> = goods.into_iter().map(|goods| appraiser.part(goods, Vec::new())).collect();
    let (mut parts, headings): (Vec<_>, Vec<_>) = try_join_all(calls).await?.into_iter().unzip();
    assign_vouchers(&mut parts, &vouchers);
    for part in &mut parts {
        if !part.vouchers.is_empty() {
            *part = appraiser.part((part.reservation, part.goods.clone()), part.vouchers.clone()).await?.0;
        }
    }

    let card =
        |amount| (GiftCodeId::new(day.cinema.id.book(), now, rand::random()), CodeDigest([0; 16]), amount);
    let draft = Draft {
        id,
        request: cashier.key(id, order)?,
        cashier: cashier.id,
        currency,
        coin: terms.as_ref().and_then(|terms| terms.cash_rounding),
        parts: parts.clone(),
        cards: cards.into_iter().map(card).collect(),
    };
    let intent = plan(draft, &offer, rand::random(), now);
    if sum("total", order.total, currency)?.is_some_and(|total| total != intent.total()) {
        return Err(Problem::conflict("basket-changed", "the basket has another total"));
    }
    if intent.paid_by(Method::Terminal) < terminal {
        return Err(Problem::conflict("payment-mismatch", "the terminal's amount is more than is due"));
    }
    Ok(Quoted { intent, terms, parts: parts.into_iter().zip(headings).collect(), vouchers, offer })
}

#[derive(Serialize, ToSchema)]
pub struct BasketQuote {
    /// A new id, under which this or another basket can be sold on this business day.
    basket_id: BasketId,
    tickets: Vec<QuotedTickets>,
    items: Option<BreakdownView>,
    gift_cards: Vec<Money>,
    vouchers: Vec<QuotedVoucher>,
    /// With tax, after vouchers and before rounding.
    total: Money,
    paying_cards: Vec<PayingCard>,
    /// What gift cards and the terminal leave of `total`.
    due: Money,
    /// `due`, rounded to the smallest coin.
    due_in_cash: Money,
    /// Null while the cash does not suffice.
    change: Option<Money>,
}

#[derive(Serialize, ToSchema)]
struct QuotedTickets {
    #[serde(flatten)]
    heading: PartHeading,
    /// Null for new seats.
    reservation_id: Option<ReservationId>,
    /// The sale chooses the best seats again.
    seats: Vec<QuotedSeat>,
    breakdown: BreakdownView,
    /// Less earlier payments of the reservation.
    total: Money,
}

#[derive(Serialize, ToSchema)]
struct QuotedSeat {
    seat: String,
    category: String,
    price: Money,
}

#[derive(Serialize, ToSchema)]
struct QuotedVoucher {
    id: GiftCodeId,
    /// The number of tickets that it makes cheaper.
    uses: usize,
}

#[derive(Serialize, ToSchema)]
struct PayingCard {
    id: GiftCodeId,
    amount: Money,
    balance_after: Money,
}

impl From<Quoted> for BasketQuote {
    fn from(Quoted { intent, parts, vouchers, offer, .. }: Quoted) -> Self {
        let money = |amount| Money::new(amount, intent.currency);
        let (mut tickets, mut items) = (Vec::new(), None);
        for (DraftPart { reservation, goods, appraisal, .. }, heading) in parts {
            let breakdown = BreakdownView::of(appraisal.breakdown, intent.currency);
            if let PartGoods::Items { .. } = goods {
                items = Some(breakdown);
                continue;
            }
            let seats = appraisal.seats.into_iter();
            tickets.push(QuotedTickets {
                heading,
                reservation_id: (goods == PartGoods::Reservation).then_some(reservation),
                seats: seats
                    .map(|s| QuotedSeat { seat: s.name, category: s.category, price: money(s.price) })
                    .collect(),
                breakdown,
                total: money(appraisal.due),
            });
        }
        let voucher = |GiftCode { id, .. }| QuotedVoucher {
            id,
            uses: intent.uses().filter(|used| used.voucher == id).count(),
        };
        let card = |(id, balance): (GiftCodeId, i64)| {
            let amount: i64 =
                intent.shares().filter(|share| share.card == Some(id)).map(|share| share.amount).sum();
            PayingCard { id, amount: money(amount), balance_after: money(balance - amount) }
        };
        Self {
            basket_id: intent.id,
            tickets,
            items,
            gift_cards: intent.cards.iter().map(|card| money(card.amount())).collect(),
            vouchers: vouchers.into_iter().map(voucher).collect(),
            total: money(intent.total()),
            paying_cards: offer.cards.into_iter().map(card).collect(),
            due: money(intent.paid_by(Method::Cash)),
            due_in_cash: money(intent.cash()),
            change: Some(intent.tendered - intent.cash()).filter(|change| *change >= 0).map(money),
        }
    }
}
