//! Mails that tell a company's owners who has gained or lost lasting access. Call these in the transaction of the change, and
//! wake `order_mail_sender` after it.

use common::{CompanyId, UserId, clock};
use deadpool_postgres::GenericClient;

use super::ownership::makes_owner;
use super::team_roles::{OWNER, companies_of};
use crate::accounts::{User, creators};
use crate::outbox::letter::{self, Letter};
use crate::outbox::texts::Text;
use crate::policy::store::Rules;
use crate::runtime::app::App;
use crate::runtime::db;
use crate::runtime::fault::Result;
use crate::runtime::message_limits::{self, Channel};

struct Alert<'a> {
    /// Its name in the catalogue.
    mail: &'a str,
    values: &'a [(&'a str, &'a str)],
    /// The account whose ownership has changed, and whether it was removed. Only then is it told itself.
    changed: Option<(UserId, bool)>,
}

pub async fn owners_changed(
    app: &App,
    tx: &impl GenericClient,
    rules: &Rules,
    (before, after): (&User, &User),
) -> Result<()> {
    for company in companies_of(&[before, after]) {
        let owns = |user: &User| {
            user.roles.iter().any(|grant| grant.company_id == Some(company) && makes_owner(rules, grant))
        };
        let is_removed = owns(before);
        if is_removed == owns(after) {
            continue;
        }
        let mail = if is_removed { "owner_removed" } else { "owner_added" };
        let values = [("name", after.name.as_str()), ("email", after.email.as_deref().unwrap_or_default())];
        send(app, tx, company, Alert { mail, values: &values, changed: Some((after.id, is_removed)) })
            .await?;
    }
    Ok(())
}

pub async fn device_added(
    app: &App,
    tx: &impl GenericClient,
    company: CompanyId,
    by: Option<UserId>,
    (device, cinema): (&str, &str),
) -> Result<()> {
    if !message_limits::allows_recipient(app, tx, Channel::DeviceMail, &company.to_string()).await? {
        return Ok(());
    }
    let name = creators::of(tx, vec![(String::new(), by)]).await?.pop().and_then(|(_, name)| name);
    let values = [("device", device), ("cinema", cinema), ("name", name.as_deref().unwrap_or("?"))];
    send(app, tx, company, Alert { mail: "device_added", values: &values, changed: None }).await
}

const RECIPIENTS: &str = "
SELECT u.id, u.email, u.language, c.name FROM users u, companies c
 WHERE c.id = $1 AND u.email IS NOT NULL AND NOT u.disabled AND (u.id IS DISTINCT FROM $3::uuid OR $4)
   AND u.id = ANY (ARRAY(SELECT user_id FROM company_roles WHERE company_id = $1 AND role = $2) || $3::uuid)";

async fn send(app: &App, tx: &impl GenericClient, company: CompanyId, alert: Alert<'_>) -> Result<()> {
    let (changed, is_removed) = alert.changed.map(|(user, is_removed)| (user.0, is_removed)).unzip();
    for row in db::rows(tx, RECIPIENTS, &[&company.0, &OWNER, &changed, &is_removed]).await? {
        let language: Option<String> = row.get("language");
        let mut values = alert.values.to_vec();
        values.push(("company", row.get("name")));
        let Text { subject, body } = Text::new(app.locale(language.as_deref()), alert.mail, &values);
        let letter = Letter { subject, body, language, ..Letter::default() };
        letter::enqueue(app, tx, clock::uuid_v7(), Some(UserId(row.get("id"))), row.get("email"), &letter)
            .await?;
    }
    Ok(())
}
