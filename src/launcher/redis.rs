//! A private Redis server of the platform: a cache without persistence that requires a password.

use std::net::Ipv4Addr;
use std::path::{Path, PathBuf};
use std::time::Duration;

use super::certificates;
use super::files;
use super::spawn::Launch;
use super::tools;
use super::users::User;

pub fn url(password: &str, address: &str, tls: bool) -> String {
    let scheme = if tls { "rediss" } else { "redis" };
    format!("{scheme}://:{password}@{address}/")
}

pub fn command(
    folder: &Path,
    log: PathBuf,
    user: Option<&User>,
    password: &str,
    (host, port): (Ipv4Addr, u16),
    tls: bool,
) -> anyhow::Result<Launch> {
    let program = tools::redis()?;
    let config = folder.join("redis.conf");
    let mut text = format!(
        "bind {host}\nport {port}\nprotected-mode yes\nrequirepass {password}\nsave \"\"\nappendonly no\n\
         maxmemory 64mb\nmaxmemory-policy allkeys-lru\ndaemonize no\ndir \"{}\"\nlogfile \"\"\n",
        folder.display()
    );
    if tls {
        let own = certificates::setting(folder);
        text += &format!("port 0\ntls-port {port}\ntls-auth-clients no\n");
        for (name, file) in [("cert", own.cert_file), ("key", own.key_file), ("ca-cert", own.ca_file)] {
            text += &format!("tls-{name}-file \"{}\"\n", file.display());
        }
    }
    files::write_private(&config, text.as_bytes(), user)?;
    Ok(Launch {
        program,
        arguments: vec![config.into()],
        user: user.cloned(),
        folder: folder.to_path_buf(),
        log,
        sigquit_on_launcher_death: false,
        site: None,
        environment: Vec::new(),
    })
}

/// Checks whether the server responds and accepts the password.
pub async fn check_ready(url: &str, ca_file: &Path) -> Result<(), String> {
    let client = gateway::redis_client(url, ca_file).map_err(|error| format!("{error:#}"))?;
    let ping = async {
        let mut connection = client.get_multiplexed_async_connection().await?;
        redis::cmd("PING").query_async::<String>(&mut connection).await
    };
    match tokio::time::timeout(Duration::from_secs(2), Box::pin(ping)).await {
        Ok(Ok(_)) => Ok(()),
        Ok(Err(error)) => Err(error.to_string()),
        Err(_) => Err("no response within 2 s".to_owned()),
    }
}
