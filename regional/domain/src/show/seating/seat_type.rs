//! The types of seats.

use serde::{Deserialize, Serialize};

use crate::journal::snapshot::packed;

/// The type of a seat. It determines the price.
#[derive(
    Clone,
    Copy,
    Debug,
    Default,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    utoipa::ToSchema,
)]
#[serde(rename_all = "lowercase")]
pub enum SeatType {
    #[default]
    Standard,
    Premium,
    Vip,
    /// Room for a wheelchair.
    Accessible,
    /// Beside an accessible seat, for a companion.
    Companion,
}

impl SeatType {
    pub const ALL: [Self; 5] = [Self::Standard, Self::Premium, Self::Vip, Self::Accessible, Self::Companion];

    /// Whether somebody who did not ask for this type may get it.
    pub(crate) fn is_general(self) -> bool {
        !matches!(self, Self::Accessible | Self::Companion)
    }

    /// Higher for better seats.
    pub fn rank(self) -> u8 {
        match self {
            Self::Standard | Self::Accessible | Self::Companion => 0,
            Self::Premium => 1,
            Self::Vip => 2,
        }
    }

    pub fn as_str(self) -> &'static str {
        match self {
            Self::Standard => "standard",
            Self::Premium => "premium",
            Self::Vip => "vip",
            Self::Accessible => "accessible",
            Self::Companion => "companion",
        }
    }
}

impl std::fmt::Display for SeatType {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.as_str())
    }
}

packed!(enum SeatType);
