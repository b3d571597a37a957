//! Charges at the provider for which no webhook arrived, compared with a show on a real Postgres.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};

use common::{JournalId, Money, PaymentId, RefundId, ReservationId, ShowId, clock};
use domain::work::{Charge, ChargeStatus, ProviderError, Refunded};
use domain::{
    CommandRequest, Event, Method, Outcome, Payment, PaymentStatus, SalesCommand, Show, StartPayment,
};
use engine::leaders::CommandResult;
use engine::testing::{database, owned_by, reserve_seat, show};
use jiff::{SignedDuration, Timestamp};

use crate::runtime::app::App;
use crate::runtime::providers::{Changes, ChargeOptions, ListedCharge, Provider, Target};
use crate::sales::payments::provider_comparison::{Verdict, verdict};
use crate::sales::payments::{Differences, ProviderComparison};
use crate::testing::process_by;

#[derive(Clone, Default)]
struct Books(Arc<Mutex<BTreeMap<PaymentId, ListedCharge>>>, Arc<AtomicBool>);

impl Books {
    /// While this is set, refunds time out.
    fn falls_silent(&self, is_silent: bool) {
        self.1.store(is_silent, Ordering::Relaxed);
    }

    fn has(&self, id: PaymentId, amount: i64, refunded: i64) {
        let (status, changed_at) = (ChargeStatus::Succeeded, clock::now());
        let currency = "EUR".parse().unwrap();
        let listed = ListedCharge {
            reference: None,
            is_disputed: false,
            id: id.to_string(),
            status,
            amount,
            refunded,
            currency,
            changed_at,
        };
        self.0.lock().unwrap().insert(id, listed);
    }

    fn refunded(&self, id: PaymentId) -> i64 {
        self.0.lock().unwrap()[&id].refunded
    }
}

#[tonic::async_trait]
impl Provider for Books {
    async fn charge(&self, _: Target<'_>, _: Money, _: ChargeOptions<'_>) -> Result<Charge, ProviderError> {
        panic!("the comparison must not charge")
    }

    async fn find(&self, Target { id, .. }: Target<'_>) -> Result<Option<Charge>, ProviderError> {
        let books = self.0.lock().unwrap();
        let charge = |listed: &ListedCharge| Charge {
            id: listed.id.clone(),
            status: listed.status,
            reason: None,
            action_url: None,
        };
        Ok(books.get(&id).map(charge))
    }

    async fn cancel(&self, _: Target<'_>, _: Money) -> Result<Option<Charge>, ProviderError> {
        panic!("the comparison must not cancel")
    }

    async fn refund(
        &self,
        _: RefundId,
        Target { id, .. }: Target<'_>,
        amount: Money,
    ) -> Result<Refunded, ProviderError> {
        if self.1.load(Ordering::Relaxed) {
            return Err(ProviderError::Unknown("no answer".into()));
        }
        self.0.lock().unwrap().get_mut(&id).unwrap().refunded += amount.amount;
        Ok(Refunded::Done)
    }

    async fn find_refund(&self, _: RefundId, _: Target<'_>) -> Result<Option<Refunded>, ProviderError> {
        Ok(None)
    }

    /// One charge per page.
    async fn changed(&self, since: Timestamp, after: Option<String>) -> Result<Changes, ProviderError> {
        let books = self.0.lock().unwrap();
        let at = after.map_or(0, |after| after.parse().unwrap());
        let charges = books.values().skip(at).take(1).filter(|listed| listed.changed_at >= since).cloned();
        let next = (at + 1 < books.len()).then(|| (at + 1).to_string());
        Ok(Changes { charges: charges.collect(), next, has_gap: false })
    }
}

async fn execute(app: &App, journal: JournalId, command: SalesCommand) {
    let request = CommandRequest { command, by: None, key: None, trace: None, from: None };
    let (_, answer) = app.engine.leaders.execute(journal, request).await.unwrap();
    assert!(matches!(answer, CommandResult::Done { .. }), "{answer:?}");
}

/// Starts a payment for a seat. Returns its id and amount.
async fn begun(app: &App, show: ShowId, seat: &str) -> (PaymentId, i64) {
    let (_, answer) = app.engine.leaders.execute(show, reserve_seat(show, seat, None)).await.unwrap();
    let CommandResult::Done { group, .. } = answer else { panic!("{answer:?}") };
    let reserved = group.events.iter().find_map(|event| match event {
        Event::Reserved { reservation, .. } => Some(*reservation),
        _ => None,
    });
    let reservation: ReservationId = reserved.unwrap();
    let id = PaymentId::new(show, clock::now(), rand::random());
    let token = Some("tok".to_owned());
    let chance = rand::random();
    let start = StartPayment { id, reservation, method: Method::Card, token, limit: None, chance };
    execute(app, id.journal(), SalesCommand::StartPayment(start)).await;
    let handle = app.engine.leaders.get(show).await.unwrap();
    (id, handle.read(|show| show.sales.payments.get(&id).unwrap().amount))
}

