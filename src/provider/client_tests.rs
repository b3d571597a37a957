//! The client of the regional service against this provider, through HTTP. The tokens select the faults.

use std::time::Duration;

use common::config::Secret;
use common::{CinemaId, Money, PaymentId, RefundId, RegionName, ShowId, clock};
use domain::work::{Charge, ChargeStatus, ProviderError, Refunded};
use domain::{Dispute, DisputeStatus};
use jiff::Timestamp;
use regional::runtime::providers::{ChargeOptions, HttpProvider, Provider as _, Sale, Target};

use super::tests::{KEY, Provider};

fn client(provider: &Provider, key: &str) -> HttpProvider {
    HttpProvider::new(&provider.url, Secret::new(key), Duration::from_secs(5)).unwrap()
}

fn ids() -> (PaymentId, RefundId) {
    let home: RegionName = "eu".parse().unwrap();
    let (show, now) = (ShowId::new(&home), clock::now());
    (PaymentId::new(show, now, 1), RefundId::new(show, now, 2))
}

fn card(token: &str) -> ChargeOptions<'_> {
    ChargeOptions { token, return_url: None }
}

fn euros(amount: i64) -> Money {
    Money::new(amount * 100, "EUR".parse().unwrap())
}

#[tokio::test]
async fn errors_state_whether_a_charge_may_have_taken_effect() {
    let provider = Provider::start(Vec::new()).await;
    let client = client(&provider, KEY);
    let status = |charge: Option<Charge>| charge.map(|charge| charge.status);
    let (id, _) = ids();
    assert!(matches!(
        client.charge(id.into(), euros(10), card("tok_busy")).await,
        Err(ProviderError::Busy(pause)) if pause == Duration::from_secs(1)
    ));
    assert_eq!(status(client.find(id.into()).await.unwrap()), None, "a busy provider charges nothing");
    assert_eq!(
        client.charge(id.into(), euros(10), card("tok_busy")).await.unwrap().status,
        ChargeStatus::Succeeded
    );

    let (id, _) = ids();
    let conflict = client.charge(id.into(), euros(10), card("tok_in_progress")).await;
    assert!(matches!(conflict, Err(ProviderError::Unknown(_))), "{conflict:?}");
    assert_eq!(status(client.find(id.into()).await.unwrap()), Some(ChargeStatus::Succeeded));

    let (id, _) = ids();
    assert_eq!(
        client.charge(id.into(), euros(10), card("tok_abandoned")).await.unwrap().status,
        ChargeStatus::Pending
    );
    assert_eq!(client.cancel(id.into(), euros(10)).await.unwrap().unwrap().status, ChargeStatus::Canceled);
    let refused = client.charge(ids().0.into(), euros(0), card("tok_ok")).await;
    assert!(matches!(refused, Err(ProviderError::Refused(_))), "{refused:?}");

    let denied = self::client(&provider, "another key").find(id.into()).await;
    assert!(matches!(denied, Err(ProviderError::Denied(_))), "{denied:?}");
    provider.stop.cancel();
}

