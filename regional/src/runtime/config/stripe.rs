//! The settings `payments.stripe`.

use std::collections::{BTreeMap, HashSet};

use common::config::Secret;
use common::{CinemaId, CompanyId};
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct StripeConfig {
    pub api_url: String,
    /// After this time the outcome of a call is unknown. Card networks need seconds.
    pub timeout_ms: u64,
    /// The origins that a `return_url` may have. Otherwise anyone could create a page at Stripe that has the company's
    /// name and links to their own site. Empty, only with test keys: all.
    pub return_origins: Vec<String>,
    /// One account for each company. Journals contain the names, so a name must not change.
    pub accounts: BTreeMap<String, Account>,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Account {
    pub secret_key: Secret,
    /// Without it, webhooks are rejected. Only test keys may lack it.
    pub webhook_secret: Secret,
    /// The cinemas whose payments this account receives, whichever company has them.
    pub cinemas: Vec<CinemaId>,
    /// The company whose other cinemas are paid into this account.
    pub company: Option<CompanyId>,
}

impl Account {
    /// Whether it receives the payments of the first company's cinemas that no other account lists.
    fn is_default(&self) -> bool {
        self.cinemas.is_empty() && self.company.is_none()
    }

    pub fn is_for_tests(&self) -> bool {
        self.has_mode("test")
    }

    fn has_mode(&self, mode: &str) -> bool {
        let key = self.secret_key.reveal();
        key.bytes().all(|byte| byte.is_ascii_graphic())
            && ["sk", "rk"].iter().any(|kind| key.starts_with(&format!("{kind}_{mode}_")))
    }
}

impl Default for StripeConfig {
    fn default() -> Self {
        Self {
            api_url: "https://api.stripe.com".into(),
            timeout_ms: 8_000,
            return_origins: Vec::new(),
            accounts: BTreeMap::new(),
        }
    }
}

fn origin_of(url: &str) -> Option<String> {
    reqwest::Url::parse(url).ok().map(|url| url.origin().ascii_serialization())
}

impl StripeConfig {
    pub fn is_enabled(&self) -> bool {
        !self.accounts.is_empty()
    }

    /// The name of the account that receives new payments of a cinema. A company without an account has none: its money
    /// must not reach another company.
    pub fn account_of(&self, cinema: CinemaId, company: CompanyId) -> Option<&str> {
        let find = |is_wanted: &dyn Fn(&str, &Account) -> bool| {
            self.accounts
                .iter()
                .find(|(name, account)| is_wanted(name, account))
                .map(|(name, _)| name.as_str())
        };
        find(&|_, account| account.cinemas.contains(&cinema))
            .or_else(|| find(&|_, account| account.company == Some(company)))
            .or_else(|| find(&|name, _| CompanyId::of_account(name) == company))
            .or_else(|| find(&|_, account| account.is_default() && company == CompanyId::FIRST))
    }

    /// The accounts that stand for a company of their own, [`CompanyId::of_account`].
    pub(super) fn with_own_company(&self) -> impl Iterator<Item = (&String, &Vec<CinemaId>)> {
        let has_several = self.accounts.len() > 1;
        self.accounts
            .iter()
            .filter(move |(_, account)| has_several && account.company.is_none() && !account.is_default())
            .map(|(name, account)| (name, &account.cinemas))
    }

    pub fn problems(&self, problems: &mut Vec<String>) {
        common::config::check::url(problems, "payments.stripe.api_url", &self.api_url);
        let has_live = self.accounts.values().any(|account| account.has_mode("live"));
        if has_live && !self.api_url.starts_with("https://") {
            problems.push("`payments.stripe.api_url` must use https with a live key".into());
        }
        if has_live && self.return_origins.is_empty() {
            problems.push("`payments.stripe.return_origins` is required with a live key".into());
        }
        if self.return_origins.iter().any(|origin| origin_of(origin).as_ref() != Some(origin)) {
            problems.push(
                "`payments.stripe.return_origins` must have the form https://host, without a path".into(),
            );
        }
        if self.accounts.values().filter(|account| account.is_default()).count() > 1 {
            problems
                .push("only one of `payments.stripe.accounts` may lack both `cinemas` and `company`".into());
        }
        let (mut cinemas, mut companies) = (HashSet::new(), HashSet::new());
        for (name, account) in &self.accounts {
            let mut require = |holds: bool, rule: &str| {
                if !holds {
                    problems.push(format!("`payments.stripe.accounts.{name}`: {rule}"));
                }
            };
            let is_plain = name.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit());
            require(is_plain && !name.is_empty(), "the name must consist of a-z and 0-9");
            let is_test = account.is_for_tests();
            require(is_test || account.has_mode("live"), "`secret_key` must be a secret or restricted key");
            // Test cards would buy real tickets.
            require(!(is_test && has_live), "test keys and live keys cannot be mixed");
            let secret = account.webhook_secret.reveal();
            require(
                secret.starts_with("whsec_") || is_test && secret.is_empty(),
                "`webhook_secret` must begin with `whsec_`",
            );
            require(account.cinemas.iter().all(|id| cinemas.insert(*id)), "a cinema is listed twice");
            require(
                account.company.is_none_or(|id| companies.insert(id)),
                "its `company` has another account",
            );
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_cinema_is_paid_into_the_account_that_lists_it_or_that_of_its_company() {
        let eu = "eu".parse().unwrap();
        let (listed, other, tied) = (CinemaId::new(&eu), CinemaId::new(&eu), CompanyId::new());
        let payments = |accounts| crate::runtime::config::Payments {
            stripe: serde_json::from_value(json!({ "accounts": accounts })).unwrap(),
            ..Default::default()
        };
        let all =
            payments(json!({ "main": {}, "north": { "cinemas": [listed] }, "south": { "company": tied } }));
        let north = CompanyId::of_account("north");
        assert_eq!((all.company_of(listed), all.company_of(other)), (north, CompanyId::FIRST));
        assert_eq!(all.accounts_with_own_company(), ["north"]);
        for (cinema, company, account) in [
            (listed, CompanyId::FIRST, Some("north")),
            (listed, tied, Some("north")),
            (other, north, Some("north")),
            (other, tied, Some("south")),
            (other, CompanyId::FIRST, Some("main")),
            (other, CompanyId::new(), None),
        ] {
            assert_eq!(all.stripe.account_of(cinema, company), account);
        }
        // The only account makes no company, and still receives only what it lists.
        let one = payments(json!({ "north": { "cinemas": [listed] } }));
        assert_eq!(one.company_of(listed), CompanyId::FIRST);
        assert_eq!(one.stripe.account_of(other, one.company_of(other)), None);
    }

    #[test]
    fn settings_that_would_misdirect_money_are_rejected() {
        let cinema = domain::testing::facts().cinema;
        let test = json!({ "secret_key": "sk_test_1" });
        let live = json!({ "secret_key": "rk_live_1", "webhook_secret": "whsec_1", "cinemas": [cinema] });
        let tied = json!({ "secret_key": "sk_test_1", "company": CompanyId::new() });
        for (settings, expected) in [
            (json!({ "accounts": { "a": test, "b": tied } }), ""),
            (json!({ "accounts": { "a": tied, "b": tied } }), "another account"),
            (json!({ "accounts": { "a": test } }), ""),
            (json!({ "accounts": { "a": live }, "return_origins": ["https://a.example"] }), ""),
            (json!({ "accounts": { "a": live }, "return_origins": ["https://a.example/"] }), "path"),
            (json!({ "accounts": { "a": live } }), "return_origins"),
            (json!({ "accounts": { "a/b": test } }), "the name"),
            (json!({ "accounts": { "a": test, "b": test } }), "only one"),
            (json!({ "accounts": { "a": test, "b": live } }), "mixed"),
            (json!({ "accounts": { "a": live, "b": live } }), "twice"),
            (json!({ "accounts": { "a": { "secret_key": "pk_test_1" } } }), "`secret_key`"),
            (json!({ "accounts": { "a": { "secret_key": "sk_live_1" } } }), "`webhook_secret`"),
            (json!({ "accounts": { "a": live }, "api_url": "http://proxy" }), "https"),
        ] {
            let mut problems = Vec::new();
            serde_json::from_value::<StripeConfig>(settings).unwrap().problems(&mut problems);
            assert_eq!(problems.is_empty(), expected.is_empty(), "{expected}: {problems:?}");
            assert!(problems.concat().contains(expected), "{expected}: {problems:?}");
        }
    }
}
