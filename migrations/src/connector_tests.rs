//! Connections to a Postgres that requires TLS and a password.

use std::fs;
use std::net::Ipv4Addr;
use std::os::unix::fs::{MetadataExt, PermissionsExt, chown};
use std::path::PathBuf;
use std::time::{Duration, Instant};

use common::tls::authority::{Authority, Holder};
use deadpool_postgres::Pool;

use crate::pool;
use crate::testing::TestPostgres;

/// Whether the pool can open a new connection.
async fn connects(pool: &Pool) -> bool {
    pool.get().await.map(deadpool_postgres::Object::take).is_ok()
}

/// Switches TLS on, sets the password `first`, and requires it on connections of this kind: `host` or `hostssl`.
async fn protect(url: &str, authority: &Authority, kind: &str) {
    let client = pool(url, 1).unwrap().get().await.unwrap();
    let data = PathBuf::from(client.query_one("SHOW data_directory", &[]).await.unwrap().get::<_, String>(0));
    let owner = fs::metadata(&data).unwrap().uid();
    let issued = authority.issue(&Holder::Database(Ipv4Addr::LOCALHOST.into())).unwrap();
    let access = format!("{kind} all all all scram-sha-256\n");
    for (name, text) in
        [("server.crt", issued.certificate), ("server.key", issued.key), ("pg_hba.conf", access)]
    {
        let file = data.join(name);
        fs::write(&file, text).unwrap();
        fs::set_permissions(&file, fs::Permissions::from_mode(0o600)).unwrap();
        chown(&file, Some(owner), None).unwrap();
    }
    for statement in
        ["ALTER ROLE marquee PASSWORD 'first'", "ALTER SYSTEM SET ssl = on", "SELECT pg_reload_conf()"]
    {
        client.batch_execute(statement).await.unwrap();
    }
    let deadline = Instant::now() + Duration::from_secs(60);
    while connects(&pool(url, 1).unwrap()).await {
        assert!(Instant::now() < deadline, "the server did not reload its settings");
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
}

#[tokio::test]
async fn tls_verifies_the_authority_and_the_host() {
    let (server, authority) = (TestPostgres::start(), Authority::new().unwrap());
    let folder = tempfile::tempdir().unwrap();
    let ca_file = folder.path().join("the ca.pem");
    fs::write(&ca_file, authority.pem()).unwrap();
    let plain = server.url("postgres").replace('@', ":first@");
    let url = format!("{plain}?sslmode=verify-full&sslrootcert={}/the%20ca.pem", folder.path().display());
    let verified = pool(&url, 1).unwrap();
    assert!(!connects(&verified).await, "the server has no TLS yet");

    protect(&server.url("postgres"), &authority, "hostssl").await;
    assert!(connects(&verified).await);
    for rejected in [format!("{plain}?sslmode=require"), url.replace("127.0.0.1", "localhost"), plain] {
        assert!(!connects(&pool(&rejected, 1).unwrap()).await, "{rejected}");
    }
    fs::remove_file(&ca_file).unwrap();
    assert!(connects(&verified).await, "the last valid file stays in use");
    fs::write(&ca_file, Authority::new().unwrap().pem()).unwrap();
    assert!(!connects(&verified).await, "the file is read again");
}

#[tokio::test]
async fn a_pool_connects_at_every_step_of_a_password_change() {
    let server = TestPostgres::start();
    let url = server.url("postgres");
    protect(&url, &Authority::new().unwrap(), "host").await;
    let [old, new] = [":first@", ":second@"].map(|password| url.replace('@', password));
    let file = tempfile::NamedTempFile::new().unwrap();
    fs::write(file.path(), &old).unwrap();
    let changing = pool(&format!("file:{}", file.path().display()), 1).unwrap();
    assert!(connects(&changing).await);

    fs::write(file.path(), format!("{old}\n{new}\n")).unwrap();
    assert!(connects(&changing).await);
    let admin = pool(&old, 1).unwrap().get().await.unwrap();
    admin.batch_execute("ALTER ROLE marquee PASSWORD 'second'").await.unwrap();
    assert!(!connects(&pool(&old, 1).unwrap()).await);
    assert!(connects(&changing).await);
    fs::write(file.path(), &new).unwrap();
    assert!(connects(&changing).await);
}
