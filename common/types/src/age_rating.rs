//! Who may see a film in one country.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Who may see a film in one country.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AgeRating {
    /// As the country's board writes it.
    #[schema(min_length = 1, max_length = 200, example = "FSK 12")]
    pub label: String,
    /// The age from which visitors may come alone.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = 12)]
    pub min_age: Option<u8>,
    /// The age from which younger visitors may come with an adult.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = 6)]
    pub accompanied_from: Option<u8>,
}
