//! The query that the lists of reservations and of payments share.

use common::authz::Authorized;
use common::http::Paging;
use common::{CinemaId, Problem, RegionName, text};
use jiff::Timestamp;
use jiff::civil::Date;
use tokio_postgres::Row;
use tokio_postgres::types::ToSql;

use super::list::{ListPosition, owned};
use crate::catalogue::rights::Reach;
use crate::runtime::app::App;

const MAX_REFERENCE_CHARS: usize = 16;

#[derive(Clone, Debug, serde::Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct SalesFilter {
    /// Return only the items of this region.
    region: Option<RegionName>,
    /// The reference of the reservation. Case, hyphens and spaces are ignored.
    #[param(max_length = 16)]
    reference: Option<String>,
    /// Return only the items of this cinema.
    cinema_id: Option<CinemaId>,
    /// Return only the items of shows with this `business_date`.
    #[param(value_type = Option<String>, format = Date)]
    show_date: Option<Date>,
    /// Return items that were created at this time or later.
    #[param(value_type = Option<String>, format = DateTime)]
    created_since: Option<Timestamp>,
    /// Return items that were created before this time.
    #[param(value_type = Option<String>, format = DateTime)]
    created_before: Option<Timestamp>,
    /// Return items that were created or changed at this time or later.
    #[param(value_type = Option<String>, format = DateTime)]
    updated_since: Option<Timestamp>,
    #[param(minimum = 1, maximum = 200)]
    limit: Option<u32>,
    /// The `next_cursor` of the page before.
    cursor: Option<String>,
}

/// Continues a `WHERE` clause. The cursor compares ids as (own, show_id).
const CONDITIONS: &str = "
   AND ($4::uuid IS NULL OR s.cinema_id = $4) AND ($5::text IS NULL OR s.view->>'business_date' = $5)
   AND ($6::timestamptz IS NULL OR item.created_at >= $6) AND ($7::timestamptz IS NULL OR item.created_at < $7)
   AND ($8::timestamptz IS NULL OR item.updated_at >= $8)
   AND ($11::timestamptz IS NULL OR (item.created_at, item.own, item.show_id) < ($11, $12::bytea, $13::uuid))
 ORDER BY item.created_at DESC, item.own DESC, item.show_id DESC LIMIT $14";

/// A reference as it is stored. People write it in groups.
pub fn typed_reference(typed: &str) -> String {
    text::fold(typed).replace([' ', '-', '#'], "").to_ascii_uppercase()
}

impl SalesFilter {
    /// The size of the page, and the decoded cursor.
    pub fn page(&self, app: &App) -> Result<(i64, Option<String>), Problem> {
        if let Some(region) = self.region.as_ref().filter(|region| *region != app.region()) {
            return Err(app.not_here(region.tag(), "region"));
        }
        let paging = Paging { limit: self.limit, cursor: self.cursor.clone() };
        Ok((paging.limit()?, paging.after()?))
    }

    /// Whether the query selects items by their content.
    pub fn is_search(&self) -> bool {
        self.reference.is_some()
            || self.cinema_id.is_some()
            || self.show_date.is_some()
            || self.created_since.or(self.created_before).or(self.updated_since).is_some()
    }

    /// Returns up to `limit` + 1 rows. `select` joins a table as `item` with `shows` as `s`, and ends in a `WHERE` clause
    /// with five parameters: the caller ($1), the caller's guests or null ($10), the regions ($2) and further cinemas ($9)
    /// whose items the caller may all read, and the reference ($3). $2 is null if `reach` is empty.
    pub async fn rows(
        &self,
        app: &App,
        authorized: &Authorized,
        reach: &Reach,
        select: &str,
        (limit, after): (i64, Option<ListPosition>),
        is_visible: impl Fn(&Row) -> bool,
    ) -> Result<Vec<Row>, Problem> {
        let caller = authorized.actor()?.user().0;
        let guests: Vec<uuid::Uuid> = authorized.guests().iter().map(|guest| guest.0).collect();
        let guests = (!guests.is_empty()).then_some(guests);
        let (homes, cinemas) = reach.columns();
        let homes = (!reach.is_empty()).then_some(homes);
        if self.reference.as_ref().is_some_and(|text| text.chars().count() > MAX_REFERENCE_CHARS) {
            return Err(Problem::invalid(
                "reference",
                format!("must be at most {MAX_REFERENCE_CHARS} characters"),
            ));
        }
        let reference = self.reference.as_deref().map(typed_reference);
        let (cinema, date) = (self.cinema_id.map(|id| id.0), self.show_date.map(|date| date.to_string()));
        // No item changes before its creation, so the index on `updated_at` serves `created_since` too.
        let updated_since = self.updated_since.max(self.created_since);
        let params: [&(dyn ToSql + Sync); 10] = [
            &caller,
            &homes,
            &reference,
            &cinema,
            &date,
            &self.created_since,
            &self.created_before,
            &updated_since,
            &cinemas,
            &guests,
        ];
        app.projection_queue.caught_up().await;
        owned(app, &format!("{select}{CONDITIONS}"), &params, limit, after, is_visible).await
    }
}
