//! Damages the money in sound journals, each in one way: the ledger must reject them, and for the right reason.
#![allow(clippy::unwrap_used, reason = "a test may fail by panicking")]

use domain::gift_book::{BookEvent, CodeDigest, Issue, PaidWith, Worth};
use domain::testing::{Stage, facts, start, terms};
use domain::vouchers::{Discount, DiscountType, Offered, VoucherEvent};
use domain::{
    CancelItems, CommandRecord, Created, Credit, Event, Key, LineId, ManualRefund, Method, NamedLines,
    NewRefund, OrderedItem, ReverseHandout, SalesCommand, Terms,
};
use jiff::SignedDuration;
use ledger::{Fault, Ledger};
use types::{GiftCodeId, Money, RedemptionId, RefundId, ReservationId, UserId};
use uuid::Uuid;

type Records = Vec<CommandRecord>;
type Damage = fn(&mut Records);

/// Two seats and food are paid in rounded cash. Staff refund a seat and cancel a cola. Then the customer cancels a seat,
/// and staff hand out its cash and reverse that.
fn evening() -> Records {
    let mut terms = Terms { cash_rounding: Some(5), ..terms() };
    terms.items[1].price.amount = 391;
    let mut stage = Stage::of(Created { terms: terms.stored(), ..facts() });
    let reservation = stage.reserve(UserId(Uuid::from_u128(1)), &["A3", "A4"]).unwrap();
    stage.order_items(reservation, &[("popcorn", 2), ("cola", 1)]).unwrap();
    let payment = stage.start_payment(reservation, Method::Cash).unwrap();
    let (id, lines) = (stage.refund_id(), NamedLines { seats: vec!["A3".into()], items: Vec::new() });
    stage.execute(SalesCommand::Refund(NewRefund {
        id,
        payment,
        amount: Some(1_000),
        reason: "x".into(),
        lines,
    }));
    let (items, refund) = (vec![OrderedItem { code: "cola".into(), quantity: 1 }], stage.refund_id());
    stage.execute(SalesCommand::CancelItems(CancelItems { reservation, items, refund }));
    stage.cancel(reservation, Some(&["A4"]), false).unwrap();
    stage.execute(SalesCommand::RefundManually(ManualRefund {
        payment,
        amount: None,
        reason: "x".into(),
        in_cash: true,
    }));
    stage.execute(SalesCommand::ReverseHandout(ReverseHandout { payment, by_manager: false }));
    assert_eq!(ledger::check_stored(stage.journal.iter().map(|entry| domain::encode(entry))), []);
    stage.journal.concat()
}

const SEAT_REFUND: fn(&Event) -> bool = |event| matches!(event, Event::RefundStarted { .. });
const ITEM: fn(&Event) -> bool = |event| matches!(event, Event::ItemsCanceled { .. });
const CANCELLATION: fn(&Event) -> bool = |event| matches!(event, Event::Canceled(_));
const HANDOUT: fn(&Event) -> bool = |event| matches!(event, Event::RefundedManually { .. });
const REVERSAL: fn(&Event) -> bool = |event| matches!(event, Event::HandoutReversed { .. });

fn find(records: &Records, wanted: fn(&Event) -> bool) -> usize {
    records.iter().position(|record| record.events.iter().any(wanted)).unwrap()
}

/// Repeats a record, with other ids for its refunds.
fn again(records: &mut Records, wanted: fn(&Event) -> bool) {
    let at = find(records, wanted);
    let mut copy = records[at].clone();
    for event in &mut copy.events {
        if let Event::RefundStarted { refund, .. } | Event::MoneyReturned(domain::GivenBack { refund, .. }) =
            event
        {
            *refund = RefundId::new(refund.journal(), start(), 7);
        }
    }
    records.insert(at + 1, copy);
}

fn credits(records: &mut Records, wanted: fn(&Event) -> bool) -> &mut Vec<Credit> {
    let at = find(records, wanted);
    let Event::Credited { lines, .. } = &mut records[at].events[0] else { panic!("no credits") };
    lines
}