#[tokio::test]
async fn refunds_can_be_late_refused_and_returned() {
    let provider = Provider::start(Vec::new()).await;
    let client = client(&provider, KEY);
    let closed = || Refunded::Failed("expired_or_canceled_card".into());
    for (token, first, last) in [
        ("tok_ok", Refunded::Done, Refunded::Done),
        ("tok_refund_late", Refunded::Pending, Refunded::Done),
        ("tok_refund_returned", Refunded::Pending, closed()),
        ("tok_refund_refused", closed(), closed()),
    ] {
        let (payment, refund) = ids();
        client.charge(payment.into(), euros(10), card(token)).await.unwrap();
        assert_eq!(client.find_refund(refund, payment.into()).await.unwrap(), None);
        assert_eq!(client.refund(refund, payment.into(), euros(4)).await.unwrap(), first, "{token}");
        let deadline = std::time::Instant::now() + Duration::from_secs(20);
        while client.find_refund(refund, payment.into()).await.unwrap() != Some(last.clone()) {
            assert!(std::time::Instant::now() < deadline, "{token}: no outcome");
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
        let changes = client.changed(Timestamp::UNIX_EPOCH, None).await.unwrap();
        let listed = changes.charges.iter().rfind(|listed| listed.id == payment.to_string()).unwrap();
        let refunded = if last == Refunded::Done { 400 } else { 0 };
        assert_eq!((listed.refunded, listed.currency.as_str()), (refunded, "EUR"), "{token}");
    }
    let (payment, refund) = ids();
    let unknown = client.refund(refund, payment.into(), euros(1)).await;
    assert!(matches!(unknown, Err(ProviderError::Refused(_))), "{unknown:?}");
    provider.stop.cancel();
}

#[tokio::test]
async fn a_dispute_prevents_refunds_unless_it_is_won() {
    let provider = Provider::start(Vec::new()).await;
    let client = client(&provider, KEY);
    let rejected = || Refunded::Failed("charge_disputed".into());
    for (status, charged_back, last) in
        [(DisputeStatus::Won, 0, Refunded::Done), (DisputeStatus::Lost, 1000, rejected())]
    {
        let (payment, refund) = ids();
        let charge = client.charge(payment.into(), euros(10), card("tok_disputed")).await.unwrap();
        assert_eq!(charge.status, ChargeStatus::Succeeded);
        let open = Some(Dispute { status: DisputeStatus::Open, charged_back: 0 });
        let deadline = std::time::Instant::now() + Duration::from_secs(20);
        while client.find_dispute(payment.into()).await.unwrap() != open {
            assert!(std::time::Instant::now() < deadline, "no dispute opened");
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
        let changes = client.changed(Timestamp::UNIX_EPOCH, None).await.unwrap();
        assert!(changes.charges.iter().rfind(|listed| listed.id == charge.id).unwrap().is_disputed);
        assert_eq!(client.refund(refund, payment.into(), euros(4)).await.unwrap(), rejected());

        let end = common::https::client()
            .build()
            .unwrap()
            .post(format!("{}/v1/charges/{payment}/dispute", provider.url));
        let end = end.bearer_auth(KEY).json(&serde_json::json!({ "status": status }));
        end.send().await.unwrap().error_for_status().unwrap();
        let ended = Some(Dispute { status, charged_back });
        assert_eq!(client.find_dispute(payment.into()).await.unwrap(), ended);
        assert_eq!(client.refund(ids().1, payment.into(), euros(4)).await.unwrap(), last);
    }
    provider.stop.cancel();
}

#[tokio::test]
async fn each_company_gets_the_payout_of_its_own_cinemas() {
    let provider = Provider::start(Vec::new()).await;
    let home: RegionName = "eu".parse().unwrap();
    let (listed, other) = (CinemaId::new(&home), CinemaId::new(&home));
    let client = client(&provider, KEY).with_accounts([("north".to_owned(), vec![listed])].into());
    for (cinema, amount) in [(listed, euros(10)), (other, euros(20))] {
        let (id, refund) = ids();
        let sale = Sale {
            payment: id,
            amount,
            cinema,
            company: common::CompanyId::FIRST,
            title: String::new(),
            booking: String::new(),
            started_at: Timestamp::UNIX_EPOCH,
            deadline: Default::default(),
            payer: Default::default(),
        };
        let reference =
            client.prepare(&sale, card("tok_ok")).await.unwrap().map(|prepared| prepared.reference);
        assert_eq!(reference.is_some(), cinema == listed);
        let payment = Target { id, reference: reference.as_deref() };
        client.charge(payment, amount, card("tok_ok")).await.unwrap();
        assert_eq!(client.refund(refund, payment, euros(1)).await.unwrap(), Refunded::Done);
    }
    let pay_out = common::https::client()
        .build()
        .unwrap()
        .post(format!("{}/v1/payouts", provider.url))
        .bearer_auth(KEY);
    pay_out.send().await.unwrap().error_for_status().unwrap();
    let payouts = client.payouts(Timestamp::MIN..Timestamp::MAX).await.unwrap();
    let mut payouts: Vec<_> =
        payouts.iter().map(|payout| (payout.account.as_str(), payout.amount.amount)).collect();
    payouts.sort_unstable();
    // The provider keeps 2% of each charge.
    assert_eq!(payouts, [("north", 880), ("test", 1860)]);
}
