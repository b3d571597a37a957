//! The details of a show, its attributes and its film.

use types::MovieId;

use super::*;

pub(super) const FORMAT_1_PROGRAMME: &str = include_str!("format_1_programme.jsonl");

fn patch(details: DetailsPatch) -> ChangeShow {
    let details = details.checked(&mut |field, message| panic!("{field} {message}"));
    ChangeShow { details: Box::new(details), ..ChangeShow::default() }
}

fn change(stage: &mut Stage, change: ChangeShow) -> Result<(), Refusal> {
    let (command, by) = (ShowCommand::ChangeShow(change).into(), Some(UserId::new()));
    refused(stage.submit(CommandRequest { command, by, key: None, trace: None, from: None }))
}

fn other_film() -> ChangeShow {
    let film = ShowFilm { movie: MovieId::new(), title: "Paper Moons".into(), ..facts().film() };
    ChangeShow { film: Some(Box::new(film)), ..ChangeShow::default() }
}

fn texts(texts: &[&str]) -> Vec<String> {
    texts.iter().map(ToString::to_string).collect()
}

/// Whether a customer, a partner and staff can reserve this many minutes after the start.
fn sells(stage: &Stage, minutes: i64) -> [bool; 3] {
    let seat = || Wanted::new(SeatSelection::Seats(vec![("A3".into(), None)]));
    let customer = Wanted { customer: Some(UserId::new()), ..seat() };
    let partner = Wanted { origin: Some(Origin(1)), ..seat() };
    [customer, partner, Wanted { staff: Some(UserId::new()), ..seat() }].map(|wanted| {
        let mut copy = Stage::of(Created { rows: facts().rows, ..stage.state.plan.facts.clone() });
        copy.now = copy.state.starts_at + SignedDuration::from_mins(minutes);
        copy.reserve_with(wanted).is_ok()
    })
}

#[test]
fn each_channel_sells_until_its_end_and_none_beyond_the_film() {
    let mut stage = Stage::new();
    assert_eq!(
        [-1, 0, 102, 103].map(|at| sells(&stage, at)),
        [[true; 3], [false, false, true], [false, false, true], [false; 3]]
    );
    let sale_ends_min = Some(SaleEnds { online: Some(1_000), counter: Some(30), partner: Some(-60) });
    let details = DetailsPatch {
        sale_ends_min,
        advertising_min: Some(20),
        interval_min: Some(10),
        ..DetailsPatch::default()
    };
    change(&mut stage, patch(details)).unwrap();
    assert_eq!(
        [-61, -60, 132, 133].map(|at| sells(&stage, at)),
        [[true; 3], [true, false, true], [true, false, false], [false; 3]]
    );
    let starts_at = stage.state.starts_at;
    assert_eq!(stage.state.plan.facts.hall_free_at(starts_at), starts_at + SignedDuration::from_mins(153));
}

#[test]
fn a_draft_sells_nothing_and_sales_fix_the_film() {
    let mut stage = Stage::new();
    let becomes =
        |visibility| patch(DetailsPatch { visibility: Some(visibility), ..DetailsPatch::default() });
    change(&mut stage, becomes(Visibility::Draft)).unwrap();
    assert_eq!(sells(&stage, -60), [false; 3]);
    change(&mut stage, becomes(Visibility::Private)).unwrap();
    stage.reserve(UserId::new(), &["A3"]).unwrap();
    assert!(change(&mut stage, other_film()).is_err());
    stage.pass(600);
    change(&mut stage, other_film()).expect("the hold has expired");

    let (order, _) = stage.buy(UserId::new(), &["A4"]);
    stage.cancel(order, None, true).unwrap();
    for refused in [other_film(), becomes(Visibility::Draft)] {
        assert!(matches!(change(&mut stage, refused), Err(Refusal::WrongState(_))));
    }
    change(&mut stage, ChangeShow { own_runtime_min: Some(150), ..ChangeShow::default() }).unwrap();
    assert_eq!(faults(&stage), []);
}

#[test]
fn a_change_needs_the_present_revision_unless_it_is_in_effect() {
    let mut stage = Stage::new();
    let length = |minutes| ChangeShow {
        own_runtime_min: Some(minutes),
        if_revision: Some(0),
        ..ChangeShow::default()
    };
    stage.buy(UserId::new(), &["A3"]);
    stage.execute(ShowCommand::CorrectFacts(CorrectableFacts {
        title: Some("Oz".into()),
        ..CorrectableFacts::default()
    }));
    let outcomes = [90, 90, 91].map(|minutes| change(&mut stage, length(minutes)));
    assert_eq!(outcomes, [Ok(()), Ok(()), Err(Refusal::ShowChanged { revision: 1 })]);
}

