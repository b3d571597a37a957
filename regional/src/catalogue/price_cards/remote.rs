//! Reads a cinema from its home region, for the region that owns shows of it. That is needed only before platform version 3,
//! while no other region has the cinema.

use anyhow::Context;
use common::CinemaId;
use serde::{Deserialize, Serialize};
use tonic::Status;

use super::PriceCard;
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
        let card = super::get(&client, self.read_cinema).await?;
        Ok(RemoteCinema { name: row.try_get("name")?, time_zone: row.try_get("time_zone")?, card })
    }
}

/// The card of a cinema of any region. `None` if the cinema is unknown, or its home region cannot be reached.
pub async fn of_cinema(app: &App, id: CinemaId) -> anyhow::Result<Option<PriceCard>> {
    if id.is_home(app.region()) || records::are_replicated(app) {
        super::get(&app.pool.get().await?, id).await
    } else {
        Ok(read_from_home(app, id).await.and_then(|cinema| cinema.card))
    }
}

/// `None` if the home region cannot be reached.
pub async fn read_from_home(app: &App, id: CinemaId) -> Option<RemoteCinema> {
    let home = records::home_of(app, id.home_tag(), "cinema").ok()?;
    forward::ask(app, &home, &ReadCinema { read_cinema: id }).await
}
