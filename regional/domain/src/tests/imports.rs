//! Gift cards and tickets of another system.

use types::{GiftCodeId, Money};

use super::gift_codes::TestBook;
use super::*;
use crate::gift_book::{BookCommand, CardImport, CodeDigest, GiftBookCommand, OldCard};
use crate::imports::{Barcode, OldSale, OldTicket, Placement, Unplaced, place};

pub(super) const FORMAT_1_IMPORTS: &str = include_str!("format_1_imports.jsonl");

fn sale(stage: &mut Stage, tickets: &[(&str, &str)]) -> OldSale {
    let ticket = |&(barcode, seat): &(&str, &str)| OldTicket {
        barcode: Barcode::new(barcode).unwrap(),
        seat: (!seat.is_empty()).then(|| seat.to_owned()),
        category: Some("CHILD".into()),
    };
    OldSale {
        id: ReservationId::new(stage.state.id(), stage.now, stage.chance()),
        reference: "REF".into(),
        contact: None,
        details: None,
        tickets: tickets.iter().map(ticket).collect(),
    }
}

pub(super) fn import(stage: &mut Stage, tickets: &[(&str, &str)]) -> (ReservationId, Decision) {
    let (sale, chance) = (sale(stage, tickets), stage.chance());
    (sale.id, stage.execute(ShowCommand::ImportTickets { sales: [sale].into(), chance }))
}

/// The seat that the barcode admits to.
fn scan(stage: &mut Stage, barcode: &str, nonce: &str) -> Result<String, Refusal> {
    groups::pass(stage, groups::entry(Party::Barcode(Barcode::new(barcode).unwrap()), 1, nonce))
}

#[test]
fn imported_tickets_take_seats_and_leave_no_trace_in_the_books() {
    let mut stage = Stage::of(Created { terms: Some(Box::new(crate::testing::terms())), ..facts() });
    let file = [("0042", "b 01"), ("0043", "B-2"), ("0044", "B3")];
    let (order, _) = import(&mut stage, &file);
    stage.pass(3_600);
    assert_eq!((stage.seat("B1"), stage.reservation(order).total_minor()), (SeatStatus::Sold, 0));
    assert_eq!(stage.state.sales.category(stage.reservation(order).seats[0].category), "child");
    assert!(stage.reserve(UserId::new(), &["B2"]).is_err());
    assert!(check_confirmation(stage.reservation(order), true).is_err());
    assert!(exchange::appraise(&stage.state, order, None, None, true, stage.now, stage.version).is_err());

    stage.cancel(order, Some(&["B2"]), true).unwrap();
    stage.restore_from_snapshot();
    assert_eq!(import(&mut stage, &file).1, Decision::Already, "a canceled ticket stays canceled");
    assert_eq!(
        (stage.seat("B2"), scan(&mut stage, "43", "a")),
        (SeatStatus::Free, Err(Refusal::TicketCanceled))
    );

    stage.execute(ShowCommand::CancelShow { reason: "flood".into() });
    stage.execute(ShowCommand::CancelRest { limit: 10, chance: 7 });
    assert_eq!(scan(&mut stage, "42", "b"), Err(Refusal::TicketCanceled));
    assert!(!stage.state.is_being_canceled());
    assert_eq!((stage.state.sales.receipts_issued(), stage.state.sales.movements(0).count()), (0, 0));
    assert!(stage.equals_replay());
    assert_eq!(faults(&stage), []);
}

#[test]
fn a_shared_barcode_admits_once_for_each_ticket_also_after_a_change_of_seats() {
    let mut stage = Stage::new();
    let (reservation, _) = import(&mut stage, &[("ab-12", "B1"), ("AB12", "B2")]);
    let (moves, chance) = (vec![("B2".into(), "B4".into())], stage.chance());
    let moved =
        MoveSeats { reservation, moves, reason: "x".into(), blocks_old: false, by_staff: true, chance };
    refused(stage.execute(ShowCommand::MoveSeats(moved))).unwrap();
    assert_eq!(import(&mut stage, &[("AB12", "B2"), ("AB12", "B1")]).1, Decision::Already);
    for (nonce, seat) in [("a", "B1"), ("a", "B1"), ("b", "B4")] {
        assert_eq!(scan(&mut stage, "ab 12", nonce).unwrap(), seat);
    }
    assert!(matches!(scan(&mut stage, "AB12", "c"), Err(Refusal::AlreadyAdmitted { .. })));
    assert_eq!(faults(&stage), []);
}

