//! Numbered SQL migrations for the global and the regional database, applied under a lock, and the connection
//! pool that services use.
//!
//! Expand first, contract a release later: so old and new processes can run side by side, and an upgrade can be
//! reverted. A service refuses to start on a schema that is older than it needs, or that lacks something it uses
//! ([`Schema::check`]). A migration that removes something names the oldest program that can run afterwards, as
//! the last migration that this program knows: `V20__drop_hall_notes_after_17.sql`.

use std::ops::DerefMut;
use std::time::Duration;

use common::metrics::register_computed;
use common::seal::SealingKey;
use deadpool_postgres::{
    Hook, Manager, ManagerConfig, Object, Pool, PoolConfig, RecyclingMethod, Runtime, Timeouts,
};
use futures::future::BoxFuture;
use prometheus::{IntGaugeVec, Opts};

use crate::connector::Connector;
pub use crate::probe::require_primary;
pub use crate::suitability::Unsuitable;

mod clock;
mod connector;
#[cfg(feature = "testing")]
#[cfg(test)]
mod connector_tests;
#[cfg(feature = "testing")]
#[cfg(test)]
mod failover_tests;
#[cfg(feature = "testing")]
#[cfg(test)]
mod hosted_tests;
mod probe;
mod session;
mod settings;
mod suitability;
#[cfg(feature = "testing")]
pub mod testing;
#[cfg(feature = "testing")]
#[cfg(test)]
mod tests;
mod tls;

mod global {
    refinery::embed_migrations!("global");
}

mod regional {
    refinery::embed_migrations!("regional");
}

/// The kind of database.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Schema {
    Global,
    Regional,
}

/// The key of the advisory lock: arbitrary, but the same in all versions.
const LOCK: i64 = 0x6d61_7271_7565_6501;

/// A migration, and the wait for another one, take as long as they take. The last setting exists from Postgres 17.
const NO_TIMEOUTS: &str = "SELECT set_config(name, '0', false) FROM pg_settings
    WHERE name IN ('statement_timeout', 'lock_timeout', 'transaction_timeout')";

const HAS_HISTORY: &str = "SELECT to_regclass('public.refinery_schema_history') IS NOT NULL";

impl Schema {
    fn runner(self) -> refinery::Runner {
        match self {
            Self::Global => global::migrations::runner(),
            Self::Regional => regional::migrations::runner(),
        }
    }

    fn newest(self) -> i32 {
        self.runner().get_migrations().iter().map(|m| m.version()).max().unwrap_or(0)
    }

