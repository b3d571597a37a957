//! Folds the events about a show as a whole.

use std::sync::Arc;

use jiff::Timestamp;

use crate::{CorrectableFacts, Created, DetailsChange, FactsCorrection, Show, ShowFilm};

impl Show {
    pub(crate) fn rescheduled(&mut self, starts_at: Timestamp) {
        self.record_time_change();
        (self.starts_at, self.delay_min) = (starts_at, 0);
    }

    pub(crate) fn facts_corrected(&mut self, correction: &FactsCorrection) {
        if correction.now.time_zone.is_some() {
            self.record_time_change();
        }
        correction.now.apply_to(self.facts_mut());
    }

    pub(crate) fn details_changed(&mut self, change: &DetailsChange) {
        let facts = self.facts_mut();
        (facts.format, facts.details) = (change.format, change.details.clone());
    }

    /// The show's facts, copied first if other states share them.
    pub(crate) fn facts_mut(&mut self) -> &mut Created {
        &mut Arc::make_mut(&mut self.plan).facts
    }
}

impl Created {
    pub fn set_film(&mut self, film: ShowFilm) {
        let ShowFilm { movie, title, runtime_min, has_own_runtime, age_rating } = film;
        (self.movie, self.title, self.age_rating) = (movie, title, age_rating);
        (self.runtime_min, self.has_own_runtime) = (runtime_min, has_own_runtime);
    }
}

impl CorrectableFacts {
    /// Writes the present fields to the facts of a show.
    fn apply_to(&self, facts: &mut Created) {
        fn set<T: Clone>(field: &mut T, value: &Option<T>) {
            if let Some(value) = value {
                field.clone_from(value);
            }
        }
        set(&mut facts.cinema_name, &self.cinema_name);
        set(&mut facts.time_zone, &self.time_zone);
        set(&mut facts.title, &self.title);
        set(&mut facts.runtime_min, &self.runtime_min);
        set(&mut facts.hall_name, &self.hall_name);
        set(&mut facts.country, &self.country);
        set(&mut facts.age_rating, &self.age_rating);
        set(&mut facts.movie, &self.movie);
    }
}
