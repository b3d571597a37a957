//! Limits how many mails and text messages users can cause: for each recipient, for each account and for each client
//! network. A limit on the account alone would not protect a stranger from many new accounts, and text messages
//! cost money.
//!
//! Each subject has an allowance that is refilled steadily (GCRA). One conditional statement takes from it, so that
//! concurrent requests are all counted. Only keyed digests are stored.

use std::time::Duration;

use common::{Problem, UserId};
use deadpool_postgres::GenericClient;

use super::app::App;
use super::client::{Client, network};
use super::db;
use super::fault::Result;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Channel {
    /// Mails that verify an address.
    VerifyMail,
    /// Counted separately, so that verification mails cannot use up the allowance for a password reset.
    ResetMail,
    /// Mails about orders without a price.
    FreeOrderMail,
    /// Confirmations of orders that staff have sent again.
    OrderMail,
    /// Mails with new links to tickets.
    LinksMail,
    /// Gift cards for someone other than their buyer.
    GiftMail,
    /// Invitations to a team.
    InvitationMail,
    /// Alerts about new devices. Their recipient is a company.
    DeviceMail,
    /// Mails with which a manager tries the set-up.
    TestMail,
    Sms,
}

/// `burst` messages at once, then one every `refill_secs`.
#[derive(Clone, Copy, Debug)]
struct Allowance {
    burst: u32,
    refill_secs: f64,
}

const fn allowance(burst: u32, refill_secs: f64) -> Allowance {
    Allowance { burst, refill_secs }
}

struct Limits {
    recipient: Allowance,
    account: Allowance,
    network: Allowance,
}

impl Channel {
    fn name(self) -> &'static str {
        match self {
            Self::VerifyMail => "verify",
            Self::ResetMail => "reset",
            Self::FreeOrderMail => "free_order",
            Self::OrderMail => "order",
            Self::LinksMail => "links",
            Self::InvitationMail => "invitation",
            Self::DeviceMail => "device",
            Self::GiftMail => "gift",
            Self::TestMail => "test",
            Self::Sms => "sms",
        }
    }

    fn limits(self) -> Limits {
        match self {
            Self::TestMail | Self::VerifyMail | Self::ResetMail | Self::LinksMail => Limits {
                recipient: allowance(5, 600.0),
                account: allowance(10, 600.0),
                network: allowance(60, 60.0),
            },
            // An order may cause three mails: confirmed, rescheduled and canceled.
            Self::FreeOrderMail => Limits {
                recipient: allowance(6, 3600.0),
                account: allowance(12, 600.0),
                network: allowance(60, 60.0),
            },
            // The account is that of a member of staff, and the network that of a cinema.
            Self::OrderMail => Limits {
                recipient: allowance(5, 600.0),
                account: allowance(30, 60.0),
                network: allowance(100, 20.0),
            },
            // A new cinema invites its whole staff at once.
            Self::InvitationMail | Self::GiftMail => Limits {
                recipient: allowance(5, 3600.0),
                account: allowance(50, 300.0),
                network: allowance(100, 120.0),
            },
            Self::DeviceMail => {
                let limit = allowance(30, 600.0);
                Limits { recipient: limit, account: limit, network: limit }
            }
            Self::Sms => Limits {
                recipient: allowance(4, 3600.0),
                account: allowance(6, 3600.0),
                network: allowance(20, 600.0),
            },
        }
    }
}

/// Writes nothing when the allowance is used up.
const TAKE: &str = "
INSERT INTO message_limits AS l (subject, next_at) VALUES ($1, clock_timestamp() + make_interval(secs => $2))
ON CONFLICT (subject) DO UPDATE
   SET next_at = greatest(l.next_at, clock_timestamp()) + make_interval(secs => $2)
 WHERE l.next_at <= clock_timestamp() + make_interval(secs => $2 * $3)";

/// The recipient whose mailbox this is: most servers deliver `ann+anything@` to `ann@`.
fn mailbox(address: &str) -> String {
    let lower = address.to_lowercase();
    match lower.rsplit_once('@') {
        Some((local, domain)) => format!("{}@{domain}", local.split('+').next().unwrap_or_default()),
        None => lower,
    }
}

/// Takes one message to this recipient from the recipient's allowance alone, for requests without an account. 429
/// when it is used up.
pub async fn require_for_recipient(
    app: &App,
    db: &impl GenericClient,
    channel: Channel,
    recipient: &str,
) -> Result<()> {
    let limit = channel.limits().recipient;
    refuse_during(channel, take(app, db, channel, "to", &mailbox(recipient), limit).await?)
}