/// The damage, a part of the ledger's message, and the function.
const IN_SHOWS: &[(&str, &str, Damage)] = &[
    ("a ticket is refunded twice", "less is left", |r| again(r, SEAT_REFUND)),
    ("a cancellation returns a ticket that was refunded", "less is left", |r| {
        credits(r, SEAT_REFUND)[0].line = credits(r, CANCELLATION)[0].line.clone();
    }),
    ("an item is canceled twice", "does not wait for", |r| again(r, ITEM)),
    ("an item is canceled after it was handed out", "does not wait for", |r| {
        let at = find(r, ITEM);
        let Event::Credited { reservation, .. } = r[at].events[0] else { panic!("no credits") };
        r[at].events.insert(0, Event::ItemsHandedOut { reservation });
    }),
    ("a canceled item stays on the receipts", "its line is not", |r| credits(r, ITEM)[0].quantity = 0),
    ("one of two portions returns the price of both", "less is left", |r| {
        let line = LineId::Item { code: "popcorn".into() };
        credits(r, ITEM)[0] = Credit { line, quantity: 1, portions: None, gross: 1_100, taxes: Vec::new() };
    }),
    ("a ticket has portions", "less is left", |r| credits(r, SEAT_REFUND)[0].portions = Some(1)),
    ("a line that was never sold is refunded", "less is left", |r| {
        credits(r, SEAT_REFUND)[0].line = LineId::Ticket { seat: 7 };
    }),
    ("a ticket returns the tax of food", "less is left", |r| credits(r, SEAT_REFUND)[0].taxes = vec![160]),
    ("the lines give less than the refund", "its lines give", |r| credits(r, SEAT_REFUND)[0].gross -= 1),
    ("a valid ticket is taken back", "do not end together", |r| credits(r, SEAT_REFUND)[0].quantity = 1),
    ("a canceled ticket still counts", "do not end together", |r| credits(r, CANCELLATION)[0].quantity = 0),
    ("a refund charges a cancellation fee", "cancellation fee exceeds", |r| {
        let credit = |line, gross| Credit { line, quantity: 0, portions: None, gross, taxes: Vec::new() };
        let popcorn = LineId::Item { code: "popcorn".into() };
        credits(r, SEAT_REFUND).extend([credit(popcorn, 100), credit(LineId::CancellationFee, -100)]);
    }),
    ("cash is owed twice", "no pending refund of cash", |r| {
        let at = find(r, CANCELLATION);
        let owed = r[at].events.last().unwrap().clone();
        r[at].events.push(owed);
    }),
    ("the refund to a card is owed as cash", "no pending refund of cash", |r| {
        for event in r.iter_mut().flat_map(|record| &mut record.events) {
            if let Event::PaymentStarted { method, .. } = event {
                *method = Method::Card;
            }
        }
    }),
    ("cash is handed out twice", "but 0 is owed", |r| again(r, HANDOUT)),
    ("cash that was handed out at once is handed out again", "but 0 is owed", |r| {
        let at = find(r, CANCELLATION);
        r[at].events.retain(|event| !matches!(event, Event::CashOwed { .. }));
    }),
    ("a coin too many leaves the drawer", "leaves the drawer", |r| {
        let at = find(r, HANDOUT);
        let Event::RefundedManually { cash: Some(cash), .. } = &mut r[at].events[0] else {
            panic!("no cash")
        };
        *cash += 5;
    }),
    ("a handout is reversed twice", "is not the last", |r| again(r, REVERSAL)),
];

fn record(hours: i64, event: Event) -> CommandRecord {
    let at = start() + SignedDuration::from_hours(hours);
    CommandRecord { at, by: None, key: None, trace: None, from: None, events: vec![event] }
}

/// A gift card is sold by mistake. A voucher's use is restored after its last day, and redeemed again.
fn book() -> Records {
    let Created { cinema, home, currency, show, .. } = facts();
    let [card, voucher] = [1, 2].map(|no| GiftCodeId::new(cinema.book(), start(), no));
    let [first, second] = [1, 2].map(|no| RedemptionId::new(show, start(), no));
    let issued = |id, worth| {
        let key = Key { id: [0; 16], body: [0; 16] };
        BookEvent::Issued(Issue { id, digest: CodeDigest([0; 16]), key, currency, worth })
    };
    let after = |hours| start() + SignedDuration::from_hours(hours);
    let discount = Discount { kind: DiscountType::Percent, value: 50 };
    let events = [
        BookEvent::Opened { cinema, home, currency },
        issued(card, Worth::GiftCard { amount: 500, paid_with: PaidWith::Cash }),
        issued(voucher, Worth::Voucher { discount, uses: 5, valid_from: None, valid_until: Some(after(5)) }),
        BookEvent::SaleReversed { id: card, amount: Money::new(500, currency), paid_with: PaidWith::Cash },
        BookEvent::Redeemed { redemption: first, voucher },
        BookEvent::Restored { redemption: first, until: after(100) },
        BookEvent::Redeemed { redemption: second, voucher },
    ];
    (0..).zip(events).map(|(hour, event)| record(hour, Event::Book(Box::new(event)))).collect()
}

