//! Lists and finds sold baskets. It reads the leader of their day, so a sale is listed at once.

use axum::extract::State;
use common::http::{Json, Page, Paging, Path, Query};
use common::{BasketId, CinemaId, JournalId, Problem, ReservationId};
use engine::leaders::LeaderError;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use super::view::BasketSummary;
use crate::runtime::app::App;
use crate::runtime::forward::{self, Call, current};
use crate::runtime::sagas::baskets::Selection;
use crate::sales::business_day::BusinessDay;

#[derive(Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(super) struct BasketQuery {
    /// The business day. The default is the present one.
    #[param(value_type = Option<String>, format = Date, example = "2026-12-18")]
    date: Option<Date>,
    /// Only the basket with this number.
    #[param(format = Int64, maximum = 4_294_967_295_u32)]
    number: Option<u32>,
    /// Only the basket that sold this reservation, on whichever day.
    reservation_id: Option<ReservationId>,
    #[param(minimum = 1, maximum = 200)]
    limit: Option<u32>,
    /// The `next_cursor` of the previous page.
    #[param(max_length = 4096)]
    cursor: Option<String>,
}

#[derive(Serialize, Deserialize)]
pub struct FindSeller(CinemaId, ReservationId);

impl Call for FindSeller {
    const NAME: &'static str = "basket-of-reservation";
    type Id = JournalId;
    type Reply = Option<BasketId>;

    async fn run(&self, app: &App, journal: JournalId) -> Result<Option<BasketId>, LeaderError> {
        let &Self(cinema, reservation) = self;
        Ok(current(app, journal)
            .await?
            .read(|sales| sales.seller_of(reservation).filter(|_| sales.heading.cinema == cinema)))
    }
}

/// List baskets
///
/// The sold baskets of a business day, the newest first.
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/baskets", tag = "baskets", operation_id = "list_baskets",
    params(("id" = CinemaId, Path), BasketQuery),
    responses((status = 200, description = "A page of baskets", body = Page<BasketSummary>))
)]
pub(super) async fn list(
    State(app): State<App>,
    Path(cinema): Path<CinemaId>,
    Query(query): Query<BasketQuery>,
) -> Result<Json<Page<BasketSummary>>, Problem> {
    let paging = Paging { limit: query.limit, cursor: query.cursor };
    let (limit, before) =
        (paging.limit()?, paging.after()?.map(|number| number.parse::<usize>()).transpose());
    let before = before.map_err(|_| Problem::invalid("cursor", "is not a cursor of this list"))?;
    let number = query.number.map(|number| number as usize);
    let mut day = BusinessDay::today(&app, cinema).await?;
    day.date = query.date.unwrap_or(day.date);
    let selection = match (query.reservation_id, number) {
        (Some(id), _) => match forward::call(&app, id.journal(), &FindSeller(cinema, id)).await {
            Ok(Some(basket)) => {
                day = BusinessDay::of(&app, cinema, basket).await?;
                Selection::One(basket)
            }
            Ok(None) | Err(LeaderError::NoJournal) => Selection::None,
            Err(error) => return Err(error.into()),
        },
        (None, Some(last)) => Selection::Sold { last, limit: 1 },
        (None, None) => Selection::Sold {
            last: before.unwrap_or(usize::MAX).saturating_sub(1),
            limit: limit as usize + 1,
        },
    };
    let found = day.read(&app, selection).await?.baskets;
    let wanted = found.iter().filter(|basket| number.is_none() || basket.number == number);
    let items: Vec<BasketSummary> = wanted.map(|basket| BasketSummary::of(&day, basket)).collect();
    Ok(Json(Page::of(items, limit, |basket| basket.number.unwrap_or(0).to_string())))
}
