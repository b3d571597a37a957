//! Folds a stored sample of every format: entries once written to a journal must stay readable for ever.

use super::*;

pub(super) const ALL: &[&str] = &[
    FORMAT_1,
    FORMAT_1_GRACE,
    FORMAT_1_LIMITS,
    FORMAT_1_SEALED,
    FORMAT_1_OWED,
    FORMAT_1_CORRECTIONS,
    FORMAT_1_DOOR,
    FORMAT_1_TERMS,
    FORMAT_1_PROVIDER,
    FORMAT_1_EXCHANGE,
    super::baskets::FORMAT_1_BASKETS,
    super::cash::FORMAT_1_CASH,
    FORMAT_1_LINES,
    super::late::FORMAT_1_COUNTER,
    super::halls::FORMAT_1_HALLS,
    super::imports::FORMAT_1_IMPORTS,
    super::programme::FORMAT_1_PROGRAMME,
    super::waiting::FORMAT_1_WAITING,
    super::reissues::FORMAT_1_PERSONS,
];

pub(super) fn folded(sample: &str) -> Show {
    folded_as(sample)
}

pub(super) fn folded_as<A: Aggregate>(sample: &str) -> A {
    let entries = (1..).zip(sample.lines());
    let show = entries.fold(None, |show, (seq, line)| {
        let groups = decode(1, line.as_bytes()).unwrap_or_else(|e| panic!("entry {seq}: {e}"));
        A::fold(show, seq, &groups).unwrap()
    });
    show.unwrap()
}

#[test]
fn format_1_still_folds() {
    let show = folded(FORMAT_1);
    let status = |s: ReservationStatus| show.sales.reservations.values().filter(|r| r.status == s).count();
    assert_eq!(status(ReservationStatus::Paid), 2);
    assert_eq!(status(ReservationStatus::Canceled), 2);
    assert_eq!(status(ReservationStatus::Expired), 2);
    assert_eq!(status(ReservationStatus::Refunded), 1);
    assert_eq!(show.sales.refunds.len(), 4);
}

/// A second sample of format 1, with a reservation that expired while no process led the show.
const FORMAT_1_GRACE: &str = include_str!("format_1_grace.jsonl");

#[test]
fn a_grace_in_format_1_still_folds() {
    let show = folded(FORMAT_1_GRACE);
    let [held] = &show.sales.reservations.values().collect::<Vec<_>>()[..] else { panic!("one") };
    assert_eq!(held.status, ReservationStatus::Reserved);
    assert_eq!(held.expires_at.time(), show.sales.led_at.time() + SignedDuration::from_secs(60));
}

/// A third sample of format 1, with data about limits: the digest of the client address, the start of
/// repeated holds, and waived rules.
const FORMAT_1_LIMITS: &str = include_str!("format_1_limits.jsonl");

#[test]
fn limits_in_format_1_still_fold() {
    let show = folded(FORMAT_1_LIMITS);
    let [lapsed, again, staff] = &show.sales.reservations.values().collect::<Vec<_>>()[..] else {
        panic!("three")
    };
    assert_eq!(again.held_since, lapsed.created_at, "the second hold followed the first");
    assert_eq!((lapsed.origin(), again.origin(), staff.origin()), (Some(Origin(7)), Some(Origin(7)), None));
    assert_eq!(show.sales.seats_from(Some(Origin(7))), 1);
    let rules: Vec<Rule> = staff.waivers.iter().map(|waiver| waiver.rule).collect();
    assert_eq!(rules, [Rule::SeatLimit, Rule::SeatLimit]);
    assert!(staff.waivers.iter().all(|waiver| waiver.by.is_some()));
    assert_eq!(staff.seats.len(), 7);
}

/// A fourth sample, with sealed contacts. The third one contains a contact from before they were sealed.
const FORMAT_1_SEALED: &str = include_str!("format_1_sealed.jsonl");

