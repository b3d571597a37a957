//! Counts the declined payments of each account and network address over all shows of this process, so that a test of
//! stolen cards cannot go on in the next show. Each show counts its own too, and keeps that over restarts.

use std::collections::HashMap;
use std::net::IpAddr;
use std::sync::{Mutex, MutexGuard, PoisonError};

use common::UserId;
use domain::Refusal;
use domain::attempts::{
    DECLINES_COUNT_FOR, DECLINES_OF_ACCOUNT, DECLINES_OF_ADDRESS, too_many_recent_declines,
};
use jiff::Timestamp;

use crate::runtime::origin::{is_public, subscriber};

/// A few megabytes.
const MAX_COUNTS: usize = 50_000;

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum Counted {
    Account(UserId),
    Address(IpAddr),
}

impl Counted {
    /// Nothing for a sale by staff or a partner, where one guest must not stop all others.
    pub fn of(customer: Option<UserId>, address: Option<IpAddr>) -> Vec<Self> {
        let address = customer.and(address).filter(|address| is_public(*address)).map(subscriber);
        customer.map(Self::Account).into_iter().chain(address.map(Self::Address)).collect()
    }

    fn limit(self) -> usize {
        match self {
            Self::Account(_) => DECLINES_OF_ACCOUNT,
            Self::Address(_) => DECLINES_OF_ADDRESS,
        }
    }
}

/// The time of the first decline that counts, and the number since.
type Counts = HashMap<Counted, (Timestamp, usize)>;

#[derive(Default)]
pub struct Declines(Mutex<Counts>);

fn is_recent(since: Timestamp, now: Timestamp) -> bool {
    now.duration_since(since) < DECLINES_COUNT_FOR
}

impl Declines {
    fn counts(&self) -> MutexGuard<'_, Counts> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub fn check(&self, payer: &[Counted], now: Timestamp) -> Result<(), Refusal> {
        let counts = self.counts();
        let is_used_up = |counted: &Counted| {
            counts
                .get(counted)
                .is_some_and(|(since, count)| is_recent(*since, now) && *count >= counted.limit())
        };
        if payer.iter().any(is_used_up) { Err(too_many_recent_declines()) } else { Ok(()) }
    }

    pub fn record(&self, payer: &[Counted], now: Timestamp) {
        let mut counts = self.counts();
        if counts.len() >= MAX_COUNTS {
            // The counts nearest to their limits stay.
            let mut least = 0;
            while counts.len() > MAX_COUNTS / 2 {
                counts.retain(|_, (since, count)| is_recent(*since, now) && *count > least);
                least += 1;
            }
        }
        for counted in payer {
            let before = counts.get(counted).copied().filter(|(since, _)| is_recent(*since, now));
            counts.insert(*counted, before.map_or((now, 1), |(since, count)| (since, count + 1)));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::box_office::BoxOffice;

    #[test]
    fn an_address_has_thirty_declines_an_hour_however_many_others_are_counted() {
        let (declines, now) = (Declines::default(), Timestamp::UNIX_EPOCH);
        let from =
            |network: u8| Counted::of(Some(UserId::new()), format!("2001:db8:0:{network:x}::1").parse().ok());
        for network in 0..30 {
            assert!(declines.check(&from(network), now).is_ok());
            declines.record(&from(network), now);
        }
        for other in 0..MAX_COUNTS as u128 {
            declines.record(&[Counted::Account(UserId(uuid::Uuid::from_u128(other)))], now);
        }
        assert!(declines.counts().len() <= MAX_COUNTS);
        assert!(declines.check(&from(255), now).is_err());
        assert!(declines.check(&from(255), now + DECLINES_COUNT_FOR).is_ok());
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn an_account_cannot_go_on_testing_cards_in_another_show() {
        let office = BoxOffice::open().await;
        let customer = office.sign_in("customer");
        let mut attempts = Vec::new();
        for turn in 0..3 {
            let show = engine::testing::show_with(&office.region.app.engine, |_| {}).await;
            let (path, body) =
                (format!("/v1/shows/{show}/reservations"), serde_json::json!({"best": {"count": 1}}));
            let held = customer.send("POST", &path, "hold", body).await;
            for attempt in 0..4 {
                let key = format!("{turn} {attempt}");
                let status = customer.pay(&key, held.id(), "tok_declined").await.status.as_u16();
                assert_eq!(
                    customer.pay(&key, held.id(), "tok_declined").await.status,
                    status,
                    "a repetition"
                );
                attempts.push(status);
            }
        }
        assert_eq!(attempts, [[402; 10].as_slice(), &[429; 2]].concat());
    }
}
