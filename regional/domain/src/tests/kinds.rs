//! The facts of events agree with what the fold does, and the facts of commands with the rules of tills. Each
//! kind of journal has its own types of commands and ids.

use std::collections::BTreeSet;

use super::samples::ALL;
use super::*;
use crate::vouchers::{Discount, DiscountType, VoucherCommand};

/// The ids of reservations, payments and refunds.
fn ids(sales: &Sales) -> BTreeSet<String> {
    let reservations = sales.reservations.keys().map(|id| id.to_string());
    let payments = sales.payments.keys().map(|id| id.to_string());
    reservations.chain(payments).chain(sales.refunds.keys().map(|id| id.to_string())).collect()
}

fn own_data(state: &JournalState) -> impl PartialEq {
    let of_show =
        |show: &Show| (show.plan.facts.clone(), show.status, show.starts_at, show.delay_min, show.on_sale_at);
    (state.as_show().map(of_show), state.sales().unwrap().terms().cloned())
}

fn if_new<Id: ToString>(touch: Option<Touch<Id>>) -> Option<String> {
    touch.filter(|touch| touch.is_new).map(|touch| touch.id.to_string())
}

#[test]
fn events_name_what_they_create_and_whether_they_change_the_show() {
    let mut checked = 0;
    for sample in ALL {
        let mut show: Option<JournalState> = None;
        for (seq, line) in (1..).zip(sample.lines()) {
            let groups = decode(1, line.as_bytes()).unwrap();
            let before = show.clone();
            show = JournalState::fold(show, seq, &groups).unwrap();
            let (Some(before), Some(after)) = (&before, &show) else { continue };
            let facts: Vec<_> = groups.iter().flat_map(|group| &group.events).map(Event::facts).collect();
            let sales = after.sales().unwrap();
            let named =
                facts.iter().flat_map(|f| [if_new(f.reservation), if_new(f.payment), if_new(f.refund)]);
            assert_eq!(
                named.flatten().collect::<BTreeSet<_>>(),
                &ids(sales) - &ids(before.sales().unwrap()),
                "{line}"
            );
            assert_eq!(facts.iter().any(|f| f.touches_show), own_data(before) != own_data(after), "{line}");
            for facts in facts {
                let refund = facts.started_refund().map(|id| &sales.refunds[&id]);
                assert_eq!(
                    facts.refunded_payment(),
                    refund.map(|refund| sales.payment_of(refund).id),
                    "{line}"
                );
            }
            checked += 1;
        }
    }
    assert!(checked > 90, "only {checked} entries");
}

#[test]
fn commands_state_whether_they_replace_a_payment_and_may_move_cash() {
    let mut stage = Stage::new();
    let (reservation, payment) = stage.buy(UserId::new(), &["A3"]);
    let (refund, show, now) = (stage.refund_id(), stage.state.id(), stage.now);
    let pay = |method| -> Command {
        SalesCommand::StartPayment(StartPayment {
            id: payment,
            reservation,
            method,
            token: None,
            limit: None,
            chance: 1,
        })
        .into()
    };
    let cancel = |by_staff| ShowCommand::Cancel(Cancel { reservation, seats: None, by_staff, refund }).into();
    let (id, voucher) =
        (types::RedemptionId::new(show, now, 1), types::GiftCodeId::new(facts().cinema.book(), now, 1));
    let discount = Discount { kind: DiscountType::Percent, value: 10 };
    for (command, replaces_payment, cash) in [
        (pay(Method::Cash), true, Some(CashFlow::In)),
        (pay(Method::Card), true, None),
        (cancel(true), true, Some(CashFlow::Out)),
        (cancel(false), true, None),
        (
            SalesCommand::Refund(NewRefund {
                id: refund,
                payment,
                amount: None,
                reason: "x".into(),
                lines: NamedLines::default(),
            })
            .into(),
            false,
            Some(CashFlow::Out),
        ),
        (
            ShowCommand::Voucher(VoucherCommand::Request { id, reservation, voucher, discount }).into(),
            true,
            None,
        ),
        (ShowCommand::Voucher(VoucherCommand::Apply(id)).into(), false, None),
        (ShowCommand::HandOutItems { reservation }.into(), false, None),
    ] {
        assert_eq!(command.facts(), CommandFacts { replaces_payment, cash }, "{command:?}");
    }
}

/// Whether a value of type `T` compiles where a `U` is expected, as it is or with `into()`. The compiler takes the
/// inherent constant if its bound holds, and otherwise that of the trait.
struct Conversion<T, U>(std::marker::PhantomData<(T, U)>);

impl<T: Into<U>, U> Conversion<T, U> {
    const COMPILES: bool = true;
}

trait NoConversion {
    const COMPILES: bool = false;
}

impl<T, U> NoConversion for Conversion<T, U> {}

#[test]
fn the_command_and_the_id_of_one_kind_of_journal_do_not_compile_for_another() {
    macro_rules! for_show_day_and_book {
        ($given:ty as $expected:ident) => {
            [
                Conversion::<$given, <Show as Aggregate>::$expected>::COMPILES,
                Conversion::<$given, <Day as Aggregate>::$expected>::COMPILES,
                Conversion::<$given, <GiftBook as Aggregate>::$expected>::COMPILES,
            ]
        };
    }
    assert_eq!(for_show_day_and_book!(ShowCommand as Command), [true, false, false]);
    assert_eq!(for_show_day_and_book!(DayCommand as Command), [false, true, false]);
    assert_eq!(for_show_day_and_book!(gift_book::BookCommand as Command), [false, false, true]);
    assert_eq!(for_show_day_and_book!(Command as Command), [false; 3]);
    assert_eq!(for_show_day_and_book!(types::ShowId as Id), [true, false, false]);
    assert_eq!(for_show_day_and_book!(types::DayId as Id), [false, true, false]);
    assert_eq!(for_show_day_and_book!(types::BookId as Id), [false, false, true]);
    assert_eq!(for_show_day_and_book!(types::JournalId as Id), [false; 3]);
}
