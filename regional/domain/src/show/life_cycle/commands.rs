//! The commands that change a show as a whole.

use jiff::Timestamp;

use crate::{DetailsPatch, PriceLine, ShowFilm, TaxRate, Terms};

#[derive(Clone, Debug, Default)]
pub struct ChangeShow {
    pub starts_at: Option<Timestamp>,
    /// `Some(None)`: on sale immediately.
    pub on_sale_at: Option<Option<Timestamp>>,
    /// The whole price list, for reservations from now on.
    pub prices: Option<Vec<PriceLine>>,
    /// The price list of the cinema's card. Ignored if the show's prices were set by hand.
    pub card_prices: Option<Vec<PriceLine>>,
    /// Whether the prices follow the card from now on. `prices` implies `false`.
    pub prices_from_card: Option<bool>,
    /// For reservations from now on. `Some(None)`: no limit.
    pub max_seats_per_customer: Option<Option<u32>>,
    /// For reservations from now on. `Some(None)`: no terms. A rate that was set for the show stays.
    pub terms: Option<Option<Box<Terms>>>,
    /// The show's own rate of tickets, for reservations from now on. `Some(None)`: that of the terms.
    pub ticket_tax: Option<Option<TaxRate>>,
    pub details: Box<DetailsPatch>,
    /// Another film, or the same one with the length of the catalogue.
    pub film: Option<Box<ShowFilm>>,
    /// A length that corrections of the film leave alone.
    pub own_runtime_min: Option<i32>,
    /// The [`crate::Show::revision`] that the caller has seen.
    pub if_revision: Option<u32>,
}
