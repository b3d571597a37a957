//! The reservations that may match a search. Each source of them has an index and a limit.
//!
//! All of this region's rows count, also its copies of shows that another region owns. The gateway drops duplicates.

use common::search_terms::{self, MAX_LOOKED_UP, Terms};
use common::{CinemaId, Problem, ReservationId, UserId};
use domain::Contact;
use jiff::Timestamp;
use jiff::civil::Date;
use tokio_postgres::Row;
use tokio_postgres::error::SqlState;
use tokio_postgres::types::ToSql;
use uuid::Uuid;

use super::index::WITHOUT_DIGESTS;
use crate::catalogue::rights::Reach;
use crate::runtime::app::App;
use crate::runtime::contacts::{Details, HasContact, Sealed};
use crate::runtime::outage::db_failed;
use crate::sales::reservations::list;
use crate::sales::reservations::view::CustomerView;

pub const MAX_ITEMS: usize = 50;
/// How many reservations of each kind that no index of terms covers are decrypted.
const MAX_SCANNED: usize = 500;

/// The shows that the caller may search and has asked for.
const SCOPE: &str = "(s.home = ANY($1) OR s.cinema_id = ANY($7)) AND ($2::uuid IS NULL OR s.cinema_id = $2)
                     AND ($3::text IS NULL OR s.view->>'business_date' = $3)";

pub struct Wanted {
    pub reach: Reach,
    pub cinema: Option<CinemaId>,
    pub show_date: Option<Date>,
    pub reference: String,
    /// Not empty.
    pub terms: Terms,
    /// Those that may have the terms. `None` while `global` is unavailable.
    pub accounts: Option<Vec<UserId>>,
}

pub struct Candidate {
    pub id: ReservationId,
    pub created_at: Timestamp,
    pub customer: Option<UserId>,
    pub address: Option<String>,
    pub details: Details,
    reference: String,
    sealed: [Option<Contact>; 2],
}

impl Candidate {
    /// The columns that [`Self::of`] reads.
    pub const COLUMNS: &str = "r.show_id, r.own, r.created_at, r.customer, r.reference, r.contact, r.details";

    pub fn of(row: &Row) -> anyhow::Result<Self> {
        let contact = |column: &str| row.get::<_, Option<&str>>(column).and_then(|text| text.parse().ok());
        Ok(Self {
            id: list::id(row)?,
            created_at: row.get("created_at"),
            customer: row.get::<_, Option<Uuid>>("customer").map(UserId),
            address: None,
            details: Details::default(),
            reference: row.get("reference"),
            sealed: ["contact", "details"].map(contact),
        })
    }

    /// Needs the decrypted contact.
    pub fn matches(&self, wanted: &Wanted, account: Option<&CustomerView>) -> bool {
        let Details { name, phone, .. } = &self.details;
        let mut terms = search_terms::of_person(name.as_deref(), self.address.as_deref(), phone.as_deref());
        if let Some(CustomerView { name, email, phone }) = account {
            terms.extend(search_terms::of_person(
                Some(name.as_str()),
                Some(email.as_str()),
                phone.as_deref(),
            ));
        }
        self.reference == wanted.reference || wanted.terms.is_subset(&terms)
    }
}

impl HasContact for Candidate {
    fn sealed(&self) -> Sealed<'_> {
        let [address, details] = self.sealed.each_ref().map(Option::as_ref);
        Sealed { reservation: self.id, customer: self.customer, address, details }
    }

    fn set_contact(&mut self, address: Option<String>, details: Details) {
        (self.address, self.details) = (address, details);
    }
}

struct Source {
    condition: String,
    limit: usize,
    /// Whether the caller is told that the limit was exceeded.
    is_reported: bool,
}

/// The parameters from `$8` on are the digests of each of the `terms`.
fn sources(terms: usize) -> [Source; 5] {
    let unexpired = |condition: &str, limit, is_reported| Source {
        condition: format!("{condition} AND r.status <> 'expired'"),
        limit,
        is_reported,
    };
    let digests: Vec<String> = (8..8 + terms).map(|n| format!("r.search_digests && ${n}::int[]")).collect();
    let under_account_keys =
        "$6 AND r.customer IS NOT NULL AND (r.contact IS NOT NULL OR r.details IS NOT NULL)";
    [
        Source { condition: "r.reference = $4".to_owned(), limit: MAX_ITEMS, is_reported: true },
        unexpired("r.customer = ANY($5)", MAX_ITEMS, true),
        unexpired(&format!("r.search_month IS NOT NULL AND {}", digests.join(" AND ")), MAX_ITEMS, true),
        unexpired(WITHOUT_DIGESTS, MAX_SCANNED, true),
        // These never get digests, so a large cinema exceeds the limit for good, and the route states it.
        unexpired(under_account_keys, MAX_SCANNED, false),
    ]
}

/// The candidates, some of them twice, and whether there may be more.
pub async fn load(app: &App, wanted: &Wanted) -> Result<(Vec<Candidate>, bool), Problem> {
    let digests: Vec<Vec<i32>> =
        wanted.terms.iter().take(MAX_LOOKED_UP).map(|term| app.contacts.digests_of_term(term)).collect();
    let sources = sources(digests.len());
    let select = |(number, Source { condition, limit, .. }): (usize, &Source)| {
        format!(
            "(SELECT {number} AS source, {} FROM reservations r JOIN shows s ON s.id = r.show_id
               WHERE {SCOPE} AND {condition} ORDER BY r.created_at DESC LIMIT {limit} + 1)",
            Candidate::COLUMNS
        )
    };
    // One statement, so that a row that gets its digests meanwhile is in one of the sources.
    let statement = sources.iter().enumerate().map(select).collect::<Vec<_>>().join(" UNION ALL ");

    let (homes, cinemas) = wanted.reach.columns();
    let (cinema, date) = (wanted.cinema.map(|id| id.0), wanted.show_date.map(|date| date.to_string()));
    let accounts: Vec<Uuid> = wanted.accounts.iter().flatten().map(|user| user.0).collect();
    let has_global = wanted.accounts.is_some();
    let mut params: Vec<&(dyn ToSql + Sync)> =
        vec![&homes, &cinema, &date, &wanted.reference, &accounts, &has_global, &cinemas];
    for of_term in &digests {
        params.push(of_term);
    }
    let mut db = app.db().await?;
    let transaction = db.transaction().await.map_err(db_failed)?;
    // The limits bound what is returned, but not what is sorted for a very frequent word.
    let bounds = "SET LOCAL statement_timeout = '1500ms'; SET LOCAL jit = off";
    transaction.batch_execute(bounds).await.map_err(db_failed)?;
    let rows = match transaction.query(&statement, &params).await {
        Err(error) if error.code() == Some(&SqlState::QUERY_CANCELED) => return Ok((Vec::new(), true)),
        rows => rows.map_err(db_failed)?,
    };
    transaction.commit().await.map_err(db_failed)?;

    let count = |number: i32| rows.iter().filter(|row| row.get::<_, i32>("source") == number).count();
    let has_more =
        (0..).zip(&sources).any(|(number, source)| source.is_reported && count(number) > source.limit);
    let candidates = rows.iter().map(Candidate::of).collect::<anyhow::Result<_>>().map_err(db_failed)?;
    Ok((candidates, has_more))
}
