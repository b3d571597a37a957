//! The API of the imports.

use axum::extract::{Request, State};
use capped::Turns;
use common::authz::Authorized;
use common::http::{Json, Path, Query, read_body};
use common::{CinemaId, Problem};
use tables::{Field, Layout, Options, Report, Row, RowReport};

use crate::catalogue::cinemas::{self, model::Cinema};
use crate::runtime::app::App;
use crate::runtime::commands::CallerContext;

/// Reading a workbook takes a core and much memory, so a process reads few at once.
static READERS: Turns<CinemaId> = Turns::new(2);

/// A file that is being imported.
pub(super) struct Import {
    pub cinema: Cinema,
    /// `None` in a dry run.
    pub caller: Option<CallerContext>,
    /// Whether the caller may block the cards, or cancel the tickets, that the file lists as void.
    pub may_end: bool,
    /// It has the rows that the reader has already skipped or refused.
    pub report: Report,
}

impl Import {
    async fn read(
        app: &App,
        (cinema, caller): (CinemaId, CallerContext),
        (options, request): (Options, Request),
        (fields, layouts, max_rows): (&'static [Field], &'static [Layout], usize),
    ) -> Result<(Self, Vec<Row>), Problem> {
        let cinema = cinemas::find(app, cinema).await?;
        let file = read_body(request, &()).await?;
        let caller = (!options.is_dry_run()).then_some(caller);
        let read = READERS.run(cinema.id, move || {
            let table = tables::read_with(&file, fields, layouts, max_rows, &options)?;
            let mut report = table.report();
            let rows: Vec<Row> =
                table.rows().filter_map(|row| row.map_err(|done| report.add(done)).ok()).collect();
            Ok::<_, Problem>((report, rows))
        });
        let (report, rows) = read.await.map_err(Problem::internal)??;
        Ok((Self { cinema, caller, may_end: false, report }, rows))
    }

    fn finish(mut self, mut rows: Vec<RowReport>) -> Json<Report> {
        rows.sort_by_key(|row| row.line);
        rows.into_iter().for_each(|row| self.report.add(row));
        self.report.rows.sort_by_key(|row| row.line);
        Json(self.report)
    }
}

/// Import a programme
///
/// The body is a CSV file, a workbook or JSON, of at most 8 MiB and 2,000 rows. Columns: `date`, `time` (or both in `date`),
/// `hall`, `film`, and optionally `year`, `format`, `attributes`, `audio_language`, `subtitle_language`, `note`, `runtime_min`,
/// `advertising_min`, `interval_min`, `status`, `cinema`, `visibility`, `end_date` and the other `fields` of the report. A row
/// with an `end_date` has a result for each show of its run, and 2,000 is also the limit of shows.
///
/// Times are the cinema's. The films must exist, and prices follow the price
/// card. A show with the same hall, start and film gets the facts of its row.
#[utoipa::path(
    post, path = "/v1/cinemas/{id}/imports/programme", tag = "shows", operation_id = "import_programme",
    params(("id" = CinemaId, Path), Options),
    request_body(content(
        (String = "text/csv", example = "date,time,hall,film\n2026-01-03,14:00,Hall 1,The Night Train\n"),
        (String = "application/octet-stream", example = "date,time,hall,film\n2026-01-03,14:00,Hall 1,The Night Train\n"))),
    responses(
        (status = 200, description = "The result of each row", body = Report),
        (status = 422, description = "`unknown-encoding`, `unreadable-file`; or a required column is missing"),
    )
)]
pub(super) async fn programme(
    State(app): State<App>,
    caller: CallerContext,
    Path(id): Path<CinemaId>,
    Query(options): Query<Options>,
    request: Request,
) -> Result<Json<Report>, Problem> {
    let table = (super::programme::FIELDS, super::programme::LAYOUTS, super::programme::MAX_ROWS);
    let (mut import, rows) = Import::read(&app, (id, caller.clone()), (options, request), table).await?;
    let rows = super::programme::import(&app, &mut import, &caller, &rows).await?;
    Ok(import.finish(rows))
}

