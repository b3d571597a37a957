//! `App` holds every dependency of the handlers.

use std::ops::Deref;
use std::sync::Arc;

use common::authz::Authority;
use common::personal::MonthKeys;
use common::seal::SealingKey;
use deadpool_postgres::{Object, Pool};

use crate::config::Config;
use crate::fault::Result;
use crate::feed::Feed;
use crate::keys::KeyRing;
use crate::language::{self, Texts};
use crate::passwords::Passwords;
use crate::throttle::Throttle;
use crate::wake::WakeSignal;

const POOL_SIZE: usize = 32;
const FEED_POOL_SIZE: usize = 8;

pub struct Inner {
    pub config: Config,
    pub pool: Pool,
    pub authority: Arc<Authority>,
    pub keys: Arc<KeyRing>,
    pub feed: Feed,
    pub passwords: Passwords,
    pub throttle: Throttle,
    /// Wakes the mail sender; call it after the transaction that wrote to the outbox has committed.
    pub mail_sender: WakeSignal,
    /// As `mail_sender`, for mail about orders.
    pub order_mail_sender: WakeSignal,
    /// As `mail_sender`, for text messages.
    pub sms_sender: WakeSignal,
    /// Encrypt the account key that each access token carries.
    pub month_keys: MonthKeys,
    /// Derives the tokens in mails and the account keys.
    pub sealing: SealingKey,
}

#[derive(Clone)]
pub struct App(Arc<Inner>);

impl Deref for App {
    type Target = Inner;

    fn deref(&self) -> &Inner {
        &self.0
    }
}

impl App {
    pub fn new(config: Config, sealing: SealingKey) -> anyhow::Result<Self> {
        let url = &config.postgres_url.reveal_setting();
        let pool = migrations::pool(url, POOL_SIZE)?;
        // A separate pool: handlers wait for the feed while they may hold connections, so the feed must not
        // need one of theirs.
        let feed_pool = migrations::pool(url, FEED_POOL_SIZE)?;
        Ok(Self(Arc::new(Inner {
            authority: Authority::new(config.issuer.clone()),
            keys: Arc::new(KeyRing::new(sealing.clone())),
            feed: Feed::new(feed_pool, sealing.clone()),
            passwords: Passwords::new(&config.argon2)?,
            throttle: Throttle::new(sealing.clone()),
            mail_sender: WakeSignal::default(),
            order_mail_sender: WakeSignal::default(),
            sms_sender: WakeSignal::default(),
            month_keys: MonthKeys::default(),
            sealing,
            config,
            pool,
        })))
    }

    /// The texts for a customer who chose this language.
    pub fn texts(&self, language: Option<&str>) -> &'static Texts {
        language::texts([language, Some(self.config.mail.language.as_str())])
    }

    pub async fn db(&self) -> Result<Object> {
        Ok(self.pool.get().await?)
    }
}
