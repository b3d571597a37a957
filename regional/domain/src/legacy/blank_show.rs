//! Journals and the read models store a business day as a draft show without hall, film and seats.

use std::collections::BTreeMap;

use jiff::Timestamp;
use types::{CinemaId, Currency, DayId, HallId, JournalId, JournalKind, MovieId, RegionName, ShowId};

use crate::baskets::Baskets;
use crate::{Aggregate, Created, Day, Head, Heading, Rules, Show, ShowDetails, ShowFormat, Visibility};

impl Created {
    /// A show without hall, film, seats and prices, with the default rules.
    pub fn blank(
        show: ShowId,
        home: RegionName,
        cinema: CinemaId,
        currency: Currency,
        starts_at: Timestamp,
    ) -> Self {
        Self {
            show,
            home,
            cinema,
            cinema_name: String::new(),
            address: String::new(),
            country: None,
            hall: HallId(Default::default()),
            hall_name: String::new(),
            layout_version: 0,
            movie: MovieId(Default::default()),
            title: String::new(),
            runtime_min: 0,
            has_own_runtime: false,
            age_rating: None,
            time_zone: "UTC".into(),
            currency,
            starts_at,
            on_sale_at: None,
            format: ShowFormat::TwoD,
            details: ShowDetails::default(),
            prices_from_card: false,
            rows: Vec::new(),
            prices: Vec::new(),
            rules: Rules::default(),
            terms: None,
        }
    }

    pub(crate) fn opens_day(&self) -> bool {
        matches!(JournalId::from(self.show).kind(), JournalKind::Day(_))
    }
}

/// The first event of a day, without the cinema's name, address and time zone.
pub fn day_facts(
    day: DayId,
    home: RegionName,
    cinema: CinemaId,
    currency: Currency,
    begins_at: Timestamp,
) -> Created {
    Created {
        title: "Food and drink".into(),
        details: ShowDetails { visibility: Visibility::Draft, cleaning_min: 0, ..ShowDetails::default() },
        ..Created::blank(ShowId::unchecked(day.into()), home, cinema, currency, begins_at)
    }
}

pub(crate) fn open_day(mut facts: Created, at: Timestamp) -> Day {
    let (head, sales) = (Head::new(at), facts.open_sales(at));
    Day { head, sales, baskets: Baskets::default(), gift_orders: BTreeMap::new(), revision: 0 }
}

/// The state of a day that has only these facts. A quote prices food in it, and so needs no journal.
pub fn day_of(facts: Created) -> Day {
    let at = facts.starts_at;
    open_day(facts, at)
}

/// The day as its row in the table of shows has it. Copies its sales.
pub fn day_as_show(day: &Day) -> Show {
    let Heading { home, cinema, cinema_name, address, country, title, time_zone, .. } =
        day.sales.heading.clone();
    let Heading { currency, starts_at, hold_secs, .. } = day.sales.heading;
    let blank = day_facts(day.id(), home, cinema, currency, starts_at);
    let rules = Rules { hold_secs, ..Rules::default() };
    let show =
        Show::new(Created { cinema_name, address, country, title, time_zone, rules, ..blank }, starts_at);
    Show { head: day.head.clone(), sales: day.sales.clone(), revision: day.revision, ..show }
}
