//! A basket that stops after any step is no breach. One that lacks a step, or differs from its intent, is one.

use std::ops::ControlFlow;

use common::{BasketId, BookId, DayId, GiftCodeId, JournalKind, ReservationId, UserId};
use domain::baskets::{self, BasketCommand, DraftPart, Intent, Offer, PartGoods, SeatWish};
use domain::gift_book::{BookCommand, CodeDigest, Issue, PaidWith, Worth};
use domain::testing::{Stage, facts, terms};
use domain::vouchers::{Discount, DiscountType};
use domain::work::{self, Action, BasketStep, Env, Reply, Runner};
use domain::{CommandRequest, Created, DayCommand, JournalState, OrderedItem, Terms};

use super::*;
use crate::archive::{Plan, archive};

/// The show, the day and the book.
type Journals = [Stage<JournalState>; 3];

const HALF: Discount = Discount { kind: DiscountType::Percent, value: 50 };

fn code(book: BookId, number: u8) -> GiftCodeId {
    GiftCodeId::new(book, domain::testing::start(), number.into())
}

/// The book has a card of 3.01 and a voucher.
fn open(facts: &Created) -> Journals {
    let Created { cinema, currency, .. } = *facts;
    let mut book = Stage::book(facts);
    let voucher = Worth::Voucher { discount: HALF, uses: 1, valid_from: None, valid_until: None };
    for (number, worth) in (0..).zip([Worth::GiftCard { amount: 301, paid_with: PaidWith::Free }, voucher]) {
        let (id, digest, key) =
            (code(cinema.book(), number), CodeDigest([number; 16]), Key { id: [number; 16], body: [0; 16] });
        book.execute(BookCommand::Issue(Issue { id, digest, key, currency, worth }));
    }
    [Stage::of(facts.clone()).untyped(), Stage::day(facts).untyped(), book.untyped()]
}

/// A ticket, a drink and a new card, paid in all ways.
fn intent([show, day, book]: &Journals) -> Intent {
    let (book, now) = (BookId::unchecked(book.id()), show.now);
    let part = |stage: &Stage<JournalState>, goods, discounts: &[Discount]| {
        let reservation = ReservationId::new(stage.id(), now, 1);
        let appraisal = match &stage.state {
            JournalState::Show(show) => show.appraise(reservation, &goods, discounts, None, now),
            day => day.as_day().unwrap().appraise(reservation, &goods, discounts, None, now),
        };
        let appraisal = appraisal.unwrap().0;
        DraftPart {
            reservation,
            goods,
            vouchers: discounts.iter().map(|off| (code(book, 1), *off)).collect(),
            appraisal,
        }
    };
    let seats = PartGoods::Seats { reference: "A".into(), seats: vec![SeatWish::default()] };
    let items = PartGoods::Items {
        reference: "B".into(),
        items: vec![OrderedItem { code: "cola".into(), quantity: 1 }],
    };
    let draft = baskets::Draft {
        id: BasketId::new(DayId::unchecked(day.id()), now, 1),
        request: Key { id: [9; 16], body: [9; 16] },
        cashier: UserId::new(),
        currency: show.state.sales().unwrap().heading.currency,
        coin: Some(5),
        parts: vec![part(show, seats, &[HALF]), part(day, items, &[])],
        cards: vec![(code(book, 2), CodeDigest([2; 16]), 1_002)],
    };
    // Only debits of some age must be in their show.
    let earlier = clock::now() - SignedDuration::from_hours(1);
    baskets::plan(draft, &Offer { cards: vec![(code(book, 0), 301)], terminal: 102, cash: 5_000 }, 1, earlier)
}

fn make(journals: &mut Journals, step: &BasketStep) {
    let stage = journals.iter_mut().find(|stage| stage.id() == step.journal).unwrap();
    stage.submit(CommandRequest { command: step.command(), by: step.by, key: None, trace: None, from: None });
}

/// All steps of a basket in a new cinema. One that is not sold is abandoned instead of its commit.
fn all_steps(is_sold: bool) -> (Created, Vec<BasketStep>) {
    let facts = Created { terms: Terms { cash_rounding: Some(5), ..terms() }.stored(), ..facts() };
    let mut journals = open(&facts);
    let intent = intent(&journals);
    let (basket, begin) = (intent.id, DayCommand::Begin { intent, terms: facts.terms.clone() });
    let mut steps = vec![BasketStep::new(basket.journal(), BasketCommand::Day(begin), None)];
    make(&mut journals, &steps[0]);
    let state =
        |journals: &Journals| journals[1].state.as_day().unwrap().baskets.get(basket).unwrap().clone();
    let env = Env {
        journal: None,
        now: journals[1].now,
        version: common::version::NEWEST,
        chance: [1, 2],
        batch: 1,
    };
    let (mut runner, mut reply) = (Runner::basket(state(&journals)), Reply::Done);
    while let ControlFlow::Continue(work::Step::Basket(_, mut step)) = runner.next(Ok(reply), &env) {
        if !is_sold && matches!(step.action, Action::Basket(BasketCommand::Day(DayCommand::Commit(_)))) {
            step.action = Action::Basket(DayCommand::Abort { basket, failure: None }.into());
        }
        make(&mut journals, &step);
        steps.push(step);
        reply = Reply::Basket { failure: None, basket: Some(Box::new(state(&journals))) };
    }
    (facts, steps)
}

