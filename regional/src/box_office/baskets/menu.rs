//! The food and drink that the tills sell today.

use std::collections::BTreeSet;

use axum::extract::State;
use common::authz::Authorized;
use common::http::{Json, Path};
use common::{CinemaId, Money, Problem};
use domain::work::BasketStep;
use domain::{DayCommand, MenuItem, Terms};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::quote::Cashier;
use crate::runtime::app::App;
use crate::runtime::commands::RequestOrigin;
use crate::runtime::sagas::baskets::{Execute, Selection};
use crate::sales::business_day::BusinessDay;

#[derive(Serialize, ToSchema)]
pub(super) struct Menu {
    items: Vec<MenuEntry>,
}

#[derive(Serialize, ToSchema)]
struct MenuEntry {
    #[schema(example = "popcorn")]
    code: String,
    #[schema(example = "Popcorn")]
    label: String,
    price: Money,
    sold_out: bool,
}

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"sold_out": false})))]
pub(super) struct ItemMark {
    sold_out: bool,
}

impl Menu {
    fn of(terms: Terms, sold_out: &BTreeSet<String>) -> Self {
        let entry = |MenuItem { code, label, price, .. }| MenuEntry {
            sold_out: sold_out.contains(&code),
            code,
            label,
            price,
        };
        Self { items: terms.items.into_iter().map(entry).collect() }
    }
}

/// Read the menu
///
/// The food and drink of the price card, and what is sold out today.
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/menu", tag = "baskets", operation_id = "get_menu",
    params(("id" = CinemaId, Path)),
    responses((status = 200, description = "The menu", body = Menu))
)]
pub(super) async fn read(
    State(app): State<App>,
    Path(cinema): Path<CinemaId>,
) -> Result<Json<Menu>, Problem> {
    let day = BusinessDay::today(&app, cinema).await?;
    Ok(Json(Menu::of(day.terms(&app).await?, &day.read(&app, Selection::None).await?.sold_out)))
}

/// Mark an item as sold out
///
/// No basket can have it until the mark is removed or the business day ends. Reservations can still order it.
#[utoipa::path(
    put, path = "/v1/cinemas/{id}/menu/{code}", tag = "baskets", operation_id = "mark_item",
    params(("id" = CinemaId, Path), ("code" = String, Path, max_length = 32, example = "popcorn")),
    request_body = ItemMark,
    responses((status = 200, description = "The menu", body = Menu))
)]
pub(super) async fn mark(
    State(app): State<App>,
    authorized: Authorized,
    origin: RequestOrigin,
    Path((cinema, code)): Path<(CinemaId, String)>,
    Json(ItemMark { sold_out }): Json<ItemMark>,
) -> Result<Json<Menu>, Problem> {
    let (cashier, day) = (Cashier::of(authorized, origin)?, BusinessDay::today(&app, cinema).await?);
    let terms = day.terms(&app).await?;
    terms.item(&code).ok_or_else(|| Problem::not_found("item"))?;
    day.open(&app, Selection::None).await?;
    let step = BasketStep::new(day.id(), DayCommand::MarkItem { code, sold_out }, Some(cashier.id));
    Execute { step, basket: None, from: cashier.address_text() }.send(&app).await?;
    Ok(Json(Menu::of(terms, &day.read(&app, Selection::None).await?.sold_out)))
}
