//! A publication and its outcome, as the API represents them.

use std::collections::BTreeSet;

use common::{FieldError, HallId, Problem, ShowId};
use http::StatusCode;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::catalogue::cinemas::model::fault;
use crate::catalogue::shows::{self, NewShow, ShowPatch, example_start};

/// The limit of each list of a publication.
pub const MAX_ENTRIES: usize = 500;

#[derive(Clone, Debug, Default, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(examples(json!({"create": [
    {"hall_id": "hal_06ct9sl7o1ujt2ov06ct9sid08", "movie_id": "mov_06ct9sl7o1ujt2ov06ct9sid08", "starts_at": example_start(19),
     "prices": [{"seat_type": "standard", "category": "adult", "amount": 1250},
                {"seat_type": "premium", "category": "adult", "amount": 1550}]}
]})))]
pub struct Publication {
    /// A film without a length needs `runtime_min`.
    #[serde(default)]
    #[schema(max_items = 500)]
    pub create: Vec<NewShow>,
    #[serde(default)]
    #[schema(max_items = 500)]
    pub change: Vec<ShowChange>,
    /// Needs the right to cancel shows.
    #[serde(default)]
    #[schema(max_items = 500)]
    pub cancel: Vec<ShowRemoval>,
}

#[derive(Clone, Debug, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ShowChange {
    pub id: ShowId,
    /// Moves the show with its bookings, which get the seats that `change-hall` proposes. It is a conflict if one does not fit.
    pub hall_id: Option<HallId>,
    pub free_seating: Option<bool>,
    pub set: Option<ShowPatch>,
}

#[derive(Clone, Debug, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ShowRemoval {
    pub id: ShowId,
    /// It is a conflict if the show has another `revision`.
    #[schema(format = Int64, maximum = 4_294_967_295_u32)]
    pub if_revision: Option<u32>,
    #[schema(min_length = 1, max_length = 200, example = "the projector failed")]
    pub reason: String,
}

impl Publication {
    /// 422 if the request as a whole is malformed. What is wrong with one show is a [`Conflict`].
    pub(super) fn validate(&self) -> Result<(), Problem> {
        let mut faults = Vec::new();
        let mut fault = |field: String, message: &str| faults.push(fault(&field, message));
        for (list, entries) in
            [("create", self.create.len()), ("change", self.change.len()), ("cancel", self.cancel.len())]
        {
            if entries > MAX_ENTRIES {
                fault(list.to_owned(), &format!("must have at most {MAX_ENTRIES} items"));
            }
        }
        let mut named = BTreeSet::new();
        let changed = self.change.iter().enumerate().map(|(index, it)| ("change", index, it.id));
        let canceled = self.cancel.iter().enumerate().map(|(index, it)| ("cancel", index, it.id));
        for (list, index, id) in changed.chain(canceled) {
            if !named.insert(id) {
                fault(format!("{list}[{index}].id"), "an earlier entry is about the same show");
            }
        }
        for (index, removal) in self.cancel.iter().enumerate() {
            if shows::reason(&removal.reason).is_err() {
                fault(format!("cancel[{index}].reason"), "must be 1 to 200 characters");
            }
        }
        common::http::reject_invalid_fields(faults)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = PublicationList)]
pub enum List {
    Create,
    Change,
    Cancel,
}

/// A place in a publication.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = PublicationEntry)]
pub struct Entry {
    pub list: List,
    pub index: usize,
}

/// Why an entry cannot be published.
#[derive(Clone, Debug, Serialize, ToSchema)]
#[schema(as = PublicationConflict)]
pub struct Conflict {
    pub list: List,
    pub index: usize,
    /// The error code that a call for this one show would return.
    #[schema(example = "hall-busy")]
    pub code: String,
    pub detail: String,
    /// The invalid fields of the new show or of `set`.
    pub errors: Vec<FieldError>,
    /// The existing show that occupies the hall.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub with_show: Option<ShowId>,
    /// The entry of this publication that occupies the hall.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub with_entry: Option<Entry>,
}

/// A refusal that a repetition would meet again. Processes exchange its JSON.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Objection {
    code: String,
    detail: String,
    errors: Vec<FieldError>,
}

impl Objection {
    /// Returns the problem itself if it says nothing about the entry, such as an outage.
    pub(super) fn of(problem: Problem) -> Result<Self, Problem> {
        let is_temporary =
            [StatusCode::MISDIRECTED_REQUEST, StatusCode::TOO_MANY_REQUESTS].contains(&problem.status);
        if is_temporary || !problem.status.is_client_error() {
            return Err(problem);
        }
        Ok(problem.into())
    }

    pub(super) fn to(self, Entry { list, index }: Entry) -> Conflict {
        let Self { code, detail, errors } = self;
        Conflict { list, index, code, detail, errors, with_show: None, with_entry: None }
    }
}

impl From<Problem> for Objection {
    fn from(problem: Problem) -> Self {
        Self { code: problem.code.to_owned(), detail: problem.detail, errors: problem.errors }
    }
}

/// What stands in the way of a publication, and what it has done, in this request or in an earlier one with the same key.
#[derive(Clone, Debug, Default, Serialize, ToSchema)]
#[schema(as = PublicationOutcome)]
pub struct Outcome {
    pub conflicts: Vec<Conflict>,
    /// For each entry of `create` its show, or `null` while it has none.
    pub created: Vec<Option<ShowId>>,
    pub changed: Vec<ShowId>,
    pub canceled: Vec<ShowId>,
}

impl Outcome {
    pub(super) fn add_done(&mut self, entry: Entry, show: ShowId) {
        match entry.list {
            List::Create => self.created[entry.index] = Some(show),
            List::Change => self.changed.push(show),
            List::Cancel => self.canceled.push(show),
        }
    }

    /// In an order that does not depend on which attempt did what.
    pub(super) fn sorted(mut self) -> Self {
        self.conflicts.sort_by_key(|conflict| (conflict.list, conflict.index));
        self.changed.sort_unstable();
        self.canceled.sort_unstable();
        self
    }
}
