//! Damages stores on purpose: each damage must be reported with its show and rule, and nothing else may be.

mod baskets;
mod money;
mod records;
mod snapshots;

use std::collections::BTreeSet;

use common::clock;
use deadpool_postgres::Pool;
use domain::gift_book::BookEvent;
use domain::{Event, FORMAT, Key};
use jiff::SignedDuration;
use regional::testing::{Database, TestRegion, wait_until};
use tokio_util::sync::CancellationToken;

use super::*;
use engine::testing::journals::{Draft, settled_journal, write};

fn store(region: &str, pool: &Pool) -> Store {
    Store { region: region.into(), pool: pool.clone() }
}

/// The broken rules, by show.
fn reported(report: &Report) -> BTreeSet<(JournalId, Rule)> {
    report.breaches.iter().map(|breach| (breach.journal, breach.rule)).collect()
}

/// Folds the journals into the read models.
async fn project(region: &TestRegion, shows: &[JournalId]) {
    let stop = CancellationToken::new();
    region.project(&stop);
    for show in shows {
        region.app.projection_queue.add(*show);
    }
    wait_until("the projector", async || {
        let select = "SELECT count(*) FROM show_head JOIN projected USING (show_id, seq)";
        let row = region.app.pool.get().await.unwrap().query_one(select, &[]).await.unwrap();
        row.get::<_, i64>(0) == i64::try_from(shows.len()).unwrap()
    })
    .await;
    stop.cancel();
}

/// Damage to rows that were written correctly. `$1` is the show.
const DAMAGED_ROWS: &[(&str, Rule, &str)] = &[
    (
        "a hash",
        Rule::Chain,
        "UPDATE show_journal SET hash = set_byte(hash, 0, get_byte(hash, 0) # 1) WHERE show_id = $1 AND seq = 3",
    ),
    ("a ballot", Rule::Chain, "UPDATE show_journal SET attempt = 2 WHERE show_id = $1 AND seq = 3"),
    (
        "bytes",
        Rule::Undecodable,
        "UPDATE show_journal SET events = set_byte(events, 0, 0) WHERE show_id = $1 AND seq = 3",
    ),
    (
        "another show's entry",
        Rule::Chain,
        "UPDATE show_journal j SET events = o.events FROM show_journal o
        WHERE j.show_id = $1 AND j.seq = 4 AND o.show_id <> $1 AND o.seq = 5",
    ),
    ("an entry gone", Rule::Gap, "DELETE FROM show_journal WHERE show_id = $1 AND seq = 4"),
    ("the first entry gone", Rule::Gap, "DELETE FROM show_journal WHERE show_id = $1 AND seq = 1"),
    (
        "the tail gone",
        Rule::Head,
        "DELETE FROM show_journal WHERE show_id = $1 AND seq = (SELECT seq FROM show_head WHERE show_id = $1)",
    ),
    ("all entries gone", Rule::Head, "DELETE FROM show_journal WHERE show_id = $1"),
    (
        "the head behind",
        Rule::Head,
        "UPDATE show_head SET seq = seq - 1, committed = seq - 1 WHERE show_id = $1",
    ),
    ("the head's hash", Rule::Head, "UPDATE show_head SET hash = '\\x00' WHERE show_id = $1"),
    ("the accepted ballot", Rule::Head, "UPDATE show_head SET accepted_attempt = 0 WHERE show_id = $1"),
    ("a promise forgotten", Rule::Head, "UPDATE show_head SET promised_epoch = 0 WHERE show_id = $1"),
    ("too much committed", Rule::Committed, "UPDATE show_head SET committed = seq + 1 WHERE show_id = $1"),
    (
        "a promise of the archive",
        Rule::Archived,
        "UPDATE show_head SET promised_epoch = 9223372036854775807,
        promised_session = 9223372036854775807, promised_attempt = 9223372036854775807 WHERE show_id = $1",
    ),
    ("no head", Rule::Orphan, "DELETE FROM show_head WHERE show_id = $1"),
    ("projected too far", Rule::ReadModel, "UPDATE projected SET seq = seq + 1 WHERE show_id = $1"),
    (
        "a reservation's state",
        Rule::ReadModel,
        "UPDATE reservations SET status = 'paid' WHERE show_id = $1 AND status = 'expired'",
    ),
    ("a hidden show", Rule::ReadModel, "UPDATE shows SET view = view || '{\"visibility\": \"draft\"}' WHERE id = $1"),
    ("seats counted free", Rule::ReadModel, "UPDATE projected SET free = free + 1 WHERE show_id = $1"),
    (
        "a reservation gone",
        Rule::ReadModel,
        "DELETE FROM reservations WHERE show_id = $1 AND status = 'expired'",
    ),
    (
        "a payment's state",
        Rule::ReadModel,
        "UPDATE payments SET status = 'completed' WHERE show_id = $1 AND status = 'failed'",
    ),
    ("a movement's day", Rule::ReadModel, "UPDATE movements SET at = at - interval '1 day' WHERE show_id = $1 AND part = 0"),
    ("a line of a receipt gone", Rule::ReadModel, "DELETE FROM movements WHERE show_id = $1 AND number = 1 AND part = 1"),
    ("a refund's amount", Rule::ReadModel, "UPDATE refunds SET amount = amount + 1 WHERE show_id = $1"),
    (
        "a ticket's seat",
        Rule::ReadModel,
        "UPDATE tickets SET seat = 'B3' WHERE show_id = $1 AND status = 'admitted'",
    ),
    (
        "the show's time",
        Rule::ReadModel,
        "UPDATE shows SET starts_at = starts_at + interval '1 hour' WHERE id = $1",
    ),
    (
        "a ticket too many",
        Rule::ReadModel,
        "INSERT INTO tickets (show_id, own, reservation, seat, status)
        SELECT show_id, own || '0'::bytea, reservation, 'B3', 'canceled' FROM tickets WHERE show_id = $1 LIMIT 1",
    ),
];

