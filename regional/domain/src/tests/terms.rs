//! Examples of cancellation tiers, categories by channel, several taxes on a line, and the tax of one show.

use serde_json::{Value, json};

use super::*;
use crate::exchange::{ExchangeCommand, appraise};

const HOUR: i64 = 3_600;

fn terms_in(currency: &str, terms: Value) -> Terms {
    serde_json::from_value::<Terms>(terms).unwrap().validated(currency.parse().unwrap(), "").unwrap()
}

/// A show whose standard seats cost `price` for adults. It starts in 24 hours.
fn stage_with(currency: &str, price: i64, terms: Value) -> Stage {
    let mut facts = Created { terms: terms_in(currency, terms).stored(), ..facts() };
    (facts.currency, facts.prices[0].amount) = (currency.parse().unwrap(), price);
    Stage::of(facts)
}

fn set_terms(stage: &mut Stage, terms: Value) -> Decision {
    let terms = Some(terms_in(stage.state.plan.facts.currency.as_str(), terms).stored());
    stage.execute(ShowCommand::ChangeShow(ChangeShow { terms, ..ChangeShow::default() }))
}

/// What a customer gets back for canceling seats this long before the start.
fn refund_at(stage: &mut Stage, id: ReservationId, seats: &[&str], secs: i64) -> Result<i64, Refusal> {
    stage.now = stage.state.starts_at - SignedDuration::from_secs(secs);
    let paid = stage.state.sales.paid_minor(stage.reservation(id));
    stage.cancel(id, Some(seats), false)?;
    Ok(paid - stage.state.sales.paid_minor(stage.reservation(id)))
}

fn tiers(currency: &str, fee: i64) -> Value {
    let fee = json!({"amount": fee, "currency": currency});
    json!({"refund_tiers": [
        {"until_secs_before_start": 12 * HOUR, "percent": 100},
        {"until_secs_before_start": 3 * HOUR, "percent": 100, "fee_per_ticket": fee},
        {"until_secs_before_start": 0, "percent": 75, "fee_per_ticket": fee},
    ]})
}

#[test]
fn the_first_tier_that_fits_takes_its_share_and_its_fee() {
    for (currency, price, fee, secs, refund) in [
        ("EUR", 1_250, 150, 12 * HOUR, Ok(2_500)),
        ("EUR", 1_250, 150, 12 * HOUR - 1, Ok(2_200)),
        ("EUR", 1_250, 150, 3 * HOUR - 1, Ok(1_575)),
        ("EUR", 1_250, 150, -1, Err(Refusal::RefundWindowClosed)),
        ("EUR", 100, 150, 3 * HOUR, Ok(0)),
        ("EUR", 160, 150, 0, Ok(0)),
        ("JPY", 1_901, 200, 60, Ok(2_452)),
        ("KWD", 3_500, 250, 4 * HOUR, Ok(6_500)),
    ] {
        let mut stage = stage_with(currency, price, tiers(currency, fee));
        let (id, _) = stage.buy(UserId::new(), &["A3", "A4"]);
        assert_eq!(refund_at(&mut stage, id, &["A3", "A4"], secs), refund, "{price} {currency} at {secs}");
        assert_eq!(faults(&stage), []);
    }
}

#[test]
fn a_free_ticket_has_no_cancellation_fee_and_staff_charge_none() {
    let mut stage = stage_with("EUR", 1_000, tiers("EUR", 150));
    let (with_companion, _) = stage.buy(UserId::new(), &["A1", "A2"]);
    let (other, _) = stage.buy(UserId::new(), &["A3"]);
    assert_eq!(refund_at(&mut stage, with_companion, &["A1", "A2"], 4 * HOUR), Ok(850));
    stage.cancel(other, None, true).unwrap();
    assert_eq!(stage.state.sales.paid_minor(stage.reservation(other)), 0);
}

#[test]
fn an_order_keeps_the_tiers_under_which_it_was_made() {
    let mut stage = Stage::new();
    let (without_terms, _) = stage.buy(UserId::new(), &["B1"]);
    set_terms(&mut stage, tiers("EUR", 100));
    let (with_fee, _) = stage.buy(UserId::new(), &["B2"]);
    set_terms(&mut stage, json!({"refund_tiers": []}));
    let (final_sale, _) = stage.buy(UserId::new(), &["B3"]);
    set_terms(&mut stage, json!({}));
    for (id, seat, refund) in [
        (without_terms, "B1", Ok(1_500)),
        (with_fee, "B2", Ok(1_400)),
        (final_sale, "B3", Err(Refusal::RefundWindowClosed)),
    ] {
        assert_eq!(refund_at(&mut stage, id, &[seat], 4 * HOUR), refund, "{seat}");
    }
}

fn children_only(channels: Value) -> Value {
    json!({"categories": [{"code": "child", "label": "Child", "channels": channels}]})
}

fn children(seats: &[&str]) -> Vec<(String, Option<String>)> {
    seats.iter().map(|seat| ((*seat).to_owned(), Some("child".to_owned()))).collect()
}

