//! Sells tickets for the demo's shows: online, and at the counter by card and for cash.

use std::hash::{DefaultHasher, Hash, Hasher};

use jiff::civil::Weekday;
use rand::rngs::StdRng;
use rand::seq::IndexedRandom;
use rand::{Rng, SeedableRng};
use serde_json::{Value, json};

use super::cinemas::{Hall, Venue};
use super::id_of;
use super::shows::Show;
use crate::api::Api;

/// Below the limit of an order.
const MOST_SEATS: usize = 90;
const CATEGORIES: [&str; 6] = ["adult", "adult", "adult", "adult", "child", "senior"];

/// Sells a show's tickets in two orders. Every order delays the start, so the one at the counter has many groups.
pub async fn sell(staff: &Api, visitors: &[Api], venue: &Venue, id: &str, show: &Show) -> anyhow::Result<()> {
    let mut hasher = DefaultHasher::new();
    (venue.seed, show.hall, show.starts_at).hash(&mut hasher);
    let mut random = StdRng::seed_from_u64(hasher.finish());
    let is_weekend = matches!(show.date.weekday(), Weekday::Friday | Weekday::Saturday | Weekday::Sunday);
    let percent = if is_weekend { random.random_range(25..60) } else { random.random_range(8..30) };
    let groups = audience(&venue.halls[show.hall], percent, &mut random);
    let (online, counter) = groups.split_at(groups.len().min(2));

    let card = json!({"method": "card", "token": "tok_ok"});
    if let Some(visitor) = visitors.choose(&mut random) {
        buy(visitor, id, json!({"seats": online.concat()}), &card).await?;
    }
    if !counter.is_empty() {
        let payment = if show.date.day() % 2 == 0 { card } else { json!({"method": "cash"}) };
        let items = [json!({"code": "popcorn", "quantity": counter.len().min(5)})];
        buy(staff, id, json!({"seats": counter.concat(), "items": items, "guest": true}), &payment).await?;
    }
    Ok(())
}

async fn buy(api: &Api, show: &str, order: Value, payment: &Value) -> anyhow::Result<()> {
    let reservation = match api.post(&format!("/v1/shows/{show}/reservations"), &order).await {
        // The platform is open already, so a user may have been faster.
        Err(failure) if failure.code() == "seats-unavailable" => return Ok(()),
        reserved => id_of(&reserved?)?,
    };
    api.post(&format!("/v1/reservations/{reservation}/payments"), payment).await?;
    Ok(())
}

/// Groups of two to four neighbours, as the API's `seats`, that fill about `percent` of the hall. Most sit near its middle.
fn audience(hall: &Hall, percent: usize, random: &mut StdRng) -> Vec<Vec<Value>> {
    let mut groups = Vec::new();
    for (number, row) in hall.rows.iter().enumerate() {
        let from_best_row = (100 * number / hall.rows.len()).abs_diff(60);
        let mut first = 0;
        while let Some(names) = row.get(first..first + random.random_range(2..=4)) {
            let from_middle = (100 * (2 * first + names.len()) / (2 * row.len())).abs_diff(50);
            groups.push((from_best_row + from_middle + random.random_range(0..50), names));
            first += names.len();
        }
    }
    groups.sort_unstable();
    let wanted = (hall.rows.iter().map(Vec::len).sum::<usize>() * percent / 100).clamp(1, MOST_SEATS);
    let (mut taken, mut seated) = (0, Vec::new());
    for (_, names) in groups {
        if taken >= wanted {
            break;
        }
        taken += names.len();
        let seat = |name: &String| match (hall.free_seating, CATEGORIES.choose(random)) {
            (true, category) => json!({"category": category}),
            (false, category) => json!({"category": category, "seat": name}),
        };
        seated.push(names.iter().map(seat).collect());
    }
    seated
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn an_audience_fills_its_share_of_the_hall_and_takes_no_seat_twice() {
        let rows = ('A'..='J').map(|row| (1..=16).map(|number| format!("{row}{number}")).collect()).collect();
        let hall = Hall { id: String::new(), rows, free_seating: false };
        for (percent, wanted) in [(0, 1), (10, 16), (50, 80), (100, MOST_SEATS)] {
            let seats = audience(&hall, percent, &mut StdRng::seed_from_u64(1)).concat();
            let names: BTreeSet<_> = seats.iter().map(|seat| seat["seat"].as_str().unwrap()).collect();
            assert_eq!(names.len(), seats.len());
            assert!((wanted..wanted + 4).contains(&seats.len()), "{percent}: {}", seats.len());
        }
    }
}