#[test]
fn contacts_in_format_1_still_fold_sealed_or_not() {
    let show = folded(FORMAT_1_SEALED);
    let contacts: Vec<_> = show.sales.reservations.values().map(|r| r.contact.clone()).collect();
    let of = |digest: u8, sealed: &[u8]| Some(Contact::new([digest; 6], sealed));
    assert_eq!(contacts, [of(1, b"one"), of(1, b"other"), of(2, b""), None]);
    assert!(!FORMAT_1_SEALED.contains("\"contact\""), "new entries contain only sealed contacts");

    // Journals from before contacts were sealed contain them in plain text. They are counted, but not shown.
    let show = folded(FORMAT_1_LIMITS);
    let written = show.sales.reservations.values().next().unwrap().contact.clone().unwrap();
    assert_eq!(
        (written.digest(), written.sealed()),
        (Contact::counted("gUEST@EXAMPLE.COM").digest(), &[][..])
    );
    assert!(FORMAT_1_LIMITS.contains(r#""contact":"Guest@example.com""#));
}

/// A fifth sample, in which staff return money that the provider refused to refund.
const FORMAT_1_OWED: &str = include_str!("format_1_owed.jsonl");

#[test]
fn owed_money_in_format_1_still_folds() {
    let journal: Vec<&str> = FORMAT_1_OWED.lines().collect();
    let returned = |entries: &[&str]| {
        let show = folded(&entries.join("\n"));
        let payment = show.sales.payments.values().next_back().unwrap();
        (payment.refunded, payment.refunded_by_provider(), payment.owed())
    };
    assert_eq!(returned(&journal[..journal.len() - 1]), (0, 0, 1), "the provider refused the refund");
    assert_eq!(returned(&journal), (1, 0, 0));
}

#[test]
fn a_contact_that_is_neither_sealed_nor_an_address_is_refused() {
    let line = FORMAT_1_SEALED.lines().nth(1).unwrap();
    assert!(decode(1, line.as_bytes()).is_ok());
    for bad in ["AAAA", "not base64!", ""] {
        let sealed = Contact::new([1; 6], b"one").to_string();
        let altered = line.replace(&sealed, bad);
        assert!(altered != line && decode(1, altered.as_bytes()).is_err(), "{bad}");
    }
}

/// A fifth sample, with corrections of a show that is on sale and of a paid reservation.
const FORMAT_1_CORRECTIONS: &str = include_str!("format_1_corrections.jsonl");

#[test]
fn corrections_in_format_1_still_fold() {
    let show = folded(FORMAT_1_CORRECTIONS);
    let facts = &show.plan.facts;
    assert_eq!((facts.title.as_str(), facts.runtime_min), ("The Wizard of Oz (restored)", 112));
    assert_eq!((facts.time_zone.as_str(), facts.cinema_name.as_str()), ("Europe/Paris", "Lichtburg"));
    assert_eq!((show.plan.price(2, "adult"), facts.rules.max_seats_per_customer), (Some(1_200), None));
    let [paid] = &show.sales.reservations.values().collect::<Vec<_>>()[..] else { panic!("one") };
    let tickets: Vec<_> = paid.tickets().map(|ticket| (ticket.seat, ticket.status)).collect();
    let (valid, void) = (TicketStatus::Valid, TicketStatus::Canceled);
    assert_eq!(tickets, [(2, void), (3, valid), (4, valid)]);
    assert_eq!((paid.total_minor(), show.seats[2].status()), (2_000, SeatStatus::Blocked));
    assert_eq!(paid.contact, Some(Contact::new([3; 6], b"new")));
}

/// A sixth sample, with scans in both directions, an undone scan, and a change of seats by staff.
const FORMAT_1_DOOR: &str = include_str!("format_1_door.jsonl");

#[test]
fn scans_in_format_1_still_fold() {
    let show = folded(FORMAT_1_DOOR);
    assert!(show.plan.facts.rules.re_entry && !folded(FORMAT_1).plan.facts.rules.re_entry);
    let order = show.sales.reservations.values().next().unwrap();
    let [left, undone] = &order.tickets().collect::<Vec<_>>()[..] else { panic!("two") };
    assert!(left.is_outside() && left.passages == 2);
    assert_eq!((undone.status, undone.passages), (TicketStatus::Valid, 0));
    for written in [r#""was":["#, r#""purpose":"exit""#, r#""purpose":"undo""#, r#""reason":"wrong hall""#] {
        assert!(FORMAT_1_DOOR.contains(written), "{written}");
    }
}

/// An order under terms of sale. Its receipts are derived, and must stay the same in every release.
const FORMAT_1_TERMS: &str = include_str!("format_1_terms.jsonl");

#[test]
fn terms_in_format_1_still_fold_to_the_same_receipts() {
    let show = folded(FORMAT_1_TERMS);
    let mut lines = Vec::new();
    for receipt in show.sales.receipts_of(&show.sales.reservations.values().next().unwrap()) {
        lines.extend(
            receipt.breakdown.lines.iter().map(|l| (receipt.number, l.kind, l.discount, l.gross, l.tax)),
        );
    }
    let issued = [
        (1, LineKind::Ticket, 300, 1_284, 84),
        (1, LineKind::Item, 0, 464, 74),
        (1, LineKind::Fee, 0, 60, 10),
        (2, LineKind::Ticket, -300, -1_284, -84),
        (2, LineKind::CancellationFee, 0, 642, 42),
    ];
    assert_eq!(lines, issued);
}

/// A payment at a provider that chooses its own ids.
const FORMAT_1_PROVIDER: &str = include_str!("format_1_provider.jsonl");

#[test]
fn a_providers_reference_in_format_1_still_folds() {
    let show = folded(FORMAT_1_PROVIDER);
    let payment = show.sales.payments.values().next().unwrap();
    assert_eq!((payment.status, payment.reference()), (PaymentStatus::Completed, Some("main/pi_1")));
    assert_eq!(payment.dispute(), Some(Dispute { status: DisputeStatus::Lost, charged_back: 1500 }));
}

/// An exchange for two dearer seats, of which one is then canceled.
const FORMAT_1_EXCHANGE: &str = include_str!("format_1_exchange.jsonl");

#[test]
fn an_exchange_in_format_1_still_folds() {
    let show = folded(FORMAT_1_EXCHANGE);
    let payments: Vec<_> =
        show.sales.payments.values().map(|p| (p.refunded, p.transferred(), p.remainder())).collect();
    assert_eq!(payments, [(1_000, 500, 0), (0, 0, 500), (1_000, 0, 500)]);
}

/// An order with added tax: an item is canceled, a seat refunded in part, the other exchanged, and the rest canceled late.
const FORMAT_1_LINES: &str = include_str!("format_1_lines.jsonl");

#[test]
fn credits_in_format_1_still_fold_to_the_same_receipts() {
    let show = folded(FORMAT_1_LINES);
    let mut lines = Vec::new();
    for receipt in show.sales.reservations.values().flat_map(|order| show.sales.receipts_of(&order)) {
        lines.extend(
            receipt.breakdown.lines.iter().map(|l| (receipt.number, l.kind, l.quantity, l.gross, l.tax)),
        );
    }
    let issued = [
        (1, LineKind::Ticket, 2, 3_375, 275),
        (1, LineKind::Item, 2, 1_089, 89),
        (2, LineKind::Item, -1, -545, -45),
        (3, LineKind::Ticket, 0, -300, -25),
        (4, LineKind::Ticket, -1, -1_687, -137),
        (6, LineKind::Ticket, -1, -1_388, -113),
        (6, LineKind::Item, -1, -544, -44),
        (6, LineKind::CancellationFee, 0, 694, 57),
        (5, LineKind::Ticket, 1, 1_687, 137),
    ];
    assert_eq!(lines, issued);
}

/// The sample must contain every kind of event. A new kind needs a new line in the sample.
#[test]
fn the_sample_has_every_kind_of_event() {
    for kind in [
        "led",
        "created",
        "reserved",
        "seats_changed",
        "lapsed",
        "extended",
        "kept_for_counter",
        "delayed",
        "payment_started",
        "payment_prepared",
        "payment_disputed",
        "payment_pending",
        "payment_completed",
        "payment_failed",
        "part_paid",
        "money_returned",
        "exchange_started",
        "exchanged",
        "exchange_declined",
        "transfer_returned",
        "payment_unclaimed",
        "canceled",
        "refund_started",
        "refund_completed",
        "refund_failed",
        "refunded_manually",
        "cash_owed",
        "handout_reversed",
        "checked_in",
        "retaken",
        "blocked",
        "unblocked",
        "rescheduled",
        "on_sale_changed",
        "show_canceled",
        "facts_corrected",
        "prices_changed",
        "terms_changed",
        "items_changed",
        "items_handed_out",
        "seat_limit_changed",
        "seats_moved",
        "hall_changed",
        "reseated",
        "confirmation_requested",
        "credited",
        "items_canceled",
    ] {
        let written = format!(r#""e":"{kind}""#);
        assert!(ALL.iter().any(|sample| sample.contains(&written)), "{kind}");
    }
}

#[test]
fn damaged_entries_are_rejected() {
    let whole = encode(&Stage::new().journal[0]);
    assert!(decode(FORMAT, &whole).is_ok());
    assert!(decode(FORMAT + 1, &whole).is_err());
    assert!(decode(0, &whole).is_err());
    for cut in 1..whole.len() {
        assert!(decode(FORMAT, &whole[..cut]).is_err(), "cut at {cut}");
    }
}

#[test]
fn the_creation_of_a_show_is_written_as_in_the_samples() {
    for sample in ALL {
        let first = sample.lines().next().unwrap();
        assert_eq!(String::from_utf8(encode(&decode(1, first.as_bytes()).unwrap())).unwrap(), first);
    }
}

/// Reads back what it writes. `MARQUEE_WRITE_SAMPLE=path cargo test -p domain write_sample` stores it as new samples.
#[test]
fn write_sample() {
    let mut stage = Stage::new();
    let people: Vec<UserId> = (0..5).map(|_| UserId::new()).collect();
    let (bought, _) = stage.buy(people[0], &["A3", "A4"]);
    let ticket = stage.ticket(bought);
    stage.execute(ShowCommand::CheckIn(CheckIn { ticket, nonce: "n".into(), at: None, force: false }));
    let (canceled, _) = stage.buy(people[1], &["B1"]);
    stage.cancel(canceled, None, false).unwrap();
    let back = stage.state.sales.refunds.keys().next().unwrap();
    stage.execute(SalesCommand::SettleRefund { refund: back, failed: None });
    let (_, payment) = stage.buy(people[2], &["B2"]);
    let id = stage.refund(payment, Some(1), NamedLines::default()).unwrap();
    stage.execute(SalesCommand::SettleRefund { refund: id, failed: Some("no".into()) });
    stage.refund(payment, None, NamedLines::default()).unwrap();
    let changed = stage.reserve(people[3], &["B3"]).unwrap();
    let seats = vec![("B4".to_owned(), None)];
    stage.execute(ShowCommand::ChangeSeats(ChangeSeats { reservation: changed, seats, by_staff: false }));
    let late = stage.reserve(people[4], &["B1"]).unwrap();
    let payment = stage.start_payment(late, Method::Online).unwrap();
    stage.settle(payment, Outcome::Pending);
    stage.settle(payment, Outcome::Failed { reason: "x".into(), declined: true });
    stage.pass(700);
    let other = stage.reserve(people[3], &["B1"]).unwrap();
    stage.settle(payment, Outcome::Completed);
    stage.cancel(other, None, false).unwrap();
    let again = stage.reserve(people[4], &["B1"]).unwrap();
    let payment = stage.start_payment(again, Method::Card).unwrap();
    stage.settle(payment, Outcome::Failed { reason: "x".into(), declined: false });
    stage.pass(700);
    stage.settle(payment, Outcome::Completed);
    let seats = vec!["B4".to_owned()];
    stage.execute(ShowCommand::Block { seats: seats.clone(), reason: "broken".into() });
    stage.execute(ShowCommand::Unblock { seats });
    let starts_at = Some(start() + SignedDuration::from_hours(30));
    stage.execute(ShowCommand::ChangeShow(ChangeShow {
        starts_at,
        on_sale_at: Some(None),
        ..ChangeShow::default()
    }));
    stage.execute(ShowCommand::CancelShow { reason: "no power".into() });
    write(&stage, "");
    write(&limits(), ".limits");
    write(&sealed(), ".sealed");
    write(&corrections(), ".corrections");
    write(&owed(), ".owed");
    write(&door(), ".door");
}

fn corrections() -> Stage {
    let mut stage = Stage::new();
    let (reservation, _) = stage.buy(UserId::new(), &["A3", "A4"]);
    stage.execute(ShowCommand::CorrectFacts(CorrectableFacts {
        title: Some("The Wizard of Oz (restored)".into()),
        runtime_min: Some(112),
        time_zone: Some("Europe/Paris".into()),
        ..CorrectableFacts::default()
    }));
    let mut prices = facts().prices;
    prices[0].amount = 1_200;
    let (prices, max_seats_per_customer) = (Some(prices), Some(None));
    stage.execute(ShowCommand::ChangeShow(ChangeShow {
        prices,
        max_seats_per_customer,
        ..ChangeShow::default()
    }));
    let moves = vec![("A3".into(), "B1".into())];
    let (reason, chance) = ("broken".into(), stage.chance());
    stage.execute(ShowCommand::MoveSeats(MoveSeats {
        reservation,
        moves,
        reason,
        blocks_old: true,
        by_staff: true,
        chance,
    }));
    let contact = Some(Contact::new([3; 6], b"new"));
    stage.execute(ShowCommand::RequestConfirmation { reservation, contact });
    stage
}

fn owed() -> Stage {
    let mut stage = Stage::new();
    let (_, payment) = stage.buy(UserId::new(), &["B2"]);
    let id = stage.refund(payment, Some(1), NamedLines::default()).unwrap();
    stage.execute(SalesCommand::SettleRefund { refund: id, failed: Some("no".into()) });
    stage.execute(SalesCommand::RefundManually(ManualRefund {
        payment,
        amount: None,
        reason: "cash".into(),
        in_cash: false,
    }));
    stage
}

fn door() -> Stage {
    let mut stage = Stage::of(facts_with(|rules| rules.re_entry = true));
    let staff = Some(UserId::new());
    let order = stage.reserve(UserId::new(), &["B1", "B2"]).unwrap();
    let seats = ["B2", "B3"].map(|name| (name.to_owned(), None)).into();
    let change = ShowCommand::ChangeSeats(ChangeSeats { reservation: order, seats, by_staff: true }).into();
    stage.submit(CommandRequest { command: change, by: staff, key: None, trace: None, from: None });
    let payment = stage.start_payment(order, Method::Card).unwrap();
    stage.settle(payment, Outcome::Completed);
    let tickets: Vec<TicketId> =
        stage.state.sales.reservations.get(&order).unwrap().tickets().map(|ticket| ticket.id).collect();
    let [ticket, mistaken] = tickets[..] else { panic!("two") };
    let enter = |ticket, nonce: &str| CheckIn { ticket, nonce: nonce.into(), at: None, force: false };
    stage.execute(ShowCommand::CheckIn(enter(ticket, "in")));
    stage.execute(ShowCommand::Exit(Exit { ticket, nonce: "out".into(), at: None }));
    stage.execute(ShowCommand::CheckIn(enter(mistaken, "mistake")));
    let (nonce, reason) = ("undo".into(), "wrong hall".into());
    stage.execute(ShowCommand::UndoScan(UndoScan { ticket: mistaken, nonce, reason }));
    stage
}

fn sealed() -> Stage {
    let mut stage = Stage::new();
    let wanted = |seat: &str, contact: Option<Contact>| Wanted { contact, ..Wanted::seats(&[seat]) };
    for (seat, contact) in [
        ("B1", Some(Contact::new([1; 6], b"one"))),
        ("B2", Some(Contact::new([1; 6], b"other"))),
        ("B3", Some(Contact::new([2; 6], b""))),
        ("B4", None),
    ] {
        stage.reserve_with(wanted(seat, contact)).unwrap();
    }
    stage
}

fn write(stage: &Stage, suffix: &str) {
    let lines: Vec<String> =
        stage.journal.iter().map(|groups| String::from_utf8(encode(groups)).unwrap()).collect();
    for (line, groups) in lines.iter().zip(&stage.journal) {
        assert_eq!(&decode(FORMAT, line.as_bytes()).unwrap(), groups);
    }
    if let Ok(path) = std::env::var("MARQUEE_WRITE_SAMPLE") {
        std::fs::write(path + suffix, lines.join("\n") + "\n").unwrap();
    }
}

fn limits() -> Stage {
    let mut stage = Stage::new();
    let (customer, staff) = (UserId::new(), UserId::new());
    let own = |names: &[&str]| Wanted {
        customer: Some(customer),
        contact: Some(Contact::counted("Guest@example.com")),
        origin: Some(Origin(7)),
        ..Wanted::seats(names)
    };
    stage.reserve_with(own(&["B4"])).unwrap();
    stage.pass(601);
    stage.reserve_with(own(&["B4"])).unwrap();
    let group = Wanted { staff: Some(staff), ..Wanted::seats(&["A1", "A2", "A3", "A4", "B1", "B2"]) };
    let group = stage.reserve_with(Wanted { customer: Some(customer), ..group }).unwrap();
    let seats = ["A1", "A2", "A3", "A4", "B1", "B2", "B3"].map(|name| (name.to_owned(), None)).into();
    let change = ShowCommand::ChangeSeats(ChangeSeats { reservation: group, seats, by_staff: true }).into();
    stage.submit(CommandRequest { command: change, by: Some(staff), key: None, trace: None, from: None });
    stage
}