/// Takes one message as [`require_for_recipient`]; returns false when the allowance is used up.
pub async fn allows_recipient(
    app: &App,
    db: &impl GenericClient,
    channel: Channel,
    recipient: &str,
) -> Result<bool> {
    let limit = channel.limits().recipient;
    Ok(take(app, db, channel, "to", &mailbox(recipient), limit).await?.is_none())
}

/// As [`require_for_recipient`], for the client's network.
pub async fn require_for_network(
    app: &App,
    db: &impl GenericClient,
    channel: Channel,
    client: &Client,
) -> Result<()> {
    let limit = channel.limits().network;
    refuse_during(channel, take(app, db, channel, "network", &network(&client.address), limit).await?)
}

/// Takes one message to this recipient from the allowances of the account, the client's network and the recipient.
/// 429 when one of them is used up.
pub async fn require(
    app: &App,
    db: &impl GenericClient,
    channel: Channel,
    recipient: &str,
    account: UserId,
    client: &Client,
) -> Result<()> {
    let limit = channel.limits().account;
    refuse_during(channel, take(app, db, channel, "account", &account.to_string(), limit).await?)?;
    require_for_network(app, db, channel, client).await?;
    require_for_recipient(app, db, channel, recipient).await
}

/// For accounts that sell to guests: a free event may have hundreds of visitors.
const FREE_ORDERS_OF_SELLER: Allowance = allowance(300, 12.0);

/// Takes one mail about an order without a price, which anyone can place for any address. Returns false when an allowance
/// is used up. `account`: the recipient's; there is no limit if its address is verified. `orderer`: the account that placed
/// the order.
pub async fn allows_free_order(
    app: &App,
    recipient: &str,
    account: Option<UserId>,
    orderer: UserId,
) -> Result<bool> {
    let db = app.db().await?;
    let sql = "SELECT EXISTS (SELECT FROM users WHERE id = $1 AND email_verified),
                      (SELECT address FROM sessions WHERE user_id = $2 ORDER BY created_at DESC LIMIT 1)";
    let row = db::one(&db, sql, &[&account.map(|account| account.0), &orderer.0]).await?;
    if row.get(0) {
        return Ok(true);
    }
    let (channel, limits) = (Channel::FreeOrderMail, Channel::FreeOrderMail.limits());
    let of_orderer = if account == Some(orderer) { limits.account } else { FREE_ORDERS_OF_SELLER };
    if take(app, &db, channel, "account", &orderer.to_string(), of_orderer).await?.is_some() {
        return Ok(false);
    }
    // Sellers may be servers with an API key, which have no session.
    if let Some(address) = row.get::<_, Option<&str>>(1).filter(|_| account == Some(orderer))
        && take(app, &db, channel, "network", &network(address), limits.network).await?.is_some()
    {
        return Ok(false);
    }
    allows_recipient(app, &db, channel, recipient).await
}

/// Returns the time until the next message is allowed, or `None` if this one is.
async fn take(
    app: &App,
    db: &impl GenericClient,
    channel: Channel,
    kind: &str,
    subject: &str,
    allowance: Allowance,
) -> Result<Option<Duration>> {
    let text = format!("{}\0{kind}\0{subject}", channel.name());
    let digest = app.sealing.derive("message-limits", text.as_bytes());
    let held = f64::from(allowance.burst - 1);
    if db::run(db, TAKE, &[&digest.as_slice(), &allowance.refill_secs, &held]).await? > 0 {
        return Ok(None);
    }
    let sql =
        "SELECT greatest(extract(epoch FROM next_at - clock_timestamp()), 0)::float8 FROM message_limits
               WHERE subject = $1";
    let full_in: f64 = db::row(db, sql, &[&digest.as_slice()]).await?.map_or(0.0, |row| row.get(0));
    Ok(Some(Duration::from_secs_f64((full_in - allowance.refill_secs * held).max(1.0))))
}

fn refuse_during(channel: Channel, pause: Option<Duration>) -> Result<()> {
    let Some(pause) = pause else { return Ok(()) };
    let detail = match channel {
        Channel::Sms => "too many text messages were requested; wait before you request another",
        _ => "too many mails were requested; wait before you request another",
    };
    let secs = u32::try_from(pause.as_secs() + 1).unwrap_or(u32::MAX);
    Err(Problem::too_many("too-many-messages", detail, secs).into())
}

/// Deletes the subjects whose whole allowance is available again.
pub async fn purge(db: &impl GenericClient) -> Result<u64> {
    db::run(db, "DELETE FROM message_limits WHERE next_at < now()", &[]).await
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_of_one_mailbox_share_an_allowance() {
        assert_eq!(mailbox("Ann+1@Example.org"), mailbox("ann@example.org"));
        assert_ne!(mailbox("ann@example.org"), mailbox("ann@example.com"));
        assert_eq!(mailbox("+4930123456"), "+4930123456");
    }
}