#[tokio::test(flavor = "multi_thread")]
async fn each_damaged_row_is_reported() {
    let region = TestRegion::start(None).await;
    let pool = &region.app.pool;
    let mut shows = Vec::new();
    // One show more, which stays undamaged.
    for _ in 0..=DAMAGED_ROWS.len() {
        shows.push(write(pool, &settled_journal()).await);
    }
    project(&region, &shows).await;
    let report = verify(&[store("eu", pool)], |_| ()).await.unwrap();
    assert_eq!(report.breaches, []);
    assert_eq!(report.regions["eu"].journals, shows.len() as u64);
    assert_eq!(report.regions["eu"].behind, 0);

    let client = pool.get().await.unwrap();
    // Postgres itself would reject some of this damage, but a damaged disk can cause it.
    client.batch_execute("ALTER TABLE show_head DROP CONSTRAINT show_head_check").await.unwrap();
    for (show, (what, _, damage)) in shows.iter().zip(DAMAGED_ROWS) {
        assert!(client.execute(*damage, &[&show.0]).await.unwrap() > 0, "{what}");
    }
    let report = verify(&[store("eu", pool)], |_| ()).await.unwrap();
    let reported = reported(&report);
    for (show, (what, rule, _)) in shows.iter().zip(DAMAGED_ROWS) {
        assert!(reported.contains(&(*show, *rule)), "{what}: {:#?}", report.breaches);
    }
    let whole = shows.last().unwrap();
    assert!(!reported.iter().any(|(show, _)| show == whole), "{:#?}", report.breaches);
    assert_eq!(report.regions["eu"].breaches, report.breaches.len() as u64);
}

#[tokio::test(flavor = "multi_thread")]
async fn rows_of_an_earlier_release_are_behind_and_no_breach() {
    let region = TestRegion::start(None).await;
    let pool = &region.app.pool;
    let show = write(pool, &settled_journal()).await;
    project(&region, &[show]).await;
    let old = "UPDATE reservations SET reference = 'old'; UPDATE projected SET stated_revision = 0";
    pool.get().await.unwrap().batch_execute(old).await.unwrap();
    assert_eq!(super::one_journal(&store("eu", pool), show).await.unwrap(), Some((Vec::new(), true)));
}