/// Import outstanding gift cards
///
/// The body is a CSV file, a workbook or JSON, of at most 8 MiB and 20,000 rows. Columns: `code`, `balance`, and optionally
/// `pin`, `currency`, `expires` and `status`. The cards keep their codes, and appear in no takings. A later import corrects the
/// balance of a card until it is used here, and ends a card that has become void; one that was used here is then blocked,
/// which needs `gift_code:block`. Exports of Square, Shopify and pretix are recognised.
#[utoipa::path(
    post, path = "/v1/cinemas/{id}/imports/gift-cards", tag = "payments", operation_id = "import_gift_cards",
    params(("id" = CinemaId, Path), Options),
    request_body(content(
        (String = "text/csv", example = "code,pin,balance\nREX-20417,8352,25.00\n"),
        (String = "application/octet-stream", example = "code,pin,balance\nREX-20417,8352,25.00\n"))),
    responses(
        (status = 200, description = "The result of each row", body = Report),
        (status = 409, description = "`upgrade-not-finished`"),
        (status = 422, description = "`unknown-encoding`, `unreadable-file`; or a required column is missing"),
    )
)]
pub(super) async fn gift_cards(
    State(app): State<App>,
    authorized: Authorized,
    caller: CallerContext,
    Path(id): Path<CinemaId>,
    Query(options): Query<Options>,
    request: Request,
) -> Result<Json<Report>, Problem> {
    app.require_version(domain::versions::IMPORTS)?;
    let table = (super::gift_cards::FIELDS, super::gift_cards::LAYOUTS, super::gift_cards::MAX_ROWS);
    let (mut import, rows) = Import::read(&app, (id, caller), (options, request), table).await?;
    import.may_end = authorized.may_here("gift_code", "block");
    let rows = super::gift_cards::import(&app, &mut import, &rows).await?;
    Ok(import.finish(rows))
}

/// Import tickets that another system sold
///
/// The body is a CSV file, a workbook or JSON, of at most 8 MiB and 20,000 rows. Columns: `barcode`, `date`, `time` (or both in
/// `date`), and as far as needed `hall`, `film`, `row`, `seat`, `quantity`, `category`, `booking`, `name`, `email`, `phone`,
/// `first_name`, `last_name`, `cinema` and `status`. Exports of Eventbrite and pretix are recognised.
///
/// The shows must exist. The tickets take their seats, and their barcodes admit. They have no price, cause no mail
/// and appear in no takings. The answer `void-tickets:cancel` cancels imported tickets that the file lists as void, which
/// needs `reservation:cancel`.
#[utoipa::path(
    post, path = "/v1/cinemas/{id}/imports/tickets", tag = "tickets", operation_id = "import_tickets",
    params(("id" = CinemaId, Path), Options),
    request_body(content(
        (String = "text/csv", example = "barcode,date,time,hall,seat\n4006381333931,2026-01-03,14:00,Hall 1,C7\n"),
        (String = "application/octet-stream", example = "barcode,date,time,hall,seat\n4006381333931,2026-01-03,14:00,Hall 1,C7\n"))),
    responses(
        (status = 200, description = "The result of each row", body = Report),
        (status = 409, description = "`upgrade-not-finished`"),
        (status = 422, description = "`unknown-encoding`, `unreadable-file`; or a required column is missing"),
    )
)]
pub(super) async fn tickets(
    State(app): State<App>,
    authorized: Authorized,
    caller: CallerContext,
    Path(id): Path<CinemaId>,
    Query(options): Query<Options>,
    request: Request,
) -> Result<Json<Report>, Problem> {
    app.require_version(domain::versions::IMPORTS)?;
    let table = (super::tickets::FIELDS, super::tickets::LAYOUTS, super::tickets::MAX_ROWS);
    let (mut import, rows) = Import::read(&app, (id, caller), (options, request), table).await?;
    import.may_end = authorized.may_here("reservation", "cancel");
    let rows = super::tickets::import(&app, &mut import, &rows).await?;
    Ok(import.finish(rows))
}