#[test]
fn corrections_leave_an_own_length_and_a_new_film_alone() {
    let mut stage = Stage::new();
    let read_from = Some((stage.state.plan.facts.movie, stage.state.plan.facts.hall));
    change(&mut stage, ChangeShow { own_runtime_min: Some(150), ..other_film() }).unwrap();
    for wanted in [
        CorrectableFacts { runtime_min: Some(80), ..CorrectableFacts::default() },
        CorrectableFacts { title: Some("Oz".into()), read_from, ..CorrectableFacts::default() },
    ] {
        assert_eq!(stage.execute(ShowCommand::CorrectFacts(wanted)), Decision::Already);
    }
}

#[test]
fn the_format_is_one_of_the_attributes() {
    use ShowFormat::{Imax, ThreeD, TwoD};
    let mut stage = Stage::new();
    for (format, attributes, expected) in [
        (Some(ThreeD), None, (ThreeD, &["3d"][..])),
        (
            None,
            Some(&["Late night", "IMAX", "3D", "late  NIGHT"][..]),
            (ThreeD, &["imax", "3d", "Late night"][..]),
        ),
        (Some(ThreeD), None, (ThreeD, &["imax", "3d", "Late night"][..])),
        (Some(TwoD), None, (TwoD, &["Late night"][..])),
        (None, Some(&["3d", "imax"][..]), (Imax, &["imax", "3d"][..])),
        (None, Some(&["2D", "Audio description"][..]), (TwoD, &["audio_description"][..])),
    ] {
        let details = DetailsPatch { format, attributes: attributes.map(texts), ..DetailsPatch::default() };
        change(&mut stage, patch(details)).unwrap();
        let facts = &stage.state.plan.facts;
        assert_eq!((facts.format, facts.attributes()), (expected.0, texts(expected.1)));
    }
}

#[test]
fn a_price_rule_needs_one_of_its_formats_and_all_of_its_attributes() {
    let attributes = texts(&["3d", "Late night"]);
    let (business_day, time) = (jiff::civil::date(2027, 1, 1), jiff::civil::Time::midnight());
    let screening = Screening { business_day, time, format: ShowFormat::Imax, attributes: &attributes };
    for (formats, attributes, matches) in [
        (vec![ShowFormat::ThreeD, ShowFormat::FourD], texts(&[]), true),
        (vec![ShowFormat::TwoD], texts(&[]), false),
        (vec![], texts(&["imax", "3d", "late night"]), true),
        (vec![], texts(&["3d", "relaxed"]), false),
    ] {
        let rule = [PriceRule { formats, attributes, ..PriceRule::default() }];
        assert_eq!(select_prices(&rule, screening, &[].into()).is_some(), matches, "{rule:?}");
    }
}

#[test]
fn languages_have_one_spelling() {
    for (typed, tag) in
        [(" DE ", "de"), ("pt-br", "pt-BR"), ("zh-hant-tw", "zh-Hant-TW"), ("es-419", "es-419")]
    {
        assert_eq!(language_tag(typed).as_deref(), Some(tag));
    }
    assert_eq!(["German", "de_DE", "de-", "", "dé", "de-éé"].map(language_tag), [const { None }; 6]);
}

#[test]
fn details_in_format_1_still_fold_and_need_the_upgrade() {
    let show = super::samples::folded(FORMAT_1_PROGRAMME);
    let facts = &show.plan.facts;
    assert_eq!(
        (facts.title.as_str(), facts.hall_name.as_str(), &facts.country),
        ("Paper Moons", "Lounge", &None)
    );
    assert_eq!(
        (facts.details.visibility, facts.attributes(), show.revision),
        (Visibility::Private, texts(&["3d"]), 2)
    );
    let records = FORMAT_1_PROGRAMME.lines().flat_map(|line| decode(1, line.as_bytes()).unwrap());
    for event in records.flat_map(|record| record.events).filter(|event| event.facts().touches_show) {
        assert_eq!(event.facts().version, crate::versions::PROGRAMME, "{event:?}");
    }
}
