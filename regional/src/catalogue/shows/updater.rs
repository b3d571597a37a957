//! Applies price cards to the coming shows that this region owns. It compares states instead of reacting to changes, so
//! it also covers rescheduled shows, corrected time zones, and changes during an outage.

use std::collections::BTreeMap;
use std::sync::Mutex;

use common::{CinemaId, ShowId};
use domain::{ChangeShow, PriceLine, ShowCommand, ShowFormat, Terms, select_prices};
use engine::seat_map::wire::PriceView;
use futures::StreamExt;
use jiff::Timestamp;
use serde::Deserialize;
use tokio_postgres::types::Json;

use super::corrections::{correct, is_current, taken_over};
use super::view::screening;
use crate::catalogue::price_cards::{self, PriceCard};
use crate::runtime::app::App;

const AT_ONCE: usize = 8;

/// The cinemas of the region `$2` that have a card, and those of the shows `$1`. The digest changes whenever the row of one of
/// their coming shows is written.
const CINEMAS: &str = "
SELECT cinema_id, sum(hashtext(id::text || xmin::text))::bigint AS digest FROM shows
 WHERE starts_at > now() AND status = 'scheduled'
   AND (home = $2 AND cinema_id IN (SELECT p.cinema_id FROM price_cards p) OR id = ANY($1))
 GROUP BY cinema_id";

const SHOWS: &str = "
SELECT view FROM shows
 WHERE cinema_id = $1 AND currency = $2::text AND starts_at > now() AND status = 'scheduled' ORDER BY starts_at";

#[derive(Default)]
pub struct Updater {
    /// The card's version and the digest of each cinema whose shows matched their card in the last pass. These shows are
    /// not read again.
    current: Mutex<BTreeMap<CinemaId, (i64, i64)>>,
}

impl Updater {
    pub async fn pass(&self, app: &App) -> anyhow::Result<()> {
        let foreign = taken_over(app);
        let cinemas = app.pool.get().await?.query(CINEMAS, &[&foreign, &app.region().as_str()]).await?;
        let before = self.current.lock().expect("no code panics while holding it").clone();
        let mut current = BTreeMap::new();
        for row in cinemas {
            let cinema = CinemaId(row.try_get("cinema_id")?);
            let card = price_cards::of_cinema(app, cinema).await?;
            let Some(card) = card.filter(|card| card.version > 0) else { continue };
            let state: (i64, i64) = (card.version, row.try_get("digest")?);
            if before.get(&cinema) == Some(&state) || update_shows(app, cinema, &card).await? == 0 {
                current.insert(cinema, state);
            }
        }
        *self.current.lock().expect("no code panics while holding it") = current;
        Ok(())
    }
}

/// Returns the number of shows that differed from the card, including those that other regions own.
async fn update_shows(app: &App, cinema: CinemaId, card: &PriceCard) -> anyhow::Result<usize> {
    let rows = app.pool.get().await?.query(SHOWS, &[&cinema.0, &card.currency.as_str()]).await?;
    let mut changes = Vec::new();
    for row in rows {
        let Json(show): Json<ListedShow> = row.try_get("view")?;
        changes.extend(show.change_for(card).map(|change| (show.id, change)));
    }
    let outdated = changes.len();
    changes.retain(|(show, _)| app.engine.owns(*show));
    if changes.is_empty() || !is_latest(app, cinema, card).await? {
        return Ok(outdated);
    }
    futures::stream::iter(changes)
        .for_each_concurrent(AT_ONCE, |(show, change)| correct(app, show, ShowCommand::ChangeShow(change)))
        .await;
    Ok(outdated)
}

/// A region that has just returned may have an old card, which must not undo a newer one.
async fn is_latest(app: &App, cinema: CinemaId, card: &PriceCard) -> anyhow::Result<bool> {
    Ok(is_current(app, cinema).await && price_cards::of_cinema(app, cinema).await?.as_ref() == Some(card))
}

/// The part of a show's read model that is compared with the card.
#[derive(Deserialize)]
struct ListedShow {
    id: ShowId,
    starts_at: Timestamp,
    time_zone: String,
    #[serde(default)]
    format: ShowFormat,
    #[serde(default)]
    attributes: Vec<String>,
    #[serde(default)]
    prices_from_card: bool,
    prices: Vec<PriceView>,
    terms: Option<Terms>,
}

impl ListedShow {
    /// `None` if the show matches the card. A show that no rule matches keeps its prices.
    fn change_for(&self, card: &PriceCard) -> Option<ChangeShow> {
        let line = |price: &PriceView| PriceLine {
            seat_type: price.seat_type,
            category: price.category.clone(),
            amount: price.amount.amount,
        };
        let present: Vec<PriceLine> = self.prices.iter().map(line).collect();
        // Every seat type of the hall has a price.
        let in_hall = present.iter().map(|price| price.seat_type).collect();
        let screening = screening(self.starts_at, &self.time_zone, self.format, &self.attributes);
        let card_prices = select_prices(&card.rules, screening, &in_hall)
            .filter(|prices| self.prices_from_card && *prices != present);
        let (has, of_card) = (self.terms.clone().unwrap_or_default(), card.terms_on(screening.business_day));
        let terms =
            (of_card.clone().with_own_ticket_rate(has.own_ticket_rate()) != has).then(|| of_card.stored());
        (card_prices.is_some() || terms.is_some()).then(|| ChangeShow {
            card_prices,
            terms,
            ..ChangeShow::default()
        })
    }
}
