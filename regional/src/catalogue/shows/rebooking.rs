//! Books a hall for a show whose time, length or hall changes. Any region may lead the show, but only its home region has the bookings.

use common::{HallId, Problem, RegionName, ShowId};
use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};
use serde_json::json;
use tonic::Status;

use super::booking::{self, Occupancy};
use crate::runtime::app::App;
use crate::runtime::forward::{self, Route};
use crate::runtime::records;

/// What the receiver adds to `ends_at`, as the previous release does. The sender takes it off.
const ADDED: SignedDuration = SignedDuration::from_mins(20);

pub(super) const ROUTE: Route = Route {
    name: "hall_bookings.change",
    answer: |app, mut body| {
        Box::pin(async move {
            match forward::decode::<Rebooking>(body["call"].take())?.here(app).await {
                Ok(()) => forward::encode(&Reply::Done),
                Err(problem) if problem.code == booking::busy().code => forward::encode(&Reply::Busy),
                Err(problem) => Err(Status::unavailable(problem.detail.clone())),
            }
        })
    },
};

/// Before a change: books this too. 409 if another show is in the way.
pub async fn book_hall(app: &App, show: ShowId, wanted: Occupancy) -> Result<(), Problem> {
    Rebooking::Add { show, hall: wanted.hall, starts_at: wanted.from, ends_at: wanted.until - ADDED }
        .run(app)
        .await
}

/// After a change or its refusal: frees what the show does not occupy. If this fails, the reconciler does it later.
pub async fn keep_booking(app: &App, show: ShowId, kept: Option<Occupancy>) {
    let starts_at = kept.map_or(Timestamp::UNIX_EPOCH, |kept| kept.from);
    if let Err(problem) = (Rebooking::Keep { show, starts_at, kept }).run(app).await {
        tracing::warn!(%show, detail = %problem.detail, "cannot free a hall now, the reconciler will retry");
    }
}

/// Processes of two releases exchange its JSON. Both steps can be repeated.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Rebooking {
    /// Before the change: books the new time too.
    Add { show: ShowId, hall: HallId, starts_at: Timestamp, ends_at: Timestamp },
    /// After the change: frees all other times. The previous release sends no `kept`.
    Keep { show: ShowId, starts_at: Timestamp, kept: Option<Occupancy> },
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Reply {
    Done,
    Busy,
}

impl Rebooking {
    async fn run(&self, app: &App) -> Result<(), Problem> {
        let (Self::Add { show, .. } | Self::Keep { show, .. }) = self;
        match records::home_of(app, show.home_tag(), "show") {
            Ok(home) if home != *app.region() => self.in_region(app, &home).await,
            // No region has the bookings of a removed one, and no show is added to its halls.
            _ => self.here(app).await,
        }
    }

    async fn in_region(&self, app: &App, home: &RegionName) -> Result<(), Problem> {
        match forward::ask(app, home, &json!({ "name": ROUTE.name, "call": self })).await {
            Some(Reply::Done) => Ok(()),
            Some(Reply::Busy) => Err(booking::busy()),
            None => Err(records::home_away(home, "rescheduling a show")),
        }
    }

    async fn here(&self, app: &App) -> Result<(), Problem> {
        match *self {
            Self::Add { show, hall, starts_at, ends_at } => {
                return booking::book(app, show, Occupancy { hall, from: starts_at, until: ends_at + ADDED })
                    .await;
            }
            Self::Keep { show, kept: Some(kept), .. } => booking::keep_only(app, show, kept).await,
            Self::Keep { show, starts_at, kept: None } => {
                booking::delete_other_bookings(app, show, starts_at).await
            }
        }
        Ok(())
    }
}
