//! Finds, opens and reads the journal of a cinema's business day. A day has none until something is written.

use std::collections::BTreeSet;

use common::{BasketId, CinemaId, JournalKind, Problem, ShowId, clock};
use domain::baskets::{Basket, day_facts};
use domain::{CommandRecord, Created, Event, Terms};
use engine::leaders::LeaderError;
use jiff::civil::Date;
use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};

use super::calls::current;
use crate::catalogue::cinemas::{self, model::Cinema};
use crate::catalogue::price_cards;
use crate::catalogue::shows::view::{business_date, business_day_begins};
use crate::runtime::app::App;
use crate::runtime::forward::{self, Call};
use crate::runtime::journals;
use crate::runtime::outage::db_failed;

/// How long after the end of a business day its quotes can be sold.
const GRACE: SignedDuration = SignedDuration::from_hours(1);

pub struct Day {
    pub cinema: Cinema,
    pub date: Date,
}

impl Day {
    pub async fn today(app: &App, cinema: CinemaId) -> Result<Self, Problem> {
        app.require_version(domain::versions::BASKETS)?;
        let cinema = cinemas::find(app, cinema).await?;
        Ok(Self { date: date_at(&cinema, clock::now()), cinema })
    }

    /// 404 if the id is not one of this cinema, for which the caller's rights were checked.
    pub async fn of(app: &App, cinema: CinemaId, basket: BasketId) -> Result<Self, Problem> {
        let today = Self::today(app, cinema).await?;
        match basket.show().kind() {
            JournalKind::Day(date) if cinema.day(date) == basket.show() => Ok(Self { date, ..today }),
            _ => Err(Problem::not_found("basket")),
        }
    }

    pub fn id(&self) -> ShowId {
        self.cinema.id.day(self.date)
    }

    /// Whether it is the business day now, or is within `GRACE` of that. Clocks differ, so it also begins early.
    pub fn sells(&self) -> bool {
        self.is_within(GRACE)
    }

    /// Whether no request can still begin a basket, not even one that is under way.
    pub fn is_out_of_reach(&self) -> bool {
        !self.is_within(GRACE * 2)
    }

    fn is_within(&self, margin: SignedDuration) -> bool {
        let now = clock::now();
        (date_at(&self.cinema, now - margin)..=date_at(&self.cinema, now + margin)).contains(&self.date)
    }

    /// Those of the price card.
    pub async fn terms(&self, app: &App) -> Result<Terms, Problem> {
        let card = price_cards::get(&app.db().await?, self.cinema.id).await.map_err(db_failed)?;
        Ok(card.map(|card| card.terms_on(self.date)).unwrap_or_default())
    }

    pub fn facts(&self) -> Result<Created, Problem> {
        let cinema = &self.cinema;
        let begins_at = business_day_begins(self.date, &cinema.time_zone).map_err(Problem::internal)?;
        Ok(Created {
            cinema_name: cinema.name.clone(),
            address: cinema.address.clone(),
            country: cinema.profile.country.clone(),
            time_zone: cinema.time_zone.clone(),
            ..day_facts(self.id(), cinema.region.clone(), cinema.id, cinema.currency, begins_at)
        })
    }

    pub async fn read(&self, app: &App, selection: Selection) -> Result<Found, Problem> {
        match forward::call(app, self.id(), &DayCall { open: None, selection }).await {
            Err(LeaderError::NoShow) => Ok(Found::default()),
            found => Ok(found?),
        }
    }

    /// Like [`Self::read`], and creates the journal if there is none.
    pub async fn open(&self, app: &App, selection: Selection) -> Result<Found, Problem> {
        if let Err(problem) = journals::register(app, self.id()).await {
            // The registry takes no new journal for a region that was given up.
            app.view.note(app.registry.create_show(self.id(), app.region()).await.map_err(|_| problem)?);
        }
        Ok(forward::call(app, self.id(), &DayCall { open: Some(self.facts()?.into()), selection }).await?)
    }

    pub async fn basket(&self, app: &App, id: BasketId) -> Result<Basket, Problem> {
        self.read(app, Selection::One(id)).await?.baskets.pop().ok_or_else(|| Problem::not_found("basket"))
    }
}

fn date_at(cinema: &Cinema, at: Timestamp) -> Date {
    business_date(at, &cinema.time_zone).parse().expect("the text of a date")
}

#[derive(Clone, Copy, Serialize, Deserialize)]
pub enum Selection {
    None,
    One(BasketId),
    /// Of this cashier.
    Unfinished(common::UserId),
    /// Sold baskets, from this number downwards.
    Sold {
        last: usize,
        limit: usize,
    },
}

#[derive(Serialize, Deserialize)]
pub struct DayCall {
    open: Option<Box<Created>>,
    selection: Selection,
}

#[derive(Default, Serialize, Deserialize)]
pub struct Found {
    pub baskets: Vec<Basket>,
    pub sold_out: BTreeSet<String>,
}

impl Call for DayCall {
    const NAME: &'static str = "day";
    type Reply = Found;

    async fn run(&self, app: &App, journal: ShowId) -> Result<Found, LeaderError> {
        if let Some(facts) = &self.open {
            let events = vec![Event::Created(facts.clone())];
            let first =
                CommandRecord { at: clock::now(), by: None, key: None, trace: None, from: None, events };
            app.engine.leaders.create(journal, first).await?;
        }
        Ok(current(app, journal).await?.read(|day| {
            let all = day.baskets();
            let ids = match self.selection {
                Selection::None => Vec::new(),
                Selection::One(id) => vec![id],
                Selection::Unfinished(cashier) => {
                    let open = all.unfinished().filter_map(|basket| basket.intent.as_ref());
                    open.filter(|intent| intent.cashier == cashier).map(|intent| intent.id).collect()
                }
                Selection::Sold { last, limit } => {
                    all.sold.iter().take(last).rev().take(limit).copied().collect()
                }
            };
            Found {
                baskets: ids.into_iter().filter_map(|id| all.get(id).cloned()).collect(),
                sold_out: all.sold_out.clone(),
            }
        }))
    }
}