fn not_offered<T>() -> Result<T, Refusal> {
    Err(Refusal::CategoryNotOffered { category: "child".into() })
}

fn request(command: Command, by: UserId) -> CommandRequest {
    CommandRequest { command, by: Some(by), key: None, trace: None, from: None }
}

#[test]
fn a_category_is_reserved_only_in_its_channels() {
    let (customer, employee) = (Some(UserId::new()), Some(UserId::new()));
    for sold in ["online", "counter", "partner"] {
        for (channel, customer, origin, staff) in [
            ("online", customer, None, None),
            ("online", employee, None, employee),
            ("counter", None, None, employee),
            ("partner", None, Some(Origin(1)), None),
        ] {
            let best = SeatSelection::Best { count: 1, kind: None, category: Some("child".into()) };
            for selection in [SeatSelection::Seats(children(&["A3"])), best] {
                let mut stage = stage_with("EUR", 1_000, children_only(json!([sold])));
                let held = stage.reserve_with(Wanted { customer, origin, staff, ..Wanted::new(selection) });
                let expected = if sold == channel { Ok(()) } else { not_offered() };
                assert_eq!(held.map(|_| ()), expected, "sold {sold}, bought {channel}");
            }
        }
    }
}

#[test]
fn a_hold_gets_no_more_tickets_of_a_category_of_other_channels() {
    let (mut stage, customer, employee) = (Stage::new(), UserId::new(), UserId::new());
    // The hold is older than the restriction.
    let reservation = stage.reserve(customer, &["A3"]).unwrap();
    set_terms(&mut stage, children_only(json!(["counter"])));
    let mut change = |seats: &[&str], by: UserId| {
        let change = ChangeSeats { reservation, seats: children(seats), by_staff: by == employee };
        refused(stage.submit(request(ShowCommand::ChangeSeats(change).into(), by)))
    };
    assert_eq!(change(&["A3"], customer), not_offered());
    assert_eq!(change(&["A3"], employee), Ok(()));
    assert_eq!(change(&["A4"], customer), Ok(()));
    assert_eq!(change(&["A3", "A4"], customer), not_offered());
}

#[test]
fn only_staff_exchange_for_a_category_of_the_counter() {
    let mut stage = stage_with("EUR", 1_000, children_only(json!(["counter"])));
    let customer = UserId::new();
    let (old, _) = stage.buy(customer, &["A3"]);
    for (by, expected) in [(customer, not_offered()), (UserId::new(), Ok(()))] {
        let by_staff = by != customer;
        let trade_in =
            Some(appraise(&stage.state, old, None, Some(by), by_staff, stage.now, stage.version).unwrap());
        let reserve = Reserve {
            id: ReservationId::new(stage.state.id(), stage.now, stage.chance()),
            reference: "NEW".into(),
            customer: Some(customer),
            contact: None,
            details: None,
            selection: SeatSelection::Seats(children(&["A4"])),
            items: Vec::new(),
            origin: None,
            by_staff,
            or_for_guest: None,
        };
        let start = ShowCommand::Exchange(Box::new(ExchangeCommand::Start { reserve, trade_in })).into();
        assert_eq!(refused(stage.submit(request(start, by))), expected);
    }
}

fn taxes(rates: &[u32]) -> Value {
    rates
        .iter()
        .zip(["GST", "QST", "City", "Arts"])
        .map(|(ppm, label)| json!({"label": label, "tax_ppm": ppm}))
        .collect()
}

/// The sum of each named tax over the receipts of an order.
fn tax_by_name(stage: &Stage, id: ReservationId) -> Vec<i64> {
    let receipts = stage.state.sales.receipts_of(stage.reservation(id));
    let parts: Vec<TaxPart> =
        receipts.iter().flat_map(|receipt| receipt.breakdown.taxes()).flat_map(|total| total.parts).collect();
    ["GST", "QST"]
        .map(|name| parts.iter().filter(|part| part.label == name).map(|part| part.tax).sum())
        .into()
}

#[test]
fn each_tax_of_a_line_is_rounded_by_itself_and_refunded_completely() {
    for (currency, price, is_added, rates, seats, total, expected) in [
        ("CAD", 1_010, true, [50_000, 99_750], &["A3"][..], 1_162, [51, 101]),
        ("CAD", 1_162, false, [50_000, 99_750], &["A3"], 1_162, [51, 101]),
        ("CAD", 1_010, true, [50_000, 99_750], &["A3", "A4"], 2_322, [101, 201]),
        ("INR", 25_050, true, [90_000, 90_000], &["A3"], 29_560, [2_255, 2_255]),
        ("JPY", 1_900, false, [78_000, 22_000], &["A3", "A4"], 3_800, [269, 76]),
        ("KWD", 3_505, true, [50_000, 15_000], &["A3", "A4"], 7_466, [351, 105]),
    ] {
        let terms = json!({"prices_exclude_tax": is_added, "ticket_tax_ppm": rates.iter().sum::<u32>(), "ticket_taxes": taxes(&rates)});
        let mut stage = stage_with(currency, price, terms);
        let (id, payment) = stage.buy(UserId::new(), seats);
        let case = format!("{price} {currency}, {seats:?}");
        assert_eq!(
            (stage.state.sales.payments[&payment].amount, tax_by_name(&stage, id)),
            (total, expected.into()),
            "{case}"
        );
        for seat in seats {
            stage.cancel(id, Some(&[seat]), false).unwrap();
        }
        assert_eq!(
            (stage.state.sales.payments[&payment].remainder(), tax_by_name(&stage, id)),
            (0, vec![0, 0]),
            "{case}"
        );
        assert_eq!(faults(&stage), [], "{case}");
    }
}

