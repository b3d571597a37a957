//! Tries the mail server, and tells admins of failures. These mails pass the outbox, whose database may be what has failed.

use deadpool_postgres::Pool;
use jiff::Timestamp;
use locales::Locale;

use super::HealthCheck;
use crate::outbox::texts::Text;
use crate::transport::mail::{Transport, send_letter};
use crate::transport::mail_config::MailConfig;

#[derive(Clone)]
pub struct Admin {
    email: String,
    language: Option<String>,
}

pub async fn admins(pool: &Pool) -> anyhow::Result<Vec<Admin>> {
    let select = "SELECT email, language FROM user_roles r JOIN users u ON u.id = r.user_id
                   WHERE r.role = 'admin' AND r.region = '' AND deleted_at IS NULL AND NOT disabled AND email IS NOT NULL";
    let rows = pool.get().await?.query(select, &[]).await?;
    Ok(rows.iter().map(|row| Admin { email: row.get(0), language: row.get(1) }).collect())
}

/// Signs in to the SMTP server, if there is one, and names the sender. It sends nothing.
pub async fn try_mail(config: &MailConfig) -> anyhow::Result<()> {
    if let (Some(Transport::Smtp(server)), Some(from)) = (Transport::new(config)?, config.sender()) {
        server.try_sender(&from.email).await?;
    }
    Ok(())
}

/// Sends one mail about a check that has failed at `since`.
pub async fn alert(
    config: &MailConfig,
    to: &Admin,
    check: &HealthCheck,
    since: Timestamp,
) -> anyhow::Result<()> {
    let locale = Locale::negotiate(to.language.as_deref().into_iter().chain([config.language.as_str()]));
    let (topic, url) = (check.topic.as_str(), config.link_url.trim_end_matches('/'));
    let (time, link) = (since.strftime("%F %R UTC").to_string(), format!("{url}/staff/health"));
    let name = locale.name("health_topic", topic);
    let values = [
        ("topic", name.as_deref().unwrap_or(topic)),
        ("site", url.split_once("://").map_or(url, |(_, host)| host)),
        ("time", &time),
        ("detail", &check.detail),
        ("remedy", check.remedy.as_deref().unwrap_or_default()),
        ("link", &link),
    ];
    let mail = Text::new(locale, "health_alert", &values);
    send_letter(config, &to.email, &mail.subject, &mail.body).await
}
