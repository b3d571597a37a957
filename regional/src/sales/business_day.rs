//! Finds, opens and reads the journal of a cinema's business day. A day has none until something is written.

use common::{BasketId, CinemaId, DayId, Problem, clock};
use domain::baskets::Basket;
use domain::legacy::day_facts;
use domain::{Created, Terms};
use jiff::civil::Date;
use jiff::{SignedDuration, Timestamp};

use crate::catalogue::cinemas::{self, model::Cinema};
use crate::catalogue::price_cards;
use crate::catalogue::shows::view::{business_date, business_day_begins};
use crate::runtime::app::App;
use crate::runtime::outage::db_failed;
use crate::runtime::sagas::baskets::{self, DayCall, Found, Selection};
use crate::runtime::{forward, journals};

/// How long after the end of a business day its quotes can be sold.
const GRACE: SignedDuration = SignedDuration::from_hours(1);

pub struct BusinessDay {
    pub cinema: Cinema,
    pub date: Date,
}

impl BusinessDay {
    pub async fn today(app: &App, cinema: CinemaId) -> Result<Self, Problem> {
        app.require_version(domain::versions::BASKETS)?;
        let cinema = cinemas::find(app, cinema).await?;
        Ok(Self { date: date_at(&cinema, clock::now()), cinema })
    }

    /// 404 if the id is not one of this cinema, for which the caller's rights were checked.
    pub async fn of(app: &App, cinema: CinemaId, basket: BasketId) -> Result<Self, Problem> {
        let today = Self::today(app, cinema).await?;
        let date = basket.day().date().filter(|date| cinema.day(*date) == basket.day());
        Ok(Self { date: date.ok_or_else(|| Problem::not_found("basket"))?, ..today })
    }

    pub fn id(&self) -> DayId {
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
        baskets::read(app, self.id(), selection).await
    }

    /// Like [`Self::read`], and creates the journal if there is none.
    pub async fn open(&self, app: &App, selection: Selection) -> Result<Found, Problem> {
        if let Err(problem) = journals::register(app, self.id().into()).await {
            // The registry takes no new journal for a region that was given up.
            app.view.note(
                app.registry.create_journal(self.id().into(), app.region()).await.map_err(|_| problem)?,
            );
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