    /// Applies the missing migrations. Concurrent calls wait for each other. A schema that is newer than this program
    /// stays as it is, so that an upgrade can be reverted.
    ///
    /// # Errors
    /// If the server is [`Unsuitable`], a migration fails, or this program cannot run on the newer schema.
    pub fn migrate(self, url: &str) -> BoxFuture<'_, anyhow::Result<Migrated>> {
        Box::pin(async move {
            let pool = pool(url, 1)?;
            suitability::check(&pool, self).await?;
            let mut client = pool.get().await?;
            client.batch_execute(NO_TIMEOUTS).await?;
            client.execute("SELECT pg_advisory_lock($1)", &[&LOCK]).await?;
            let migrated = self.migrate_locked(&mut client).await;
            // If this fails, the lock ends with the connection.
            let _ = client.execute("SELECT pg_advisory_unlock($1)", &[&LOCK]).await;
            migrated
        })
    }

    async fn migrate_locked(self, client: &mut Object) -> anyhow::Result<Migrated> {
        clock::install(client, common::clock::offset_secs()).await?;
        if client.query_one(HAS_HISTORY, &[]).await?.get(0) {
            let found = self.find(client).await?;
            if found > self.newest() {
                return Ok(Migrated::Newer { found, known: self.newest() });
            }
        }
        let report = self.runner().run_async(client.deref_mut().deref_mut()).await?;
        Ok(Migrated::Applied(report.applied_migrations().len()))
    }

    /// The version of the database's schema, on which this program can run unless it is too old.
    async fn find(self, client: &Object) -> anyhow::Result<i32> {
        let known = self.newest();
        let select = "SELECT version, name FROM public.refinery_schema_history ORDER BY version";
        let (mut found, mut oldest) = (0, 0);
        let (other, owner) = match self {
            Self::Global => (Self::Regional.runner(), "regional"),
            Self::Regional => (Self::Global.runner(), "global"),
        };
        for row in client.query(select, &[]).await? {
            found = row.get(0);
            anyhow::ensure!(
                found != 1
                    || !other
                        .get_migrations()
                        .iter()
                        .any(|m| m.version() == 1 && m.name() == row.get::<_, &str>(1)),
                Unsuitable::OtherService(owner)
            );
            oldest = oldest.max(oldest_program(row.get(1)));
        }
        anyhow::ensure!(
            oldest <= known,
            "the schema has version {found} and lacks what this program uses; run a program that knows version {oldest}"
        );
        Ok(found)
    }

    /// Checks that this program can run on the database's schema.
    ///
    /// # Errors
    /// If the server is [`Unsuitable`], there is no schema, or its version is too old or too new.
    pub async fn check(self, pool: &Pool) -> anyhow::Result<()> {
        suitability::check(pool, self).await?;
        let client = pool.get().await?;
        let has_history: bool = client.query_one(HAS_HISTORY, &[]).await?.get(0);
        anyhow::ensure!(has_history, "the database has no schema yet; run `marquee migrate`");
        let (found, known) = (self.find(&client).await?, self.newest());
        anyhow::ensure!(
            found >= known,
            "the schema has version {found}, this program needs {known}; run `marquee migrate`"
        );
        clock::check(&client, common::clock::offset_secs()).await
    }
}

/// The result of [`Schema::migrate`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Migrated {
    /// The number of migrations that were missing.
    Applied(usize),
    /// A newer program has migrated the schema, on which this one can run.
    Newer { found: i32, known: i32 },
}

/// The last migration that a program must know to run after the migration with this name; 0: any program can.
fn oldest_program(name: &str) -> i32 {
    name.rsplit_once("_after_").and_then(|(_, version)| version.parse().ok()).unwrap_or(0)
}

/// Creates a connection pool with timeouts, an application name, and `synchronous_commit` always on. `url` may be
/// `file:PATH`, as every [`common::config::Secret`].
pub fn pool(url: &str, max_size: usize) -> anyhow::Result<Pool> {
    pool_with(url, max_size, None)
}

/// Like [`pool`]. `on_connect` runs on each new connection before it is used.
pub fn pool_with(url: &str, max_size: usize, on_connect: Option<Hook>) -> anyhow::Result<Pool> {
    let recycling = ManagerConfig { recycling_method: RecyclingMethod::Fast };
    let connector = Connector::new(url)?;
    let create = Some(connector.deadline());
    // The connector has its own settings and ignores those of the manager.
    let manager = Manager::from_connect(tokio_postgres::Config::new(), connector, recycling);
    let mut pool = PoolConfig::new(max_size);
    pool.timeouts =
        Timeouts { wait: Some(Duration::from_secs(5)), create, recycle: Some(Duration::from_secs(5)) };
    let mut builder =
        Pool::builder(manager).config(pool).runtime(Runtime::Tokio1).post_recycle(probe::hook());
    if let Some(hook) = on_connect {
        builder = builder.post_create(hook);
    }
    if !common::solo::is_on() {
        return Ok(builder.build()?);
    }
    // The latest connection first, so that the others become idle.
    let pool = builder.queue_mode(deadpool_postgres::QueueMode::Lifo).build()?;
    close_idle_connections(&pool);
    Ok(pool)
}

