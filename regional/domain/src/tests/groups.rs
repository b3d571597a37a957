//! One scan for several tickets, and the times at which a cinema's door admits.

use super::imports::import;
use super::*;
use crate::imports::Barcode;

pub(super) fn entry(party: Party, count: usize, nonce: &str) -> GroupScan {
    let (nonce, purpose, reason) = (nonce.into(), ScanPurpose::Entry, String::new());
    GroupScan { party, count, preferred: [].into(), nonce, at: None, force: false, purpose, reason }
}

/// The seats of those who have passed.
pub(super) fn pass(stage: &mut Stage, scan: GroupScan) -> Result<String, Refusal> {
    refused(stage.execute(scan.clone().into_command()))?;
    let show = &stage.state;
    let seat = |id| show.plan.place(show.sales.ticket(id).unwrap().1.seat).name;
    Ok(show.scanned_with(&scan.nonce).into_iter().map(seat).collect::<Vec<_>>().join(" "))
}

#[test]
fn a_group_enters_in_parts_and_a_repeated_scan_takes_nobody_else() {
    let mut stage = Stage::new();
    let group = Party::Booking(import(&mut stage, &[("1", "B1"), ("2", "B2"), ("3", "B3"), ("4", "B4")]).0);
    let other = Party::Booking(import(&mut stage, &[("5", "A3")]).0);
    let third = stage.state.tickets_of(&group)[2].id;
    let scan = |count, nonce| GroupScan { preferred: [third].into(), ..entry(group.clone(), count, nonce) };
    for (count, nonce, seats) in [(2, "a", "B3 B1"), (2, "a", "B3 B1"), (9, "b", "B2 B4"), (2, "a", "B3 B1")]
    {
        assert_eq!(pass(&mut stage, scan(count, nonce)).unwrap(), seats);
    }
    assert!(matches!(pass(&mut stage, scan(9, "c")), Err(Refusal::AlreadyAdmitted { .. })));
    assert_eq!(pass(&mut stage, entry(other, 1, "a")), Err(Refusal::NonceReused));
    let undo = |nonce| GroupScan { purpose: ScanPurpose::Undo, reason: "not here".into(), ..scan(2, nonce) };
    assert_eq!(pass(&mut stage, undo("a")), Err(Refusal::NonceReused));
    assert_eq!(pass(&mut stage, undo("d")).unwrap(), "B3 B1");
    assert_eq!(pass(&mut stage, entry(group, 9, "e")).unwrap(), "B1 B3");
    assert_eq!(faults(&stage), []);
}

#[test]
fn forced_scans_use_every_ticket_of_a_barcode_before_one_counts_twice() {
    let mut stage = Stage::new();
    import(&mut stage, &[("7", "B1"), ("7", "B2")]);
    for (nonce, seat) in [("a", "B1"), ("b", "B2"), ("c", "B1")] {
        let scan = GroupScan { force: true, ..entry(Party::Barcode(Barcode::new("7").unwrap()), 1, nonce) };
        assert_eq!(pass(&mut stage, scan).unwrap(), seat);
    }
}

#[test]
fn the_door_is_open_from_an_hour_before_the_start_until_the_end() {
    let (show, second) = (Stage::new().state, SignedDuration::from_secs(1));
    let (opens, ends) = (show.starts_at - SignedDuration::from_hours(1), show.ends_at());
    let times = [opens - second, opens, ends - second, ends];
    assert_eq!(times.map(|at| show.is_door_open(at)), [false, true, true, false]);
}
