//! Erases the guests whom nobody can use any more.

use common::UserId;
use jiff::Timestamp;

use super::erasure;
use crate::accounts::DEFAULT_ROLE;
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::{db, feed};

/// Accounts that one round of maintenance checks.
const BATCH: i64 = 100;

/// Erases guests whose sessions and mailed links have all expired: nobody can open their bookings any more. Returns how
/// many there were.
pub async fn erase_unused(app: &App) -> Result<usize> {
    let mut db = app.db().await?;
    let sql = "SELECT user_id FROM guests WHERE check_at < now() ORDER BY check_at LIMIT $1";
    let due: Vec<UserId> =
        db::rows(&db, sql, &[&BATCH]).await?.iter().map(|row| UserId(row.get(0))).collect();
    let mut positions = Vec::new();
    for id in due {
        let tx = feed::begin(&mut db).await?;
        // An account to which an admin has given another role stays.
        let sql = "SELECT guest AND deleted_at IS NULL AND NOT EXISTS
                             (SELECT FROM user_roles WHERE user_id = $1 AND role <> $2) AS erasable,
                          greatest((SELECT max(expires_at) FROM sessions WHERE user_id = $1 AND ended_at IS NULL),
                                   (SELECT max(expires_at) FROM mail_tokens WHERE user_id = $1)) AS usable_until
                   FROM users WHERE id = $1 FOR UPDATE";
        let row = db::one(&tx, sql, &[&id.0, &DEFAULT_ROLE]).await?;
        let usable_until: Option<Timestamp> = row.get("usable_until");
        let is_erasable: bool = row.get("erasable");
        if is_erasable && usable_until.is_some_and(|until| until > common::clock::now()) {
            db::run(&tx, "UPDATE guests SET check_at = $2 WHERE user_id = $1", &[&id.0, &usable_until])
                .await?;
        } else {
            db::run(&tx, "DELETE FROM guests WHERE user_id = $1", &[&id.0]).await?;
            if is_erasable {
                positions.push(erasure::erase_accounts(app, &tx, &[id], None, &Client::default()).await?);
            }
        }
        tx.commit().await?;
    }
    app.feed.release_and_publish(db, positions.last().copied()).await;
    Ok(positions.len())
}

#[cfg(test)]
mod tests {
    use common::config::Secret;
    use common::seal::SealingKey;
    use migrations::Schema;
    use migrations::testing::TestPostgres;

    use super::*;
    use crate::guests::store::{Guest, Origin, insert};
    use crate::runtime::config::Config;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn guests_are_erased_once_they_cannot_sign_in() {
        let postgres = TestPostgres::shared();
        let config = Config {
            postgres_url: Secret::new(postgres.create_migrated("global", Schema::Global).await),
            ..Config::default()
        };
        let app = App::new(config, SealingKey::generate()).unwrap();
        let db = app.db().await.unwrap();
        let origin = Origin::new(&app.sealing, "203.0.113.1", "ann@marquee.example");
        let (unused, used) = (UserId::new(), UserId::new());
        for (id, username) in [(unused, "guest-1"), (used, "guest-2")] {
            let guest = Guest { id, email: "ann@marquee.example", username, name: "Ann", language: None };
            insert(&db, &guest, &origin, 0).await.unwrap();
        }
        let sql = "INSERT INTO sessions (id, user_id, refresh_hash, device, address, expires_at)
                   VALUES (gen_random_uuid(), $1, '', '', '', now() + interval '1 hour')";
        db::run(&db, sql, &[&used.0]).await.unwrap();

        assert_eq!(erase_unused(&app).await.unwrap(), 1);
        assert_eq!(erase_unused(&app).await.unwrap(), 0);
        let names = db::rows(&db, "SELECT name FROM users ORDER BY name", &[]).await.unwrap();
        assert_eq!(names.iter().map(|row| row.get(0)).collect::<Vec<String>>(), ["", "Ann"]);
        assert!(crate::accounts::store::find(&db, used).await.unwrap().unwrap().user.guest);
    }
}