type Tamper = fn(&mut Vec<Draft>);

fn insert_after(drafts: &mut Vec<Draft>, at: usize, change: impl FnOnce(&mut Draft)) {
    let mut draft = drafts[at].clone();
    change(&mut draft);
    drafts.insert(at + 1, draft);
}

fn find(drafts: &[Draft], kind: fn(&Event) -> bool) -> usize {
    drafts.iter().position(|draft| draft.groups.iter().flat_map(|g| &g.events).any(kind)).unwrap()
}

/// Journals with correct hashes and wrong events.
const LIES: &[(&str, Rule, Tamper)] = &[
    ("a seat sold twice", Rule::SeatTwice, |drafts| {
        insert_after(drafts, 1, |draft| {
            let Event::Reserved { reservation, .. } = draft.event() else { unreachable!() };
            *reservation = common::ReservationId::new(reservation.journal(), clock::now(), 77);
        });
    }),
    ("a blocked seat sold", Rule::SeatTwice, |drafts| {
        let at = find(drafts, |e| matches!(e, Event::Blocked { .. }));
        insert_after(drafts, at, |draft| {
            let Event::Blocked { seats, .. } = draft.event() else { unreachable!() };
            let seats: Vec<_> = seats
                .iter()
                .map(|s| domain::SeatLine { seat: *s, category: "adult".into(), amount: 1, discount: 0 })
                .collect();
            let show = common::ShowId::new(&"eu".parse().unwrap());
            *draft.event() = Event::Reserved {
                reservation: common::ReservationId::new(show, clock::now(), 78),
                reference: "R".into(),
                customer: None,
                contact: None,
                details: None,
                seats,
                expires_at: clock::now(),
                held_since: None,
                origin: None,
                waived: Vec::new(),
                may_be_sale: false,
            };
        });
    }),
    ("captured twice", Rule::Payment, |drafts| {
        let at = find(drafts, |e| matches!(e, Event::PaymentCompleted { .. }));
        insert_after(drafts, at, |_| ());
    }),
    ("charged more than the seats", Rule::Payment, |drafts| {
        let at = find(drafts, |e| matches!(e, Event::PaymentStarted { .. }));
        let Event::PaymentStarted { amount, .. } = drafts[at].event() else { unreachable!() };
        *amount += 1;
    }),
    ("given back twice", Rule::Payment, |drafts| {
        let at = find(drafts, |e| matches!(e, Event::Canceled(c) if c.refund.is_some()));
        let Some(Event::Canceled(cancellation)) = drafts[at].groups[0].events.last() else { unreachable!() };
        let back = cancellation.refund.clone().unwrap();
        insert_after(drafts, at, |draft| {
            draft.groups[0].events.truncate(1);
            *draft.event() = Event::RefundStarted {
                refund: common::RefundId::new(back.refund.journal(), clock::now(), 79),
                payment: back.payment,
                amount: back.amount,
                reason: "x".into(),
                release: false,
                was: None,
                keeps_seats: false,
            };
        });
    }),
    ("a line refunded twice", Rule::Payment, |drafts| {
        let at = find(drafts, |e| matches!(e, Event::Credited { .. }));
        let Event::Credited { lines, .. } = drafts[at].event() else { unreachable!() };
        lines.push(domain::Credit { gross: 0, ..lines[0].clone() });
    }),
    ("more returned than was owed", Rule::Payment, |drafts| {
        let at = find(drafts, |e| matches!(e, Event::PaymentFailed { .. }));
        let Event::PaymentFailed { payment, .. } = drafts[at].event() else { unreachable!() };
        let payment = *payment;
        let refund = common::RefundId::new(payment.journal(), clock::now(), 80);
        insert_after(drafts, at, |d| *d.event() = Event::PaymentUnclaimed { payment, refund });
        insert_after(drafts, at + 1, |d| *d.event() = Event::RefundFailed { refund, reason: "x".into() });
        let (amount, reason) = (1_000_000, "x".to_owned());
        insert_after(drafts, at + 2, |d| {
            *d.event() = Event::RefundedManually { payment, amount, reason, cash: None }
        });
    }),
    ("lapsed while it is paid for", Rule::Payment, |drafts| {
        let at = find(drafts, |e| matches!(e, Event::PaymentStarted { .. }));
        let Event::PaymentStarted { reservation, .. } = drafts[at].event() else { unreachable!() };
        let reservation = *reservation;
        insert_after(drafts, at, |d| *d.event() = Event::Lapsed { reservation });
    }),
    ("a key used twice", Rule::KeyTwice, |drafts| {
        for draft in &mut drafts[1..3] {
            draft.groups[0].key = Some(Key { id: [7; 16], body: [8; 16] });
        }
    }),
    ("admitted twice", Rule::Ticket, |drafts| {
        let at = find(drafts, |e| matches!(e, Event::CheckedIn { .. }));
        insert_after(drafts, at, |_| ());
    }),
    ("a ticket too few", Rule::Ticket, |drafts| {
        let at = find(drafts, |e| matches!(e, Event::PaymentCompleted { .. }));
        let Event::PaymentCompleted { tickets, .. } = drafts[at].event() else { unreachable!() };
        tickets.pop();
    }),
    ("an unknown format", Rule::Undecodable, |drafts| drafts[2].format = FORMAT + 1),
    ("a lower ballot", Rule::Ballot, |drafts| {
        let last = drafts.len() - 1;
        drafts[last].ballot = (1, 1, 0);
    }),
    ("a ballot without its `led`", Rule::Ballot, |drafts| {
        let last = drafts.len() - 1;
        drafts[last].ballot = (1, 1, 2);
    }),
    ("time runs back", Rule::Time, |drafts| {
        let last = drafts.len() - 1;
        drafts[last].at -= SignedDuration::from_hours(1);
    }),
    ("nothing before the creation", Rule::Fold, |drafts| {
        let first = drafts[0].groups.remove(1);
        insert_after(drafts, 0, |draft| draft.groups = vec![first]);
        drafts.swap(1, 2);
    }),
];

