//! The API of a cinema's till: its settings, and the caller's shift.

use axum::extract::State;
use common::authz::Authorized;
use common::http::{Json, Path};
use common::{Amount, CinemaId, Currency, Money, Problem, ShiftId, UserId};
use serde::{Deserialize, Serialize};
use serde_json::json;
use utoipa::ToSchema;

use super::model::Shift;
use crate::catalogue::cinemas::till::{CashMode, TillRecord};
use crate::runtime::app::App;
use crate::runtime::commands::CallerContext;
use crate::runtime::outage::db_failed;
use crate::runtime::records::{self, Change};
use crate::runtime::sql;
use crate::sales::till::limits::{self, TillLimits};

#[derive(Serialize, ToSchema)]
pub(super) struct Till {
    pub cash: CashMode,
    pub currency: Currency,
    /// The caller's open shift.
    pub shift: Option<Shift>,
    /// The shift that the caller closed last, within a week.
    pub last_shift_id: Option<ShiftId>,
    /// The highest value of a new gift card.
    pub max_gift_card: Money,
    /// An enrolled till asks for the PIN again after this many minutes without input. 0: never.
    pub lock_after_min: u16,
}

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"cash": "on"})))]
pub(super) struct TillSettings {
    cash: CashMode,
    /// The highest value of a new gift card, however it is sold or issued. The default is 1,000 euros or a similar value.
    max_gift_card: Option<Amount>,
    /// The minutes without input after which an enrolled till locks. The default is 5, and 0 means never.
    #[schema(minimum = 0, maximum = 240)]
    lock_after_min: Option<u16>,
}

const TILL: &str = "
SELECT c.currency AS cinema_currency, coalesce(t.cash, 'on') AS cash, s.*,
       (SELECT limits FROM till_limits WHERE cinema_id = $1),
       (SELECT id FROM shifts WHERE cinema_id = $1 AND cashier = $2 AND closed_at > now() - interval '7 days'
         ORDER BY closed_at DESC, id DESC LIMIT 1) AS last_shift
  FROM cinemas c LEFT JOIN tills t ON t.cinema_id = c.id
  LEFT JOIN shifts s ON s.cinema_id = c.id AND s.cashier = $2 AND s.closed_at IS NULL
 WHERE c.id = $1";

/// The till as the local tables have it.
async fn find(app: &App, cinema: CinemaId, cashier: Option<UserId>) -> Result<Option<Till>, Problem> {
    let cashier = cashier.map(|cashier| cashier.0);
    let row = app.query_opt(TILL, &[&cinema.0, &cashier]).await?;
    let Some(row) = row else { return Ok(None) };
    let currency = row.get::<_, &str>("cinema_currency").parse::<Currency>().map_err(db_failed)?;
    let stored = sql::json_or_default(&row, "limits").map_err(db_failed)?;
    let TillLimits { max_gift_card, lock_after_min } =
        TillLimits::in_force(stored, currency, app.view.version());
    Ok(Some(Till {
        cash: sql::named(&row, "cash")?,
        currency,
        max_gift_card,
        lock_after_min,
        shift: row.get::<_, Option<uuid::Uuid>>("id").map(|_| Shift::stored(&row)).transpose()?,
        last_shift_id: row.get::<_, Option<uuid::Uuid>>("last_shift").map(ShiftId),
    }))
}

pub(super) async fn get(app: &App, cinema: CinemaId, cashier: Option<UserId>) -> Result<Till, Problem> {
    records::read(app, cinema, "cinema", || find(app, cinema, cashier)).await
}

/// Read the caller's till
///
/// Whether the cinema accepts cash, and the caller's open shift.
#[utoipa::path(
    get, path = "/v1/cinemas/{id}/till", tag = "shifts", operation_id = "get_till",
    params(("id" = CinemaId, Path)),
    responses((status = 200, description = "The till", body = Till))
)]
pub(super) async fn read(
    State(app): State<App>,
    authorized: Authorized,
    Path(id): Path<CinemaId>,
) -> Result<Json<Till>, Problem> {
    Ok(Json(get(&app, id, authorized.user()).await?))
}

/// Set up a cinema's tills
///
/// Applies to all tills of the cinema. Open shifts stay open. Absent limits stay unchanged.
#[utoipa::path(
    put, path = "/v1/cinemas/{id}/till", tag = "shifts", operation_id = "set_till",
    params(("id" = CinemaId, Path)),
    request_body = TillSettings,
    responses(
        (status = 200, description = "The caller's till", body = Till),
        (status = 409, description = "`upgrade-not-finished`"),
    )
)]
pub(super) async fn change(
    State(app): State<App>,
    caller: CallerContext,
    Path(id): Path<CinemaId>,
    Json(TillSettings { cash, max_gift_card, lock_after_min }): Json<TillSettings>,
) -> Result<Json<Till>, Problem> {
    let user = caller.by;
    let home = records::home_of(&app, id.home_tag(), "cinema")?;
    let line = |action| caller.line(&home, action, id);
    let decide = || async {
        let before = get(&app, id, user).await?;
        let mut change = Change::default();
        if before.cash != cash {
            let line =
                line("till.update").before(json!({ "cash": before.cash })).after(json!({ "cash": cash }));
            change = change.put(TillRecord { cash }).audit(line);
        }
        let old = TillLimits { max_gift_card: before.max_gift_card, lock_after_min: before.lock_after_min };
        let new = old.changed(max_gift_card, lock_after_min)?;
        if new != old {
            app.require_version(limits::VERSION)?;
            change = change.put(new).audit(line("till.limits").before(json!(old)).after(json!(new)));
        }
        Ok((
            change,
            Till { cash, max_gift_card: new.max_gift_card, lock_after_min: new.lock_after_min, ..before },
        ))
    };
    Ok(Json(records::change(&app, id, decide).await?))
}
