//! Stories of a nearly full hall, in which many customers wait.

use super::*;
use crate::waiting::{Application, WaitingCommand, Wish};

pub fn stories_of_waiting(steps: usize) -> impl Strategy<Value = (Facts, Vec<Step>)> {
    let join = (0..8_u8, 1..4_u8, prop::bool::weighted(0.2)).prop_map(|(buyer, seats, wheelchair)| {
        let (customer, wish) = (person(buyer), Wish { seats, wheelchair });
        WaitingCommand::Join(Application { customer, wish, origin: None, reference: "W".into(), chance: 7 })
    });
    let step = prop_oneof![
        30 => step(),
        16 => join.prop_map(Step::Wait),
        2 => (0..8_u8, 0..8_u8).prop_map(|(one, other)| Step::Link(one, other)),
        2 => (0..8_u8).prop_map(|buyer| Step::Wait(WaitingCommand::Leave(person(buyer)))),
        1 => prop::bool::weighted(0.3).prop_map(|paused| Step::Wait(WaitingCommand::Pause(paused))),
        4 => (0..21_u8).prop_map(|seat| Step::Unblock { seats: vec![seat] }),
        4 => Just(Step::Cancel { which: LATEST, seats: None, staff: false }),
        1 => (10..900_i16).prop_map(|minutes| Step::Approach { minutes }),
        1 => (1..30_u8).prop_map(|hours| Step::Move { hours, on_sale: 0 }),
    ];
    let full = Step::Block { seats: (2..19).collect(), key: None };
    let steps =
        prop::collection::vec(step, 1..steps).prop_map(move |rest| [vec![full.clone()], rest].concat());
    (any_facts(), steps)
}