fn in_book(records: &mut Records, at: usize) -> &mut BookEvent {
    let Event::Book(event) = &mut records[at].events[0] else { panic!("no event of a book") };
    event
}

const IN_BOOKS: &[(&str, &str, Damage)] = &[
    ("a sale is reversed twice", "SaleReversed", |r| r.insert(3, r[3].clone())),
    ("the price of a free card is paid out", "SaleReversed", |r| {
        let BookEvent::Issued(issue) = in_book(r, 1) else { panic!("no issue") };
        issue.worth = Worth::GiftCard { amount: 500, paid_with: PaidWith::Free };
    }),
    ("the sale of a used card is reversed", "SaleReversed", |r| {
        let BookEvent::SaleReversed { id: card, .. } = *in_book(r, 3) else { panic!("no reversal") };
        let payment = types::PaymentId::new(card.journal(), start(), 1);
        r.insert(3, record(3, Event::Book(Box::new(BookEvent::Taken { payment, card, amount: 1 }))));
    }),
    ("a use is restored twice", "Restored", |r| r.insert(5, r[5].clone())),
    ("an expired voucher is redeemed", "Redeemed", |r| drop(r.remove(5))),
    ("a restored use is redeemed too late", "Redeemed", |r| r[6].at += SignedDuration::from_hours(100)),
];

fn payment_faults(records: &Records) -> Vec<String> {
    let found = Ledger::default().entry(records).into_iter();
    found.filter(|(fault, _)| *fault == Fault::Payment).map(|(_, why)| why).collect()
}

#[test]
fn the_ledger_identifies_every_kind_of_wrong_money() {
    for (sound, damages) in [(evening(), IN_SHOWS), (book(), IN_BOOKS)] {
        assert_eq!(Ledger::default().entry(&sound), []);
        for (what, expected, damage) in damages {
            let mut records = sound.clone();
            damage(&mut records);
            let found = payment_faults(&records);
            assert!(found.iter().any(|why| why.contains(expected)), "{what}: {found:?}");
        }
    }
}

#[test]
fn the_ledger_accepts_the_stored_journals_of_every_release() {
    let files = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../domain/src/tests")).unwrap();
    let paths = files.map(|file| file.unwrap().path());
    let samples = paths.filter(|path| path.extension().is_some_and(|kind| kind == "jsonl"));
    let texts = samples.map(|path| (std::fs::read_to_string(&path).unwrap(), path));
    // The other samples are lists of single events.
    let journals: Vec<_> = texts.filter(|(text, _)| text.starts_with('[')).collect();
    assert!(journals.len() >= 12);
    let faults = journals.iter().flat_map(|(entries, path)| {
        ledger::check_stored(entries.lines().map(Into::into)).into_iter().map(move |fault| (path, fault))
    });
    assert_eq!(faults.collect::<Vec<_>>(), []);
}

#[test]
fn the_ledger_finds_a_credit_note_that_leaves_tax_behind() {
    let mut records = evening();
    credits(&mut records, ITEM)[0].taxes[0] -= 1;
    let found = ledger::check_stored([domain::encode(&records)]);
    assert!(matches!(&found[..], [(Fault::Fold, why)] if why.contains("`cola` at 190000 ppm")), "{found:?}");
}

#[test]
fn the_use_of_a_voucher_in_an_exchange_ends_only_once() {
    let mut stage = Stage::new();
    let (paid, _) = stage.buy(UserId(Uuid::from_u128(1)), &["A3"]);
    let held = stage.reserve(UserId(Uuid::from_u128(2)), &["A4"]).unwrap();
    let [old, id] = [1, 2].map(|no| RedemptionId::new(stage.id(), start(), no));
    let discount = Discount { kind: DiscountType::Percent, value: 50 };
    let faults = |reservation: ReservationId, ends: &[VoucherEvent]| {
        let offered = Offered { redemption: old, taken_as: old, discount };
        let carried = [VoucherEvent::Carried { id, reservation, seat: 2, offered }];
        let steps = carried.iter().chain(ends).map(|event| record(0, (*event).into()));
        payment_faults(&stage.journal.concat().into_iter().chain(steps).collect()).len()
    };
    let (passed, returned) = (VoucherEvent::Passed { id }, VoucherEvent::Returned { id });
    assert_eq!((faults(paid, &[passed]), faults(paid, &[returned])), (0, 0));
    assert_eq!((faults(paid, &[passed, returned]), faults(paid, &[passed, passed])), (1, 1));
    // The old tickets still have the use.
    assert_eq!(faults(held, &[returned]), 1);
}
