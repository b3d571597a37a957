//! The platform versions of events.

use super::*;

#[test]
fn the_journals_of_the_first_release_need_no_upgrade() {
    let samples = [
        include_str!("format_1.jsonl"),
        include_str!("format_1_corrections.jsonl"),
        include_str!("format_1_door.jsonl"),
        include_str!("format_1_grace.jsonl"),
        include_str!("format_1_limits.jsonl"),
        include_str!("format_1_owed.jsonl"),
        include_str!("format_1_provider.jsonl"),
        include_str!("format_1_sealed.jsonl"),
    ];
    for line in samples.into_iter().flat_map(str::lines) {
        for group in decode(1, line.as_bytes()).unwrap() {
            assert!(group.events.iter().all(|event| event.facts().version == 1), "{line}");
        }
    }
}

#[test]
fn a_new_field_of_an_old_event_needs_the_upgrade() {
    for event in [
        Event::Created(Box::new(Created { format: ShowFormat::ThreeD, ..facts() })),
        Event::Created(Box::new(Created { prices_from_card: true, ..facts() })),
        Event::PricesChanged { prices: Vec::new(), was: Vec::new(), from_card: true },
    ] {
        let decision = Decision::Do(vec![event]);
        assert_eq!(decision.clone().within_version(types::version::NEWEST), decision);
        assert_eq!(decision.within_version(1), Decision::Refuse(Refusal::UpgradeNotFinished));
    }
}
