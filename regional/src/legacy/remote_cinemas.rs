//! Reads a cinema from its home region, for the region that owns shows of it. That is needed only before platform version 3,
//! while no other region has the cinema.

use std::collections::BTreeMap;

use anyhow::Context;
use common::{CinemaId, ShowId};
use domain::CorrectableFacts;
use serde::{Deserialize, Serialize};
use tokio_postgres::Row;
use tonic::Status;
use uuid::Uuid;

use crate::catalogue::price_cards::{self, PriceCard};
use crate::runtime::app::App;
use crate::runtime::forward::{self, Route};
use crate::runtime::records;

pub const ROUTE: Route = Route {
    name: "read_cinema",
    answer: |app, body| {
        Box::pin(async move {
            let read: ReadCinema = forward::decode(body)?;
            forward::encode(&read.run(app).await.map_err(|error| Status::unavailable(error.to_string()))?)
        })
    },
};

#[derive(Serialize, Deserialize)]
struct ReadCinema {
    read_cinema: CinemaId,
}

/// What shows copy from their cinema.
#[derive(Serialize, Deserialize)]
pub struct RemoteCinema {
    pub name: String,
    pub time_zone: String,
    pub card: Option<PriceCard>,
}

impl ReadCinema {
    /// Executes the call in the home region.
    async fn run(&self, app: &App) -> anyhow::Result<RemoteCinema> {
        let client = app.pool.get().await?;
        let select = "SELECT name, time_zone FROM cinemas WHERE id = $1";
        let row = client.query_opt(select, &[&self.read_cinema.0]).await?.context("no such cinema")?;
        let card = price_cards::get(&client, self.read_cinema).await?;
        Ok(RemoteCinema { name: row.try_get("name")?, time_zone: row.try_get("time_zone")?, card })
    }
}

/// `None` if the home region cannot be reached.
pub async fn read_from_home(app: &App, id: CinemaId) -> Option<RemoteCinema> {
    let home = records::home_of(app, id.home_tag(), "cinema").ok()?;
    forward::ask(app, &home, &ReadCinema { read_cinema: id }).await
}

/// Coming shows of other regions' cinemas, as far as they are in `$1`.
const OF_OTHER_REGIONS: &str = "
SELECT id, cinema_id, view->>'cinema_name' AS cinema_name, view->>'time_zone' AS time_zone FROM shows
 WHERE id = ANY($1) AND starts_at > now() AND status = 'scheduled' ORDER BY starts_at LIMIT $2";

/// The shows that this region took over from others, and whose cinema has other data by now. A region that cannot be
/// reached is left out.
pub async fn outdated(
    app: &App,
    shows: &[Uuid],
    most: i64,
) -> anyhow::Result<Vec<(ShowId, CorrectableFacts)>> {
    if shows.is_empty() {
        return Ok(Vec::new());
    }
    let rows = app.pool.get().await?.query(OF_OTHER_REGIONS, &[&shows, &most]).await?;
    let mut by_cinema: BTreeMap<CinemaId, Vec<Row>> = BTreeMap::new();
    for row in rows {
        by_cinema.entry(CinemaId(row.try_get("cinema_id")?)).or_default().push(row);
    }
    let mut outdated = Vec::new();
    for (id, shows) in by_cinema {
        let Some(cinema) = read_from_home(app, id).await else { continue };
        for row in shows {
            let present: (&str, &str) = (row.try_get("cinema_name")?, row.try_get("time_zone")?);
            if present != (cinema.name.as_str(), cinema.time_zone.as_str()) {
                let facts = CorrectableFacts {
                    cinema_name: Some(cinema.name.clone()),
                    time_zone: Some(cinema.time_zone.clone()),
                    ..CorrectableFacts::default()
                };
                outdated.push((ShowId(row.try_get("id")?), facts));
            }
        }
    }
    Ok(outdated)
}
