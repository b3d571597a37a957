//! Price cards in Postgres. A card is read and written as a whole, so it is one JSON value.

use common::CinemaId;
use deadpool_postgres::GenericClient;
use domain::Terms;
use tokio_postgres::types::Json;

use super::PriceCard;
use crate::legacy::remote_cinemas::read_from_home;
use crate::runtime::app::App;
use crate::runtime::records::{self, Owner, Record, Tables};
use crate::runtime::sql;

/// `None` if this region has no such cinema.
pub async fn get(client: &impl GenericClient, cinema: CinemaId) -> anyhow::Result<Option<PriceCard>> {
    let query = "SELECT c.currency, p.card FROM cinemas c LEFT JOIN price_cards p ON p.cinema_id = c.id
                  WHERE c.id = $1";
    let Some(row) = sql::cached(client, query, &[&cinema.0]).await?.pop() else { return Ok(None) };
    if let Some(Json(card)) = row.try_get::<_, Option<Json<PriceCard>>>("card")? {
        return Ok(Some(card));
    }
    let currency = row.try_get::<_, &str>("currency")?.parse()?;
    Ok(Some(PriceCard {
        version: 0,
        currency,
        rules: Vec::new(),
        terms: Terms::default(),
        tax_changes: Vec::new(),
    }))
}

impl Record for PriceCard {
    const KIND: &'static str = "price_card";
    const TABLE: &'static str = "price_cards";

    async fn write(&self, tables: &Tables<'_>) -> anyhow::Result<()> {
        let upsert = "INSERT INTO price_cards (cinema_id, card) VALUES ($1, $2)
                      ON CONFLICT (cinema_id) DO UPDATE SET card = excluded.card";
        tables.execute(upsert, &[&tables.owner.cinema()?.0, &Json(self)]).await
    }

    async fn existing(app: &App, owner: &Owner) -> anyhow::Result<Vec<Self>> {
        let card = get(&app.pool.get().await?, owner.cinema()?).await?;
        Ok(card.into_iter().filter(|card| card.version > 0).collect())
    }
}

/// The card of a cinema of any region. `None` if the cinema is unknown, or its home region cannot be reached.
pub async fn of_cinema(app: &App, id: CinemaId) -> anyhow::Result<Option<PriceCard>> {
    if id.is_home(app.region()) || records::are_replicated(app) {
        get(&app.pool.get().await?, id).await
    } else {
        Ok(read_from_home(app, id).await.and_then(|cinema| cinema.card))
    }
}
