//! `/v1/companies/{id}/consents`: exports the customers who want a company's news.
//!
//! Invariant: no address leaves before the request's audit line is stored.

use axum::body::Body;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use common::authz::Authorized;
use common::http::{Json, Page, Paging, Path, Query};
use common::{CompanyId, Problem, UserId};
use futures::{StreamExt, stream};
use http::header;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use serde_json::json;
use uuid::Uuid;

use super::store;
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::input::parse_cursor;
use crate::runtime::{audit, db};

/// Rows of a file that are in memory at once. A slow download holds no database connection between two parts.
const PART_ROWS: i64 = 1_000;
const COLUMNS: [&str; 6] = ["email", "name", "language", "confirmed", "given_at", "customer_id"];

/// An address whose owner has consented to news.
#[derive(Serialize, utoipa::ToSchema)]
pub struct Subscriber {
    #[schema(example = "ann@example.org")]
    email: String,
    #[schema(example = "Ann Example")]
    name: String,
    #[schema(example = "en")]
    language: Option<String>,
    /// Whether the customer has opened a link that was mailed to this address. Otherwise anyone may have typed it.
    confirmed: bool,
    given_at: Timestamp,
    /// The account or guest who consented.
    customer_id: UserId,
}

impl Subscriber {
    fn line(&self, separator: &str) -> String {
        let cells: [String; COLUMNS.len()] = [
            tables::text_cell(&self.email),
            tables::text_cell(&self.name),
            self.language.as_deref().map(tables::text_cell).unwrap_or_default(),
            self.confirmed.to_string(),
            format!("{:.0}", self.given_at),
            self.customer_id.to_string(),
        ];
        format!("{}\r\n", cells.join(separator))
    }
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum SubscribersFormat {
    Json,
    Csv,
    CsvSemicolon,
}

#[derive(Debug, Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct SubscribersQuery {
    /// `json`, the default, has pages. `csv` and `csv_semicolon` are one file with all rows, whatever `limit` is.
    #[param(inline)]
    format: Option<SubscribersFormat>,
    /// Only the addresses that are confirmed, or only the others.
    confirmed: Option<bool>,
    #[param(minimum = 1, maximum = 200)]
    limit: Option<u32>,
    /// The `next_cursor` of the previous page.
    cursor: Option<String>,
}

#[derive(Clone, Copy)]
struct Selection {
    company: CompanyId,
    confirmed: Option<bool>,
    after: Uuid,
}

async fn read(app: &App, wanted: Selection, limit: i64) -> Result<Vec<Subscriber>> {
    let params: &db::Params<'_> = &[&wanted.company.0, &wanted.after, &wanted.confirmed, &limit];
    let rows = db::rows(&app.db().await?, include_str!("subscribers.sql"), params).await?;
    let subscriber = |row: &tokio_postgres::Row| Subscriber {
        email: row.get("email"),
        name: row.get("name"),
        language: row.get("language"),
        confirmed: row.get("email_verified"),
        given_at: row.get("given_at"),
        customer_id: UserId(row.get("id")),
    };
    Ok(rows.iter().map(subscriber).collect())
}

/// RFC 4180, with a byte order mark, by which spreadsheets recognize UTF-8. A failure aborts the response.
fn file(app: App, wanted: Selection, separator: &'static str) -> Response {
    let parts = stream::try_unfold((app, wanted), move |(app, wanted)| async move {
        let part = read(&app, wanted, PART_ROWS).await?;
        let lines: String = part.iter().map(|subscriber| subscriber.line(separator)).collect();
        anyhow::Ok(part.last().map(|last| (lines, (app, Selection { after: last.customer_id.0, ..wanted }))))
    });
    let head = stream::iter([anyhow::Ok(format!("\u{feff}{}\r\n", COLUMNS.join(separator)))]);
    let headers = [
        (header::CONTENT_TYPE, "text/csv; charset=utf-8"),
        (header::CONTENT_DISPOSITION, "attachment; filename=\"newsletter.csv\""),
    ];
    (headers, Body::from_stream(head.chain(parts))).into_response()
}

/// Export the customers who have consented to a company's news.
///
/// Each address occurs once. Withdrawn consents, and erased and disabled accounts, are left out. Every request is in the
/// audit log.
#[utoipa::path(get, path = "/v1/companies/{id}/consents", tag = "accounts", operation_id = "export_consents",
    params(("id" = CompanyId, Path, description = "The company"), SubscribersQuery),
    responses((status = 200, description = "The customers, in the order of their ids",
        content((Page<Subscriber> = "application/json"), (String = "text/csv")))))]
pub async fn export(
    State(app): State<App>,
    authorized: Authorized,
    client: Client,
    Path(company): Path<CompanyId>,
    Query(query): Query<SubscribersQuery>,
) -> Result<Response> {
    let paging = Paging { limit: query.limit, cursor: query.cursor };
    let (limit, after) = (paging.limit()?, parse_cursor::<UserId>(&paging)?.map_or(Uuid::nil(), |id| id.0));
    let format = query.format.unwrap_or(SubscribersFormat::Json);
    let mut db = app.db().await?;
    let tx = db.transaction().await?;
    store::find(&tx, company).await?.ok_or_else(|| Problem::not_found("company"))?;
    let entry = client
        .audit_entry(authorized.user(), "consent.export", company)
        .after(json!({ "format": format, "confirmed": query.confirmed }));
    audit::write_for(&tx, company, entry).await?;
    tx.commit().await?;
    drop(db);
    let wanted = Selection { company, confirmed: query.confirmed, after };
    let response = match format {
        SubscribersFormat::Json => {
            let items = read(&app, wanted, limit + 1).await?;
            Json(Page::of(items, limit, |last: &Subscriber| last.customer_id.to_string())).into_response()
        }
        SubscribersFormat::Csv => file(app, wanted, ","),
        SubscribersFormat::CsvSemicolon => file(app, wanted, ";"),
    };
    Ok(([(header::CACHE_CONTROL, "no-store")], response).into_response())
}
