//! A person: the holder of an email address, with at most one account and a guest for each checkout.
//!
//! Invariant: only a session that has proved the address, or an admin, acts for the whole person. Anyone can type an
//! address, so every other session acts for its own account alone.

pub mod consents;
mod erasure;
pub mod expiry;
mod export;
pub mod http;
pub mod me;
pub mod own_data;

use common::UserId;
use deadpool_postgres::GenericClient;
use jiff::{SignedDuration, Timestamp};

use crate::accounts::{self, User};
use crate::guests;
use crate::runtime::account_rules::login_key;
use crate::runtime::app::App;
use crate::runtime::db;
use crate::runtime::fault::Result;

/// People forward their tickets, and a link lasts over a year. So it reveals no checkout that is much later than its own.
const LINK_READS_AHEAD: SignedDuration = SignedDuration::from_hours(24);

pub struct Person {
    pub address: String,
    /// The one with a password. It may not have verified the address.
    pub account: Option<User>,
    /// Oldest first.
    guests: Vec<Guest>,
    /// Other people's guests who typed this address by mistake.
    mistaken: Vec<UserId>,
}

struct Guest {
    id: UserId,
    /// The key of the address that was typed at the checkout.
    typed: String,
    /// The keys of the addresses to which staff have redirected orders.
    corrections: Vec<String>,
    has_uncorrected_order: bool,
    created_at: Timestamp,
}

impl Guest {
    /// A guest whose orders were all redirected had mistyped the address, which may be a stranger's.
    fn belongs_to(&self, key: &str) -> bool {
        if self.corrections.is_empty() || self.has_uncorrected_order {
            return self.typed == key;
        }
        let is_here = |other: &String| other == key;
        // An erased address is empty.
        let is_only_here = self.corrections.iter().filter(|other| !other.is_empty()).all(is_here);
        self.corrections.iter().any(is_here) && (is_only_here || self.typed == key)
    }
}

/// The digest finds the spellings that `lower()` misses in the database's locale.
const GUESTS: &str = "
SELECT u.id, u.email, ARRAY(SELECT address_key FROM corrected_orders WHERE user_id = u.id),
       EXISTS (SELECT FROM mail_tokens t WHERE t.user_id = u.id AND t.reservation_id IS NOT NULL
                  AND NOT EXISTS (SELECT FROM corrected_orders c WHERE c.reservation_id = t.reservation_id)), u.created_at
  FROM users u
 WHERE u.id = ANY (ARRAY(SELECT id FROM users WHERE guest AND lower(email) = lower($1)
                         UNION SELECT user_id FROM guests WHERE contact = $2
                         UNION SELECT user_id FROM corrected_orders WHERE address_key = $3))
   AND u.guest AND u.deleted_at IS NULL
 ORDER BY u.created_at, u.id";

impl Person {
    pub async fn find(app: &App, db: &impl GenericClient, address: String) -> Result<Self> {
        let (key, contact) = (login_key(&address), guests::store::contact(&app.sealing, &address));
        let account = accounts::store::find_by_login(db, &address).await?.map(|account| account.user);
        let rows = db::rows(db, GUESTS, &[&address, &contact.as_slice(), &key]).await?;
        let candidates = rows.iter().map(|row| Guest {
            id: UserId(row.get(0)),
            typed: login_key(row.get(1)),
            corrections: row.get(2),
            has_uncorrected_order: row.get(3),
            created_at: row.get(4),
        });
        let (guests, others): (Vec<_>, Vec<_>) = candidates.partition(|guest| guest.belongs_to(&key));
        let mistaken = others.iter().filter(|guest| guest.typed == key).map(|guest| guest.id).collect();
        Ok(Self { address, account, guests, mistaken })
    }

    pub fn guests(&self) -> Vec<UserId> {
        self.guests.iter().map(|guest| guest.id).collect()
    }

    /// The guests whose data a reader with a proven address gets. None has a corrected order, or staff could redirect one
    /// order, and read the others.
    pub fn readable_by(&self, reader: &User) -> Vec<UserId> {
        let has_only_link = reader.guest || !reader.email_verified;
        let until = if has_only_link { reader.created_at + LINK_READS_AHEAD } else { Timestamp::MAX };
        let readable =
            self.guests.iter().filter(|guest| guest.corrections.is_empty() && guest.created_at <= until);
        readable.map(|guest| guest.id).collect()
    }

    /// All accounts whose consent can bring news to the person.
    pub fn subscribers(&self) -> Vec<UserId> {
        [self.all(), self.mistaken.clone()].concat()
    }

    /// The account and the guests.
    pub fn all(&self) -> Vec<UserId> {
        self.account.iter().map(|account| account.id).chain(self.guests()).collect()
    }
}