/// Stores the journals after the changed steps, and returns their ids.
async fn write_basket(
    pool: &Pool,
    is_sold: bool,
    change: impl FnOnce(&mut Vec<BasketStep>),
) -> Vec<JournalId> {
    let (facts, mut steps) = all_steps(is_sold);
    change(&mut steps);
    let (mut journals, mut ids) = (open(&facts), Vec::new());
    steps.iter().for_each(|step| make(&mut journals, step));
    for stage in journals {
        let draft = |groups| Draft { ballot: (1, 1, 1), at: stage.now, format: FORMAT, groups };
        ids.push(write(pool, &stage.journal.into_iter().map(draft).collect::<Vec<_>>()).await);
    }
    ids
}

fn intent_of(steps: &mut [BasketStep]) -> &mut Intent {
    let Action::Basket(BasketCommand::Day(DayCommand::Begin { intent, .. })) = &mut steps[0].action else {
        panic!("no intent")
    };
    intent
}

/// The position of the commit or the abort.
const DECISION: usize = 5;

type Damage = fn(&mut [BasketStep]);

/// Damage to a sold basket, and what is reported.
const DAMAGES: [(Damage, &str); 6] = [
    (|steps| intent_of(steps).parts[0].shares[1].amount += 1, "has other goods or payments"),
    (|steps| intent_of(steps).cards[0].tender.terminal += 1, "has another value or payment"),
    (|steps| intent_of(steps).coin = Some(1_000), "is booked in cash"),
    (|steps| drop(intent_of(steps).parts.pop()), "which its day has not decided"),
    (|steps| steps[DECISION + 1].by = Some(UserId::new()), "has other goods or payments"),
    (
        |steps| {
            steps[DECISION].action = Action::Basket(BasketCommand::Day(DayCommand::Abort {
                basket: intent_of(steps).id,
                failure: None,
            }))
        },
        "is issued",
    ),
];

#[tokio::test(flavor = "multi_thread")]
async fn a_basket_that_is_half_sold_or_half_undone_is_found() {
    let region = TestRegion::start(None).await;
    let (pool, mut cases) = (&region.app.pool, Vec::new());
    for (is_sold, first) in [(true, 1), (false, DECISION)] {
        for missing in first..all_steps(is_sold).1.len() - 1 {
            cases.push((write_basket(pool, is_sold, |steps| drop(steps.remove(missing))).await, ""));
        }
    }
    for (damage, detail) in DAMAGES {
        cases.push((write_basket(pool, true, |steps| damage(steps)).await, detail));
    }
    project(&region, &cases.iter().flat_map(|(ids, _)| ids.clone()).collect::<Vec<_>>()).await;
    let breaches = verify(&[store("eu", pool)], |_| ()).await.unwrap().breaches;
    for (case, (ids, detail)) in cases.iter().enumerate() {
        let own: Vec<_> = breaches
            .iter()
            .filter(|breach| (breach.journal, breach.rule) == (ids[1], Rule::Basket))
            .collect();
        assert!(own.iter().any(|breach| breach.detail.contains(detail)), "case {case}: {own:#?}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn an_interrupted_basket_is_no_breach_and_keeps_its_day_from_the_archive() {
    let region = TestRegion::start(None).await;
    let (pool, stores) = (&region.app.pool, [store("eu", &region.app.pool)]);
    let (mut all, mut unfinished) = (Vec::new(), BTreeSet::new());
    for (is_sold, first) in [(true, 1), (false, DECISION + 1)] {
        let count = all_steps(is_sold).1.len();
        for made in first..=count {
            let ids = write_basket(pool, is_sold, |steps| steps.truncate(made)).await;
            unfinished.extend((made < count).then_some(ids[1]));
            all.extend(ids);
        }
    }
    project(&region, &all).await;
    assert_eq!(verify(&stores, |_| ()).await.unwrap().breaches, []);

    let folder = tempfile::tempdir().unwrap();
    for (hours, finished_days_left) in [(26, 2), (72, 0)] {
        let before = domain::testing::start() + SignedDuration::from_hours(hours);
        let plan = Plan { before, folder: folder.path().to_owned(), dry_run: false, forget_lists: false };
        let left = archive(&stores[0], &plan, &mut |_| Ok(())).await.unwrap().left;
        let days: BTreeSet<_> = left
            .iter()
            .map(|left| left.journal)
            .filter(|id| matches!(id.kind(), JournalKind::Day(_)))
            .collect();
        assert!(
            days.is_superset(&unfinished) && days.len() == unfinished.len() + finished_days_left,
            "{left:#?}"
        );
        assert_eq!(verify(&stores, |_| ()).await.unwrap().breaches, []);
    }
}
