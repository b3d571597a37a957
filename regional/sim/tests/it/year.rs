//! The short form of `make year`.

use domain::Event;
use domain::gift_book::BookEvent;
use simulation::year::{Day, EXPECTED, Faults, Year};

fn simulate(seed: u64, days: u64, faults: Faults) -> (Year, Vec<Day>) {
    let mut year = Year::new(seed, days, faults);
    let days =
        (0..days).map(|_| year.next_day().unwrap_or_else(|why| panic!("seed {seed}, {why}"))).collect();
    (year, days)
}

#[test]
fn the_books_match_after_two_lost_regions_and_one_unit_of_difference_is_found() {
    let (year, days) = simulate(1, 7, Faults::TwoLostRegions);
    assert_eq!(year.counts.of("fault: region lost"), 2);
    assert!(year.counts.of("registry: region down") >= 2);
    let missing: Vec<_> = EXPECTED.iter().filter(|what| year.counts.of(what) == 0).collect();
    assert!(missing.is_empty(), "never reached: {missing:?}");

    type Amount = fn(&mut Day) -> Option<&mut i64>;
    let amounts: [(&str, Amount); 3] = [
        ("Charged", |day| {
            Some(&mut day.history.books.as_mut()?.charges.iter_mut().find(|charge| charge.captured)?.amount)
        }),
        ("Refunded", |day| Some(&mut day.history.books.as_mut()?.refunds.first_mut()?.amount)),
        ("ChargedBack", |day| day.chargebacks.values_mut().find(|amount| **amount > 0)),
    ];
    for (figure, amount) in amounts {
        let damaged = days.iter().find_map(|day| {
            let mut day = day.clone();
            *amount(&mut day)? -= 1;
            Some(day)
        });
        let error = damaged.unwrap().close_books().unwrap_err();
        assert!(error.contains(&format!("{figure} differs by 1:")), "{error}");
    }

    // The history checker compares gift cards with the shows that they paid for.
    let mut history = days[0].history.clone();
    let entries = history.journals.iter_mut().flat_map(|journal| &mut journal.entries);
    for event in entries.flat_map(|entry| &mut entry.groups).flat_map(|group| &mut group.events) {
        if let Event::Book(event) = event
            && let BookEvent::Taken { amount, .. } = &mut **event
        {
            *amount -= 1;
        }
    }
    assert!(history::check(&history).names().contains("S5"));
}

#[test]
fn the_books_match_under_all_kinds_of_faults() {
    let (year, _) = simulate(2, 12, Faults::All);
    assert!(year.counts.of("event: Exchanged") > 0 && year.counts.of("gift card: charged") > 0);
}

#[test]
fn a_seed_determines_the_books() {
    let books = |seed| simulate(seed, 1, Faults::TwoLostRegions).0.statements;
    let first = books(3);
    assert_eq!(first, books(3));
    assert_ne!(first, books(4));
}
