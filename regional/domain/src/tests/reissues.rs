//! New codes after a corrected address.

use super::groups::{entry, pass};
use super::*;

pub(super) const FORMAT_1_PERSONS: &str = include_str!("format_1_persons.jsonl");

fn correct(stage: &mut Stage, reservation: ReservationId, correction: AddressCorrection) -> Decision {
    let chance = stage.chance();
    stage.execute(ShowCommand::Reissue(Reissue { reservation, correction, chance }))
}

fn to(address: u8) -> AddressCorrection {
    AddressCorrection::OfOrder(Contact::new([address; 6], b"x"))
}

#[test]
fn linked_accounts_and_new_codes_in_format_1_still_fold() {
    let show = super::samples::folded(FORMAT_1_PERSONS);
    let order = show.sales.of_customer("usr_06gvjpmghpobdac7btpa1s0ng0".parse().ok()).next().unwrap();
    let statuses: Vec<_> = order.tickets().map(|ticket| ticket.status).collect();
    assert_eq!((show.edition(order.id), statuses), (1, vec![TicketStatus::Canceled, TicketStatus::Valid]));
}

#[test]
fn only_the_latest_codes_admit_and_nobody_enters_twice() {
    let mut stage = Stage::new();
    let (id, _) = stage.buy(UserId::new(), &["B1", "B2"]);
    let first = Party::Tickets(stage.state.tickets_of(&Party::Booking(id)).iter().map(|it| it.id).collect());
    pass(&mut stage, entry(Party::Booking(id), 1, "early")).unwrap();
    for address in [1, 2, 2] {
        refused(correct(&mut stage, id, to(address))).unwrap();
    }
    stage.restore_from_snapshot();
    for old in [first, Party::Booking(id), Party::Reissued(id, 1)] {
        assert_eq!(pass(&mut stage, entry(old, 2, "old")), Err(Refusal::TicketCanceled));
    }
    pass(&mut stage, GroupScan { force: true, ..entry(Party::Booking(id), 2, "offline") }).unwrap();
    assert_eq!(pass(&mut stage, entry(Party::Reissued(id, 2), 2, "new")).unwrap(), "B2");
    assert_eq!(stage.state.sales.receipts_of(stage.reservation(id)).len(), 1);
    assert!(stage.equals_replay());
    assert_eq!(faults(&stage), []);
}

#[test]
fn printed_tickets_outlast_twenty_corrections() {
    let mut stage = Stage::new();
    let id = stage.reserve_with(Wanted { staff: Some(UserId::new()), ..Wanted::seats(&["B1"]) }).unwrap();
    refused(correct(&mut stage, id, to(0))).unwrap();
    stage.start_payment(id, Method::Cash).unwrap();
    let printed = Party::Tickets([stage.ticket(id)].into());
    for address in 1..=20 {
        refused(correct(&mut stage, id, to(address))).unwrap();
    }
    assert_eq!(
        refused(correct(&mut stage, id, to(21))),
        Err(Refusal::WrongState(Obstacle::CorrectedTooOften))
    );
    assert_eq!(pass(&mut stage, entry(Party::Booking(id), 1, "mail")), Err(Refusal::TicketCanceled));
    assert_eq!(pass(&mut stage, entry(printed, 1, "paper")).unwrap(), "B1");
}

#[test]
fn a_correction_by_the_guest_replaces_earlier_codes_once() {
    let (mut stage, guest) = (Stage::new(), UserId::new());
    let (before, _) = stage.buy(guest, &["B1"]);
    let correction = AddressCorrection::OfAccount(stage.now + SignedDuration::from_secs(1));
    assert_eq!(correct(&mut stage, before, correction.clone()), Decision::Already);
    stage.pass(2);
    let (after, _) = stage.buy(guest, &["B2"]);
    for id in [before, after, before] {
        correct(&mut stage, id, correction.clone());
    }
    assert_eq!([before, after].map(|id| stage.state.edition(id)), [1, 0]);
}
