//! A show as a whole: its creation, its rules and details, changes of its times, corrections, and its cancellation.

mod attributes;
mod commands;
mod decide;
mod delay;
mod details;
mod events;
mod fold;
mod rules;

pub(crate) use attributes::is_same_attribute;
pub use attributes::{KNOWN_ATTRIBUTES, MAX_ATTRIBUTES, attribute, checked_attributes, language_tag};
pub use commands::ChangeShow;
pub(crate) use decide::{cancel_rest, cancel_show, change, correct_facts, on_sale, scheduled};
pub use delay::MAX_DELAY_MIN;
pub(crate) use delay::delay;
pub use details::{
    DetailsPatch, MAX_ADVERTISING_MIN, MAX_CLEANING_MIN, MAX_INTERVAL_MIN, SaleEnds, ShowDetails,
    USUAL_CLEANING_MIN, Visibility,
};
pub use events::{CorrectableFacts, Created, DetailsChange, FactsCorrection, FilmChange, ShowFilm};
pub use rules::Rules;
