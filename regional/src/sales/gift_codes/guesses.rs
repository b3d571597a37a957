//! Limits the attempts with codes of imported cards. They may be short or consecutive, so that guesses succeed; and
//! accounts are free. So every different code counts, also a right one, for the account and for its network address. Wrong
//! ones also count for the company, which bounds what many addresses together can try.
//!
//! Staff are not counted here, so the counter accepts these cards even while somebody guesses.

use std::collections::{BTreeSet, HashMap};
use std::net::IpAddr;
use std::sync::{Mutex, PoisonError};

use common::{CompanyId, Problem, UserId};
use domain::gift_book::CodeDigest;
use jiff::Timestamp;

use crate::runtime::origin::{is_public, subscriber};

const HOUR_SECS: i64 = 3_600;

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Counted {
    Account(Option<UserId>),
    Address(IpAddr),
    Company(CompanyId),
}

impl Counted {
    fn codes_per_hour(self) -> usize {
        match self {
            Self::Account(_) => 10,
            Self::Address(_) => 30,
            Self::Company(_) => 300,
        }
    }
}

pub struct Guess {
    pub account: Option<UserId>,
    pub address: Option<IpAddr>,
    pub company: CompanyId,
    pub code: CodeDigest,
    pub is_right: bool,
}

/// The codes that this process has seen in the present hour. A refused guess is not stored, which bounds the memory.
#[derive(Default)]
pub struct Guesses(Mutex<(i64, HashMap<Counted, BTreeSet<CodeDigest>>)>);

impl Guesses {
    /// Fails if the caller must not learn whether the guess is right.
    pub fn admit(&self, guess: &Guess, now: Timestamp) -> Result<(), Problem> {
        let mut window = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let hour = now.as_second() / HOUR_SECS;
        if window.0 != hour {
            *window = (hour, HashMap::new());
        }
        let (seen, account, company) =
            (&mut window.1, Counted::Account(guess.account), Counted::Company(guess.company));
        // A customer looks a card up, and then pays with it.
        if seen.get(&account).is_some_and(|codes| codes.contains(&guess.code)) {
            return Ok(());
        }
        let address =
            guess.address.filter(|address| is_public(*address)).map(subscriber).map(Counted::Address);
        let all = [Some(account), address, Some(company)].into_iter().flatten();
        if all.clone().any(|counted| seen.get(&counted).map_or(0, BTreeSet::len) >= counted.codes_per_hour())
        {
            let wait = (HOUR_SECS - now.as_second() % HOUR_SECS).try_into().unwrap_or(60);
            return Err(Problem::too_many(
                "too-many-codes",
                "too many codes; use the card at the counter",
                wait,
            ));
        }
        for counted in all.filter(|counted| *counted != company || !guess.is_right) {
            let codes = seen.entry(counted).or_default();
            if codes.insert(guess.code) && counted == company && codes.len() == company.codes_per_hour() {
                tracing::warn!(company = %guess.company, "somebody guesses the codes of imported gift cards");
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn new_accounts_and_addresses_do_not_give_more_guesses_than_the_company_has() {
        let (guesses, company, now) = (Guesses::default(), CompanyId::new(), Timestamp::UNIX_EPOCH);
        let guess = |address: u8, code: u128| Guess {
            account: Some(UserId::new()),
            address: Some([203, 0, 113, address].into()),
            company,
            code: CodeDigest(code.to_be_bytes()),
            is_right: false,
        };
        let admitted = |address: u8| {
            let codes = (0..50).map(|n| u128::from(address) * 100 + n);
            codes.filter(|code| guesses.admit(&guess(address, *code), now).is_ok()).count()
        };
        assert_eq!(admitted(0), 30);
        assert_eq!((1..20).map(admitted).sum::<usize>(), 270);
        let right = Guess { is_right: true, ..guess(99, 7) };
        assert!(guesses.admit(&right, now).is_err(), "a right guess looks like a wrong one");
        assert!(guesses.admit(&right, Timestamp::from_second(HOUR_SECS).unwrap()).is_ok());
    }
}
