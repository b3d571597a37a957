//! Folds the events about prices and terms.

use std::sync::Arc;

use super::events::PriceLine;
use super::terms::Terms;
use crate::Show;

impl Show {
    pub(crate) fn prices_changed(&mut self, prices: &[PriceLine], from_card: bool) {
        self.facts_mut().prices_from_card = from_card;
        self.facts_mut().prices = prices.to_vec();
    }

    pub(crate) fn terms_changed(&mut self, terms: Option<&Terms>) {
        self.terms = terms.cloned().map(Arc::new);
    }
}
