//! `App` holds every dependency of the handlers.

use std::ops::Deref;
use std::sync::Arc;

use common::Opaque;
use common::authz::Authority;
use common::personal::MonthKeys;
use common::seal::SealingKey;
use common::tasks::Wake;
use deadpool_postgres::{Object, Pool};
use futures::future::BoxFuture;
use jiff::{SignedDuration, Timestamp};
use locales::Locale;

use super::config::Config;
use super::db;
use super::fault::Result;
use super::keys::KeyRing;
use super::passwords::Passwords;
use super::publisher::Publisher;
use super::throttle::Throttle;

pub struct Inner {
    pub config: Config,
    pub pool: Pool,
    pub authority: Arc<Authority>,
    pub keys: KeyRing,
    pub feed: Publisher,
    pub passwords: Passwords,
    pub throttle: Throttle,
    /// Wakes the mail sender; call it after the transaction that wrote to the outbox has committed.
    pub mail_sender: Wake,
    /// As `mail_sender`, for mail about orders.
    pub order_mail_sender: Wake,
    /// As `mail_sender`, for text messages.
    pub sms_sender: Wake,
    /// Encrypt the account key that each access token carries.
    pub month_keys: MonthKeys,
    /// Derives the tokens in mails and the account keys.
    pub sealing: SealingKey,
}

#[derive(Clone)]
pub struct App(Opaque<Inner>);

impl Deref for App {
    type Target = Inner;

    fn deref(&self) -> &Inner {
        &self.0
    }
}

impl App {
    pub fn new(config: Config, sealing: SealingKey) -> anyhow::Result<Self> {
        let pool = db::pool(&config, config.postgres_connections.saturating_sub(config.feed_connections()))?;
        Ok(Self(Opaque::new(Inner {
            authority: Authority::new(config.issuer.clone()),
            keys: KeyRing::new(sealing.clone()),
            feed: Publisher::default(),
            passwords: Passwords::new(&config.argon2)?,
            throttle: Throttle::new(sealing.clone()),
            mail_sender: Wake::default(),
            order_mail_sender: Wake::default(),
            sms_sender: Wake::default(),
            month_keys: MonthKeys::default(),
            sealing,
            config,
            pool,
        })))
    }

    /// The language of the texts for a customer who chose this language.
    pub fn locale(&self, language: Option<&str>) -> Locale {
        Locale::negotiate(language.into_iter().chain([self.config.mail.language.as_str()]))
    }

    pub fn db(&self) -> BoxFuture<'_, Result<Object>> {
        Box::pin(async move { Ok(self.pool.get().await?) })
    }

    /// The time at which every access token that is valid now has expired.
    pub fn tokens_expired_at(&self) -> Timestamp {
        let lifetime_secs = self.config.access_token_secs.max(common::authz::region_token::LIFETIME_SECS);
        // The margin covers servers whose clocks are slow.
        common::clock::now() + SignedDuration::from_secs(i64::from(lifetime_secs) + 60)
    }
}