#[test]
fn a_ticket_that_cannot_have_its_seat_is_refused_with_the_reason() {
    let mut stage = Stage::new();
    stage.reserve(UserId::new(), &["A3"]).unwrap();
    stage.execute(ShowCommand::Block { seats: vec!["A4".into()], reason: "broken".into() });
    import(&mut stage, &[("1", "B1")]);
    let rows = [("1", "B2"), ("2", "A3"), ("3", "A4"), ("4", "Z9"), ("5", ""), ("6", "B3"), ("7", "B3")];
    let sales = [sale(&mut stage, &rows)];
    use Unplaced::{NoSeat, OtherSeat, SeatBlocked, SeatTaken, SeatTwice, UnknownSeat};
    let refusals = [OtherSeat("B1".into()), SeatTaken, SeatBlocked, UnknownSeat, NoSeat];
    let mut expected = Vec::from(refusals.map(Placement::Refused));
    expected.extend([Placement::New { seat: 6 }, Placement::Refused(SeatTwice)]);
    assert_eq!(place(&stage.state, &sales), expected);

    stage.version = 2;
    assert_eq!(import(&mut stage, &[("6", "B3")]).1, Decision::Refuse(Refusal::UpgradeNotFinished));
}

#[test]
fn free_seating_takes_any_general_place() {
    let mut stage = Stage::of(facts_with(|rules| rules.free_seating = true));
    let rows = [("1", ""), ("1", ""), ("2", "Z9"), ("3", ""), ("4", ""), ("5", ""), ("6", "")];
    import(&mut stage, &rows);
    let sales = [sale(&mut stage, &rows)];
    let placed = place(&stage.state, &sales);
    assert!(placed[..6].iter().all(|placement| matches!(placement, Placement::Known(_))), "{placed:?}");
    assert_eq!(placed[6], Placement::Refused(Unplaced::SoldOut));
}

#[test]
fn a_later_import_corrects_a_card_only_until_it_is_used() {
    let mut book = TestBook::new();
    let (journal, currency) = (book.stage.state.id(), facts().currency);
    let card = |chance: u32, pin: u8, balance| OldCard {
        id: GiftCodeId::new(journal, start(), chance),
        number: CodeDigest([7; 16]),
        digest: CodeDigest([pin; 16]),
        currency,
        balance,
    };
    let (first, sales) = (card(10, 7, 2_500), book.stage.state.movements(0).count());
    book.stage.execute(GiftBookCommand::Import(vec![first, card(11, 8, 100)]));
    assert_eq!(book.state().import_of(&card(12, 8, 2_000)), CardImport::Corrects { was: 2_500 });
    book.stage.execute(GiftBookCommand::Import(vec![card(12, 8, 2_000)]));
    assert!(book.state().find_imported(first.digest).is_none(), "the code alone no longer pays");
    book.send(BookCommand::Reverse { id: first.id });

    let payment = PaymentId::new(facts().show, start(), 1);
    book.send(BookCommand::Take { payment, card: first.id, amount: Money::new(1_500, currency) });
    book.stage.restore_from_snapshot();
    for (balance, outcome) in
        [(2_000, CardImport::Same), (2_500, CardImport::InUse { imported: 2_000, left: 500 })]
    {
        assert_eq!(book.state().import_of(&card(13, 8, balance)), outcome);
        assert_eq!(
            book.stage.execute(GiftBookCommand::Import(vec![card(13, 8, balance)])),
            Decision::Already
        );
    }
    assert_eq!(book.stage.state.movements(0).count(), sales);
    assert_eq!(faults(&book.stage), []);
}
