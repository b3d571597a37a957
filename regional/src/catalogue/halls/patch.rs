//! A change of a hall's name and settings, and its validation.

use common::{FieldError, Problem};
use serde::Deserialize;
use utoipa::ToSchema;

use crate::catalogue::cinemas::HallSettings;
use crate::catalogue::cinemas::model::{check_text, fault, present};

const MAX_ATTRIBUTES: usize = 12;

/// The fields to change. Absent fields stay unchanged.
#[derive(Clone, Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
#[schema(examples(json!({"name": "Studio", "cleaning_min": 15, "attributes": ["step_free", "hearing_loop"]})))]
pub struct HallPatch {
    #[serde(deserialize_with = "present")]
    #[schema(nullable = false, min_length = 1, max_length = 200)]
    pub name: Option<String>,
    #[serde(deserialize_with = "present")]
    #[schema(nullable = false, minimum = 0, maximum = 240)]
    pub cleaning_min: Option<u16>,
    /// Replaces all attributes. Each has at most 40 characters.
    #[serde(deserialize_with = "present")]
    #[schema(nullable = false, max_items = 12)]
    pub attributes: Option<Vec<String>>,
    #[serde(deserialize_with = "present")]
    #[schema(nullable = false)]
    pub free_seating: Option<bool>,
    #[serde(deserialize_with = "present")]
    #[schema(nullable = false)]
    pub retired: Option<bool>,
    /// The `revision` of the caller's copy. If the hall has another one, the change is rejected.
    #[serde(deserialize_with = "present")]
    #[schema(nullable = false, minimum = 0, format = Int64, maximum = 4_294_967_295_u32)]
    pub revision: Option<u32>,
}

impl HallPatch {
    /// Brings the fields into their stored form, and reports the invalid ones.
    pub(super) fn check(&mut self, faults: &mut Vec<FieldError>) {
        if let Some(name) = &mut self.name {
            check_text(faults, "name", name, 200);
        }
        if self.cleaning_min.is_some_and(|minutes| minutes > domain::MAX_CLEANING_MIN) {
            faults.push(fault("cleaning_min", format!("must be between 0 and {}", domain::MAX_CLEANING_MIN)));
        }
        let Some(attributes) = &mut self.attributes else { return };
        if attributes.len() > MAX_ATTRIBUTES {
            faults.push(fault("attributes", format!("must have at most {MAX_ATTRIBUTES} items")));
        }
        for (at, attribute) in attributes.iter_mut().enumerate() {
            check_text(faults, &format!("attributes[{at}]"), attribute, 40);
        }
        let mut seen = std::collections::HashSet::new();
        attributes.retain(|attribute| seen.insert(attribute.to_lowercase()));
    }

    /// 412 if somebody has changed the hall since the caller read it.
    pub(super) fn require_revision(&self, present: &HallSettings) -> Result<(), Problem> {
        if self.revision.is_none_or(|revision| revision == present.revision) {
            return Ok(());
        }
        let detail = "the hall has changed since it was read; read it again";
        Err(Problem::new(http::StatusCode::PRECONDITION_FAILED, "precondition-failed", detail))
    }

    /// The changed settings, at the same revision.
    pub(super) fn apply_to(&self, present: &HallSettings) -> HallSettings {
        HallSettings {
            cleaning_min: self.cleaning_min.unwrap_or(present.cleaning_min),
            attributes: self.attributes.as_ref().unwrap_or(&present.attributes).clone(),
            free_seating: self.free_seating.unwrap_or(present.free_seating),
            retired: self.retired.unwrap_or(present.retired),
            revision: present.revision,
        }
    }
}
