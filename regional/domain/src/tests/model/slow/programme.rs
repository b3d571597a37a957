//! The model of a show's details and its film: drafts, the end of the sale, and changes of both.

use super::*;

impl Slow {
    pub(super) fn against_the_time(&self, channel: SalesChannel, now: Timestamp, reasons: &mut Reasons) {
        let mut refuse = |why| reasons.refusals.push(Refusal::NotOnSale(why));
        let details = &self.facts.details;
        if self.canceled {
            refuse("the show is canceled");
        }
        if details.visibility == Visibility::Draft {
            refuse("the show is a draft");
        }
        if self.on_sale_at.is_some_and(|at| now < at) {
            refuse("the sale has not begun");
        }
        let length = self.facts.runtime_min + i32::from(details.advertising_min + details.interval_min);
        let end = match channel {
            SalesChannel::Online => details.sale_ends_min.online.map_or(0, i32::from),
            SalesChannel::Partner => details.sale_ends_min.partner.map_or(0, i32::from),
            SalesChannel::Counter => details.sale_ends_min.counter.map_or(length, i32::from),
        };
        if now >= self.begins_at() + SignedDuration::from_mins(end.min(length).into()) {
            refuse(if end == 0 { "the show has begun" } else { "the sale has ended" });
        }
    }

    /// The facts with the details and the film of the change.
    pub(super) fn programme_after(&self, change: &ChangeShow) -> Created {
        let (mut facts, patch) = (self.facts.clone(), &change.details);
        let details = &mut facts.details;
        details.advertising_min = patch.advertising_min.unwrap_or(details.advertising_min);
        details.sale_ends_min = patch.sale_ends_min.unwrap_or(details.sale_ends_min);
        details.visibility = patch.visibility.unwrap_or(details.visibility);
        if let Some(film) = &change.film {
            (facts.movie, facts.title) = (film.movie, film.title.clone());
            (facts.runtime_min, facts.has_own_runtime) = (film.runtime_min, false);
        }
        if let Some(minutes) = change.own_runtime_min {
            (facts.runtime_min, facts.has_own_runtime) = (minutes, true);
        }
        facts
    }

    /// Returns whether the details and the film stay as they are.
    pub(super) fn against_the_programme(&self, change: &ChangeShow, reasons: &mut Reasons) -> bool {
        let after = self.programme_after(change);
        if after == self.facts {
            return true;
        }
        self.against_the_version(reasons);
        let is_sold = |b: &Booking| b.status == ReservationStatus::Reserved || !b.tickets.is_empty();
        if !self.payments.is_empty() || self.bookings.values().any(is_sold) {
            let mut refuse = |why| reasons.refusals.push(Refusal::WrongState(why));
            if after.details.visibility == Visibility::Draft {
                refuse(Obstacle::NoDraftAfterSales);
            }
            if after.movie != self.facts.movie {
                refuse(Obstacle::NoOtherFilmAfterSales);
            }
        }
        false
    }
}