async fn settled(app: &App, id: PaymentId, outcome: Outcome) {
    let show = id.journal();
    let refund = RefundId::new(show, clock::now(), rand::random());
    let chance = rand::random();
    execute(app, id.journal(), SalesCommand::SettlePayment { payment: id, outcome, chance, refund }).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn unrecorded_charges_are_found_and_unexplained_differences_are_counted() {
    let (_server, url) = database(false).await;
    let books = Books::default();
    let app = process_by(&url, 1, Box::new(books.clone()));
    let id = show(&app.engine).await;
    // The webhook of this payment was lost.
    let (open, price) = begun(&app, id, "A1").await;
    books.has(open, price, 0);
    // This payment was journaled as failed, but a replaced leader charged it later. Meanwhile another customer paid
    // for another seat.
    let (late, price) = begun(&app, id, "A2").await;
    settled(&app, late, Outcome::Failed { reason: "provider_timeout".into(), declined: false }).await;
    books.has(late, price, 0);
    let (paid, price) = begun(&app, id, "A3").await;
    settled(&app, paid, Outcome::Completed).await;
    books.has(paid, price, 0);
    // The provider refunded part of this payment without a request from here.
    let (differing, price) = begun(&app, id, "A4").await;
    settled(&app, differing, Outcome::Completed).await;
    books.has(differing, price, 1);
    let stray = PaymentId::new(id, clock::now(), rand::random());
    books.has(stray, price, 0);
    let (elsewhere, now) = (ShowId::new(&crate::testing::region("us")), clock::now());
    owned_by(&app.engine, elsewhere, "us", 1);
    books.has(PaymentId::new(elsewhere, now, rand::random()), price, 0);

    let mut sweep = ProviderComparison::new(app.clone());
    let young = sweep.pass(clock::now() - SignedDuration::from_mins(1)).await.unwrap();
    assert_eq!(young, Differences::default(), "young payments are not compared");
    let found = sweep.pass(clock::now()).await.unwrap();
    assert_eq!(found, Differences { not_journaled: 2, stray: 1, differing: 1 });
    let handle = app.engine.leaders.get(id).await.unwrap();
    for payment in [open, late] {
        let (status, unclaimed, refunded) = handle
            .read(|show| show.sales.payments.get(&payment).map(|p| (p.status, p.unclaimed, p.refunded)))
            .unwrap();
        assert_ne!(status, PaymentStatus::Failed);
        assert_ne!(status, PaymentStatus::Pending);
        // The seat was either still available, or the whole amount was refunded.
        assert_eq!(refunded, if unclaimed { price } else { 0 });
        assert_eq!(books.refunded(payment), refunded);
    }
    assert_eq!(books.refunded(stray), price, "a payment without a reservation is refunded");
    assert_eq!(books.refunded(differing), 1, "differing amounts are left to an operator");
    let returned = |show: &Show| show.sales.strays.iter().copied().collect::<Vec<_>>();
    assert_eq!(handle.read(returned), [stray], "the journal contains the refund");
    let again = sweep.pass(clock::now()).await.unwrap();
    assert_eq!(again, Differences { not_journaled: 0, stray: 0, differing: 1 });
}

#[tokio::test(flavor = "multi_thread")]
async fn an_unknown_charge_is_refunded_once_under_one_key_despite_retries() {
    let (_server, url) = database(false).await;
    let books = Books::default();
    let app = process_by(&url, 1, Box::new(books.clone()));
    let id = show(&app.engine).await;
    let stray = PaymentId::new(id, clock::now(), rand::random());
    books.has(stray, 700, 0);
    let mut sweep = ProviderComparison::new(app.clone());
    books.falls_silent(true);
    for _ in 0..2 {
        assert_eq!(sweep.pass(clock::now()).await.unwrap().stray, 1);
        assert_eq!(books.refunded(stray), 0);
    }
    let seq = app.engine.leaders.get(id).await.unwrap().read(|show| show.head.seq);
    books.falls_silent(false);
    for _ in 0..2 {
        sweep.pass(clock::now()).await.unwrap();
        assert_eq!(books.refunded(stray), 700);
    }
    let handle = app.engine.leaders.get(id).await.unwrap();
    assert_eq!(
        handle.read(|show| (show.head.seq, show.sales.strays.len())),
        (seq, 1),
        "it is journaled only once"
    );
}

#[test]
fn a_pending_refund_is_not_a_difference() {
    let listed = |status, amount, refunded| ListedCharge {
        reference: None,
        is_disputed: false,
        id: String::new(),
        status,
        amount,
        refunded,
        currency: "EUR".parse().unwrap(),
        changed_at: clock::now(),
    };
    let succeeded = |amount, refunded| listed(ChargeStatus::Succeeded, amount, refunded);
    assert_eq!(verdict(None, false, &listed(ChargeStatus::Pending, 5, 0)), Verdict::Equal);
    assert_eq!(verdict(None, false, &listed(ChargeStatus::Canceled, 5, 0)), Verdict::Equal);
    assert_eq!(verdict(None, false, &succeeded(5, 0)), Verdict::Stray);
    assert_eq!(verdict(None, false, &succeeded(5, 5)), Verdict::Equal, "it was refunded");
    let mut stage = domain::testing::Stage::new();
    let (_, id) = stage.buy(common::UserId::new(), &["A3"]);
    let mut payment: Payment = (*stage.state.sales.payments.get(&id).unwrap()).clone();
    let price = payment.amount;
    assert_eq!(verdict(Some(&payment), false, &succeeded(price, 0)), Verdict::Equal);
    assert_eq!(verdict(Some(&payment), false, &succeeded(price, 1)), Verdict::Differs);
    assert_eq!(verdict(Some(&payment), false, &succeeded(price + 1, 0)), Verdict::Differs);
    payment.refunded = 3;
    assert_eq!(verdict(Some(&payment), true, &succeeded(price, 0)), Verdict::Equal);
    assert_eq!(verdict(Some(&payment), false, &succeeded(price, 0)), Verdict::Differs);
    assert_eq!(verdict(Some(&payment), false, &succeeded(price, 3)), Verdict::Equal);
    payment.status = PaymentStatus::Failed;
    assert_eq!(verdict(Some(&payment), false, &succeeded(price, 0)), Verdict::NotJournaled);
}