#[test]
fn fees_and_items_have_their_own_taxes() {
    let dollars = |cents: i64| json!({"amount": cents, "currency": "CAD"});
    let terms = json!({
        "prices_exclude_tax": true,
        "ticket_tax_ppm": 149_750,
        "fees": [{"code": "web", "label": "Web", "amount": dollars(150), "per": "order", "channels": ["online"],
                  "refundable": true, "tax_ppm": 50_000, "taxes": taxes(&[50_000])}],
        "items": [{"code": "popcorn", "label": "Popcorn", "price": dollars(1_010), "tax_ppm": 149_750,
                   "taxes": taxes(&[50_000, 99_750])}],
    });
    let mut stage = stage_with("CAD", 1_010, terms);
    let id = stage.reserve(UserId::new(), &["A3"]).unwrap();
    stage.order_items(id, &[("popcorn", 1)]).unwrap();
    let payment = stage.start_payment(id, Method::Card).unwrap();
    stage.settle(payment, Outcome::Completed);
    // The ticket has the same sum as the popcorn, but as one tax.
    assert_eq!(stage.reservation(id).total_minor(), 1_161 + 158 + 1_162);
    assert_eq!(tax_by_name(&stage, id), [8 + 51, 101]);
}

#[test]
fn the_taxes_within_a_gross_amount_are_those_that_were_added() {
    for rates in [&[50_000, 99_750][..], &[90_000, 90_000], &[250_000; 4], &[40_000, 45_000, 3_750], &[0, 1]]
    {
        let terms = terms_in(
            "USD",
            json!({"prices_exclude_tax": true, "ticket_tax_ppm": rates.iter().sum::<u32>(), "ticket_taxes": taxes(rates)}),
        );
        let rate = terms.ticket_rate();
        for net in (-1_500..1_500).chain([100_000_000_007]) {
            let each: Vec<i64> =
                rates.iter().map(|ppm| crate::sales::pricing::tax::added(net, *ppm)).collect();
            assert_eq!(rate.split(net + rate.added(net)), each, "{net} at {rates:?}");
        }
    }
}

#[test]
fn the_rate_of_one_show_outlasts_changes_of_the_card_and_leaves_orders_alone() {
    let mut stage = stage_with("EUR", 1_000, json!({"prices_exclude_tax": true, "ticket_tax_ppm": 70_000}));
    let (before, _) = stage.buy(UserId::new(), &["B1"]);
    let ticket_tax = Some(Some(TaxRate { tax_ppm: 190_000, taxes: Vec::new() }));
    stage.execute(ShowCommand::ChangeShow(ChangeShow { ticket_tax, ..ChangeShow::default() }));
    let card = json!({"prices_exclude_tax": true, "ticket_tax_ppm": 50_000});
    assert_eq!(set_terms(&mut stage, card.clone()), Decision::Already);
    let (own, _) = stage.buy(UserId::new(), &["B2"]);
    let terms = Some(terms_in("EUR", card).stored());
    stage.execute(ShowCommand::ChangeShow(ChangeShow {
        terms,
        ticket_tax: Some(None),
        ..ChangeShow::default()
    }));
    let (after, _) = stage.buy(UserId::new(), &["B3"]);
    assert_eq!([before, own, after].map(|id| stage.reservation(id).total_minor()), [1_605, 1_785, 1_575]);
}

/// Every field that the terms have since platform version 3.
const SAMPLE: &str = include_str!("format_1_more_terms.json");

#[test]
fn the_stored_terms_are_read_and_each_new_field_needs_the_upgrade() {
    let stored: Value = serde_json::from_str(SAMPLE).unwrap();
    assert_eq!(json!(serde_json::from_value::<Terms>(stored.clone()).unwrap()), stored);
    for (field, value) in stored.as_object().unwrap() {
        let terms = serde_json::from_value::<Terms>(json!({field: value})).unwrap().stored();
        let version = if ["prices_exclude_tax", "ticket_tax_ppm"].contains(&field.as_str()) { 2 } else { 3 };
        for event in [
            Event::Created(Box::new(Created { terms: terms.clone(), ..facts() })),
            Event::TermsChanged { terms, was: None },
        ] {
            assert_eq!(event.facts().version, version, "{field}");
        }
    }
}