#[tokio::test(flavor = "multi_thread")]
async fn each_inconsistent_journal_is_reported() {
    let database = Database::start().await;
    let whole = write(&database.pool, &settled_journal()).await;
    let mut shows = Vec::new();
    for (_, _, tamper) in LIES {
        let mut drafts = settled_journal();
        tamper(&mut drafts);
        shows.push(write(&database.pool, &drafts).await);
    }
    let report = verify(&[store("eu", &database.pool)], |_| ()).await.unwrap();
    let reported = reported(&report);
    for (show, (what, rule, _)) in shows.iter().zip(LIES) {
        assert!(reported.contains(&(*show, *rule)), "{what}: {:#?}", report.breaches);
    }
    assert!(!reported.iter().any(|(show, _)| *show == whole), "{:#?}", report.breaches);
}

#[tokio::test(flavor = "multi_thread")]
async fn diverging_regions_are_reported_and_a_shorter_journal_is_not() {
    let (eu, us) = (Database::start().await, Database::start().await);
    let (same, shorter, forked) = (settled_journal(), settled_journal(), settled_journal());
    let mut other = forked.clone();
    other[4].groups[0].trace = Some("another leader wrote this".into());
    for drafts in [&same, &shorter, &forked] {
        write(&eu.pool, drafts).await;
    }
    write(&us.pool, &same).await;
    write(&us.pool, &shorter[..5]).await;
    let show = write(&us.pool, &other).await;
    let stores = [store("eu", &eu.pool), store("us", &us.pool)];
    let report = verify(&stores, |_| ()).await.unwrap();
    assert_eq!(report.compared, 3);
    let expected = Breach {
        region: "us".into(),
        journal: show,
        seq: Some(5),
        rule: Rule::Prefix,
        detail: "its entry is not that of eu".into(),
    };
    assert_eq!(report.breaches, [expected]);
    // Uncommitted entries may differ: they will be replaced.
    let client = us.pool.get().await.unwrap();
    let uncommit = "UPDATE show_head SET committed = 4 WHERE show_id = $1";
    client.execute(uncommit, &[&show.0]).await.unwrap();
    assert_eq!(verify(&stores, |_| ()).await.unwrap().breaches, []);
}

