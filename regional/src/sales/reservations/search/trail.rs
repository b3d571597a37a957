//! The audit lines of a search: one for each cinema in which it found orders, or one if it found none.
//!
//! Invariant: neither a line nor its id depends on the text of the search, because no erasure reaches the audit log.

use std::collections::BTreeMap;

use common::http::REQUEST_ID;
use common::{AuditId, CinemaId, Problem, UserId, clock};
use http::HeaderMap;
use jiff::Timestamp;
use serde_json::json;

use super::candidates::Wanted;
use crate::runtime::app::App;
use crate::runtime::audit::{self, Line};
use crate::runtime::commands::digest;
use crate::runtime::outage::db_failed;
use crate::sales::reservations::view::ReservationView;

pub struct Trail {
    by: UserId,
    address: String,
    request_id: Vec<u8>,
    began_at: Timestamp,
}

impl Trail {
    pub fn begin(by: UserId, address: String, headers: &HeaderMap) -> Self {
        let request_id = headers.get(REQUEST_ID).map(|id| id.as_bytes().to_vec()).unwrap_or_default();
        Self { by, address, request_id, began_at: clock::now() }
    }

    /// The caller gets the results only if this succeeds.
    pub async fn record(&self, app: &App, wanted: &Wanted, found: &[ReservationView]) -> Result<(), Problem> {
        let mut references = BTreeMap::<String, Vec<&str>>::new();
        for order in found {
            references.entry(order.show.cinema_id.to_string()).or_default().push(&order.reference);
        }
        if found.is_empty() {
            let target = own_cinema(wanted).map_or_else(|| self.by.to_string(), |cinema| cinema.to_string());
            references.insert(target, Vec::new());
        }
        let lines: Vec<Line> =
            references.into_iter().map(|(target, found)| self.line(app, target, &found)).collect();
        audit::put(&app.db().await?, &lines).await.map_err(db_failed)?;
        app.audit_sender.wake();
        Ok(())
    }

    /// The gateway asks all regions. Those that find the same within one second derive the same id, which `global` stores once.
    fn line(&self, app: &App, target: String, references: &[&str]) -> Line {
        let content = format!("{} {} {target} {references:?}", self.by, self.address);
        let bytes = digest(&[self.request_id.as_slice(), content.as_bytes()]);
        let millis = self.began_at.as_second().unsigned_abs() * 1_000;
        let id = uuid::Builder::from_unix_timestamp_millis(millis, &std::array::from_fn(|at| bytes[at]))
            .into_uuid();
        let line = Line::new(app.region(), Some(self.by), self.address.clone(), "reservation.search", target);
        Line { id: AuditId(id), ..line }.after(json!({ "found": references.len(), "references": references }))
    }
}

/// A cinema of the caller, so that the company sees a search without results too.
fn own_cinema(wanted: &Wanted) -> Option<CinemaId> {
    let named = wanted.cinema.filter(|cinema| wanted.reach.contains(*cinema));
    named.or_else(|| wanted.reach.columns().1.first().copied().map(CinemaId))
}