/// Each connection is a process of several megabytes, which a small server needs only while it is busy.
fn close_idle_connections(pool: &Pool) {
    const IDLE: Duration = Duration::from_secs(30);
    let Ok(runtime) = tokio::runtime::Handle::try_current() else { return };
    let pool = pool.weak();
    runtime.spawn(async move {
        loop {
            tokio::time::sleep(IDLE / 3).await;
            let Some(pool) = pool.upgrade() else { return };
            drop(pool.retain(|_, metrics| metrics.last_used() < IDLE));
        }
    });
}

/// Seals the values of a column again, with the first value of the master key, and returns their number. `context` is
/// an SQL expression for the context of a row's value.
pub async fn reseal(
    pool: &Pool,
    key: &SealingKey,
    table: &str,
    column: &str,
    context: &str,
) -> anyhow::Result<u64> {
    let client = pool.get().await?;
    let select = format!("SELECT {column}, ({context})::text FROM {table} WHERE {column} IS NOT NULL");
    // A value that a service has replaced in the meantime stays.
    let update = format!("UPDATE {table} SET {column} = $2 WHERE {column} = $1");
    let mut resealed = 0;
    for row in client.query(&select, &[]).await? {
        let (old, context): (Vec<u8>, String) = (row.get(0), row.get(1));
        let new = key.seal(&context, &key.open(&context, &old)?);
        resealed += client.execute(&update, &[&old, &new]).await?;
    }
    Ok(resealed)
}

/// Exports the number of the pool's connections by state. For the pool that a service's requests use.
pub fn export_connections(pool: &Pool) {
    let opts = Opts::new(
        "marquee_db_pool_connections",
        "Connections to Postgres, by state; `waiting` counts requests that wait for a connection.",
    );
    let connections = IntGaugeVec::new(opts, &["state"]).expect("the names are valid");
    let pool = pool.clone();
    register_computed(prometheus::default_registry(), connections, move |connections| {
        let status = pool.status();
        let used = status.size.saturating_sub(status.available);
        for (state, count) in [("idle", status.available), ("used", used), ("waiting", status.waiting)] {
            connections.with_label_values(&[state]).set(i64::try_from(count).unwrap_or(i64::MAX));
        }
    });
}

/// An error with its causes. Those of `tokio_postgres` say only "db error" by themselves.
pub fn describe(error: &(dyn std::error::Error + 'static)) -> String {
    let mut text = String::new();
    for cause in std::iter::successors(Some(error), |error| error.source()) {
        // Without the server's details, which may contain the values of a row.
        let cause = match cause.downcast_ref::<tokio_postgres::error::DbError>() {
            Some(error) => error.message().to_owned(),
            None => cause.to_string(),
        };
        if !text.contains(&cause) {
            text = if text.is_empty() { cause } else { format!("{text}: {cause}") };
        }
    }
    text
}

/// Why Postgres rejected a value that is valid in Rust, such as NUL in a text or a time before 4713 BC. Only requests
/// contain such values, so this is no error of the service.
pub fn unrepresentable_value(error: &tokio_postgres::Error) -> Option<&'static str> {
    use tokio_postgres::error::SqlState;
    match *error.code()? {
        SqlState::DATETIME_FIELD_OVERFLOW => Some("contains a date or time that is out of range"),
        SqlState::CHARACTER_NOT_IN_REPERTOIRE | SqlState::UNTRANSLATABLE_CHARACTER => {
            Some("contains a NUL character")
        }
        _ => None,
    }
}

/// Whether the server or the connection failed, and not the statement.
pub fn is_outage(error: &tokio_postgres::Error) -> bool {
    // Shutdown or a statement's timeout, insufficient resources, a pooler without a server, a server that has become
    // read-only, and the timeouts of idle transactions and of locks.
    const CODES: [&str; 6] = ["57", "53", "08", "25006", "25P03", "55P03"];
    match error.code() {
        Some(state) => CODES.iter().any(|code| state.code().starts_with(code)),
        None => {
            error.is_closed()
                || std::error::Error::source(error).is_some_and(<dyn std::error::Error>::is::<std::io::Error>)
        }
    }
}