/// A leader knows that a majority holds an entry before its own store records this.
#[tokio::test(flavor = "multi_thread")]
async fn read_models_may_be_ahead_of_the_mark_where_a_majority_holds_the_entry() {
    let region = TestRegion::start(None).await;
    let (us, ap) = (Database::start().await, Database::start().await);
    let (held, alone, wrong) = (settled_journal(), settled_journal(), settled_journal());
    let mut shows = Vec::new();
    for (drafts, elsewhere) in [(&held, true), (&alone, false), (&wrong, true)] {
        shows.push(write(&region.app.pool, drafts).await);
        let without_last = &drafts[..drafts.len() - 1];
        write(&us.pool, if elsewhere { drafts } else { without_last }).await;
        write(&ap.pool, without_last).await;
    }
    for other in [&us, &ap] {
        let client = other.pool.get().await.unwrap();
        client.execute("UPDATE show_head SET committed = 0", &[]).await.unwrap();
    }
    project(&region, &shows).await;
    let client = region.app.pool.get().await.unwrap();
    client.execute("UPDATE show_head SET committed = seq - 1", &[]).await.unwrap();
    let spoil = "UPDATE tickets SET seat = 'B3' WHERE show_id = $1 AND status = 'admitted'";
    client.execute(spoil, &[&shows[2].0]).await.unwrap();
    let stores = [store("eu", &region.app.pool), store("us", &us.pool), store("ap", &ap.pool)];
    let report = verify(&stores, |_| ()).await.unwrap();
    assert!(report.breaches.iter().all(|breach| breach.region == "eu" && breach.rule == Rule::ReadModel));
    let reported: BTreeSet<_> = report.breaches.iter().map(|breach| breach.journal).collect();
    assert_eq!(reported, BTreeSet::from([shows[1], shows[2]]), "{:#?}", report.breaches);
    let of_alone = report.breaches.iter().find(|breach| breach.journal == shows[1]).unwrap();
    let seq = alone.len();
    assert_eq!(of_alone.detail, format!("the read models stand at {seq}, which 1 of 3 hold"));
}

#[tokio::test]
async fn a_payment_by_gift_card_that_the_book_lacks_is_reported() {
    pay_from_an_empty_book(None).await;
}

#[tokio::test]
async fn a_payment_with_another_cinemas_card_is_compared_with_that_cinemas_book() {
    pay_from_an_empty_book(Some(common::CinemaId::new(&"us".parse().unwrap()))).await;
}

async fn pay_from_an_empty_book(other: Option<common::CinemaId>) {
    let region = TestRegion::start(None).await;
    let mut sales = settled_journal();
    let mut book = vec![sales[0].clone()];
    let Event::Created(facts) = book[0].groups[1].events[0].clone() else { panic!("no creation") };
    let cinema = other.unwrap_or(facts.cinema);
    let opened = BookEvent::Opened { cinema, home: facts.home.clone(), currency: facts.currency };
    book[0].groups[1].events = vec![Event::Book(Box::new(opened))];
    for draft in &mut sales {
        if let Event::PaymentStarted { method, book, .. } = draft.event() {
            (*method, *book) = (domain::Method::GiftCard, other.map(common::CinemaId::book));
        }
    }
    let ids = [write(&region.app.pool, &sales).await, write(&region.app.pool, &book).await];
    project(&region, &ids).await;
    let report = verify(&[store("eu", &region.app.pool)], |_| {}).await.unwrap();
    assert_eq!(reported(&report), BTreeSet::from([(ids[1], Rule::Payment)]));
}
