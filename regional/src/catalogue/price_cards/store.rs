//! Price cards in Postgres. A card is read and written as a whole, so it is one JSON value.

use common::CinemaId;
use deadpool_postgres::GenericClient;
use domain::Terms;
use tokio_postgres::types::Json;

use super::PriceCard;
use crate::runtime::app::App;
use crate::runtime::records::{Owner, Record, Tables};

/// `None` if this region has no such cinema.
pub async fn get(client: &impl GenericClient, cinema: CinemaId) -> anyhow::Result<Option<PriceCard>> {
    let query = "SELECT c.currency, p.card FROM cinemas c LEFT JOIN price_cards p ON p.cinema_id = c.id
                  WHERE c.id = $1";
    let statement = client.prepare_cached(query).await?;
    let Some(row) = client.query_opt(&statement, &[&cinema.0]).await? else { return Ok(None) };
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

    fn key(&self, owner: &Owner) -> String {
        owner.cinema().map(|id| id.to_string()).unwrap_or_default()
    }

    async fn write(&self, tables: &Tables<'_>) -> anyhow::Result<()> {
        let upsert = "INSERT INTO price_cards (cinema_id, card) VALUES ($1, $2)
                      ON CONFLICT (cinema_id) DO UPDATE SET card = excluded.card";
        tables.db.execute(upsert, &[&tables.owner.cinema()?.0, &Json(self)]).await?;
        Ok(())
    }

    async fn clear(tables: &Tables<'_>) -> anyhow::Result<()> {
        tables
            .db
            .execute("DELETE FROM price_cards WHERE cinema_id = $1", &[&tables.owner.cinema()?.0])
            .await?;
        Ok(())
    }

    async fn existing(app: &App, owner: &Owner) -> anyhow::Result<Vec<Self>> {
        let card = get(&app.pool.get().await?, owner.cinema()?).await?;
        Ok(card.into_iter().filter(|card| card.version > 0).collect())
    }
}
