//! Encrypts the contacts of reservations before they enter a show's journal, and decrypts them for responses and
//! notices. A contact has two parts, which are encrypted alike: the address and the [`Details`].
//!
//! Invariant: outside this file no journal entry, table or file of this region contains an address in plain text. A
//! customer's address is encrypted under the key of the account, which this region receives with each request and
//! does not store; the address of a person without an account is encrypted under the key of the show's month
//! (`common::personal`). To recognize a repeated request, a show compares a digest under the same month's key, which
//! is the same in all regions.

mod digests;
mod person_key;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use common::authz::{Actor, Authorized};
use common::personal::{Month, MonthKeys};
use common::proto::feed::GetPersonKeysRequest;
use common::proto::feed::feed_client::FeedClient;
use common::seal::SealingKey;
use common::{JournalId, Problem, ReservationId, ShowId, UserId};
use domain::{Contact, ContactDigest};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use tonic::transport::Channel;

use crate::runtime::global;

/// The first byte of an encrypted contact.
const UNDER_ACCOUNT: u8 = 1;
/// Followed by the month in two bytes.
const UNDER_MONTH: u8 = 2;

/// Timeout of key requests to `global`. Only requests by staff need them, and staff see the rest of the reservation
/// without the contact.
const PATIENCE: Duration = Duration::from_secs(1);

/// A reservation's name, phone number and metadata. Journals contain this type as encrypted JSON: never rename a field.
#[derive(Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Details {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub phone: Option<String>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub metadata: BTreeMap<String, String>,
}

/// The encrypted contact of a reservation.
pub struct Sealed<'a> {
    pub reservation: ReservationId,
    pub customer: Option<UserId>,
    pub address: Option<&'a Contact>,
    pub details: Option<&'a Contact>,
}

/// A view of a reservation, into which its contact is decrypted.
pub trait HasContact {
    fn sealed(&self) -> Sealed<'_>;

    /// A part that cannot be decrypted is empty.
    fn set_contact(&mut self, address: Option<String>, details: Details);
}

#[derive(Clone)]
pub struct Contacts {
    months: MonthKeys,
    global: Channel,
}

/// The key that an encrypted contact needs.
#[derive(Debug, PartialEq, Eq)]
enum EncryptedContact<'a> {
    Account(&'a [u8]),
    Month(Month, &'a [u8]),
    /// The contact was never encrypted, or a later release encrypted it.
    Unknown,
}

impl<'a> From<&'a Contact> for EncryptedContact<'a> {
    fn from(contact: &'a Contact) -> Self {
        match contact.sealed() {
            [UNDER_ACCOUNT, sealed @ ..] => Self::Account(sealed),
            [UNDER_MONTH, high, low, sealed @ ..] => {
                Self::Month(Month(u16::from_be_bytes([*high, *low])), sealed)
            }
            _ => Self::Unknown,
        }
    }
}

/// The context binds a contact to its reservation: it cannot be decrypted for another one.
fn context(reservation: ReservationId) -> String {
    format!("contact of {reservation}")
}

fn details_context(reservation: ReservationId) -> String {
    format!("details of {reservation}")
}

/// The key for contacts of people without an account.
fn for_guests(month: &SealingKey) -> SealingKey {
    SealingKey::from_bytes(month.derive("contacts without an account", b""))
}

/// `own`: the account's key; `None` for people without an account. `starts_at`: the show's start when it was created,
/// which selects the month.
fn encrypt(
    months: &MonthKeys,
    address: &str,
    reservation: ReservationId,
    starts_at: Timestamp,
    own: Option<&SealingKey>,
) -> Option<Contact> {
    let compared = address.to_ascii_lowercase();
    seal(months, address, &compared, &context(reservation), reservation.journal(), starts_at, own)
}

/// Like [`encrypt`], for the name, phone number and metadata.
fn encrypt_details(
    months: &MonthKeys,
    details: &Details,
    reservation: ReservationId,
    starts_at: Timestamp,
    own: Option<&SealingKey>,
) -> Option<Contact> {
    let json = serde_json::to_string(details).expect("plain data");
    seal(months, &json, &json, &details_context(reservation), reservation.journal(), starts_at, own)
}

/// Encrypts `text`, and adds the digest of `compared`.
fn seal(
    months: &MonthKeys,
    text: &str,
    compared: &str,
    context: &str,
    journal: JournalId,
    starts_at: Timestamp,
    own: Option<&SealingKey>,
) -> Option<Contact> {
    let (month, key) = months.near(Month::of(starts_at))?;
    let digest = digest(&key, journal, compared);
    let (mut sealed, key) = match own {
        Some(own) => (vec![UNDER_ACCOUNT], own.clone()),
        None => ([&[UNDER_MONTH], &month.0.to_be_bytes()[..]].concat(), for_guests(&key)),
    };
    sealed.extend(key.seal(context, text.as_bytes()));
    Some(Contact::new(digest, &sealed))
}

fn digest(month: &SealingKey, journal: JournalId, compared: &str) -> [u8; ContactDigest::BYTES] {
    let input = [journal.0.as_bytes(), compared.as_bytes()].concat();
    let mut digest = [0; ContactDigest::BYTES];
    digest.copy_from_slice(&month.derive("contacts are counted", &input)[..ContactDigest::BYTES]);
    digest
}

fn guest_address(months: &MonthKeys, contact: &str, reservation: &str) -> Option<String> {
    let contact: Contact = contact.parse().ok()?;
    match EncryptedContact::from(&contact) {
        EncryptedContact::Month(month, sealed) => {
            open(&for_guests(&months.of(month)?), reservation.parse().ok()?, sealed)
        }
        EncryptedContact::Account(_) | EncryptedContact::Unknown => None,
    }
}

fn open(key: &SealingKey, reservation: ReservationId, sealed: &[u8]) -> Option<String> {
    String::from_utf8(key.open(&context(reservation), sealed).ok()?).ok()
}

fn open_details(key: &SealingKey, reservation: ReservationId, sealed: &[u8]) -> Option<Details> {
    serde_json::from_slice(&key.open(&details_context(reservation), sealed).ok()?).ok()
}

impl Contacts {
    pub fn new(months: MonthKeys, global: Channel) -> Self {
        Self { months, global }
    }

    /// Encrypts both parts for the journal. `customer`: the caller, if the reservation is their own; `None` if it
    /// belongs to a person without an account. 503 if the key is unavailable: an address is never stored in plain
    /// text.
    pub async fn encrypt(
        &self,
        address: Option<&str>,
        details: Option<&Details>,
        reservation: ReservationId,
        starts_at: Timestamp,
        customer: Option<&Actor>,
    ) -> Result<(Option<Contact>, Option<Contact>), Problem> {
        let own = match customer {
            Some(actor) => Some(self.key_of(actor).await.ok_or_else(no_key)?),
            None => None,
        };
        let (months, own) = (&self.months, own.as_ref());
        let address =
            address.map(|address| encrypt(months, address, reservation, starts_at, own).ok_or_else(no_key));
        let details = details
            .map(|details| encrypt_details(months, details, reservation, starts_at, own).ok_or_else(no_key));
        Ok((address.transpose()?, details.transpose()?))
    }

    /// The digest that an address with this spelling has in the show. `None` if the key is unavailable.
    pub fn digest(&self, address: &str, show: ShowId, starts_at: Timestamp) -> Option<ContactDigest> {
        let (_, key) = self.months.near(Month::of(starts_at))?;
        Some(Contact::new(digest(&key, show.into(), &address.to_ascii_lowercase()), &[]).digest())
    }

    /// Encrypts a contact that staff corrected, under the key of the customer's account if there is one.
    pub async fn encrypt_for(
        &self,
        address: &str,
        reservation: ReservationId,
        starts_at: Timestamp,
        customer: Option<UserId>,
    ) -> Result<Contact, Problem> {
        let own = match customer {
            Some(customer) => {
                let key = self.request_keys(&BTreeSet::from([customer])).await.remove(&customer);
                Some(key.ok_or_else(no_key)?)
            }
            None => None,
        };
        encrypt(&self.months, address, reservation, starts_at, own.as_ref()).ok_or_else(no_key)
    }

    /// Encrypts the address and the details of the reservation `from` again for `to`, each with its customer. Leaves out a
    /// part whose key is not available.
    pub async fn copy(
        &self,
        (address, details): (Option<&Contact>, Option<&Contact>),
        (from, customer): (ReservationId, Option<UserId>),
        (to, new_customer): (ReservationId, Option<UserId>),
        starts_at: Timestamp,
    ) -> (Option<Contact>, Option<Contact>) {
        let accounts: BTreeSet<UserId> =
            customer.filter(|_| address.or(details).is_some()).into_iter().collect();
        let keys = self.request_keys(&accounts).await;
        let own = keys.values().next();
        let address = self.key_for(address, own).and_then(|(key, sealed)| open(&key, from, sealed));
        let details = self.key_for(details, own).and_then(|(key, sealed)| open_details(&key, from, sealed));
        let own = new_customer.and_then(|customer| keys.get(&customer));
        (
            address.and_then(|address| encrypt(&self.months, &address, to, starts_at, own)),
            details.and_then(|details| encrypt_details(&self.months, &details, to, starts_at, own)),
        )
    }

    /// Decrypts the contacts of the views whose keys are available. The caller is already authorised to read these
    /// reservations. Keys of other customers' accounts are requested from `global`; while it is unavailable, their
    /// contacts are left out.
    pub async fn decrypt_all<V: HasContact>(&self, authorized: &Authorized, views: &mut [V]) {
        let actor = authorized.actor().ok();
        let mut keys = BTreeMap::new();
        if let Some(actor) = actor
            && let Some(key) = self.key_from_token(actor)
        {
            keys.insert(actor.user(), key);
        }
        let sealed_for = |view: &V| {
            let Sealed { customer, address, details, .. } = view.sealed();
            let mut parts = address.into_iter().chain(details).map(EncryptedContact::from);
            customer.filter(|_| parts.any(|part| matches!(part, EncryptedContact::Account(_))))
        };
        let lacking: BTreeSet<UserId> =
            views.iter().filter_map(sealed_for).filter(|user| !keys.contains_key(user)).collect();
        keys.extend(self.request_keys(&lacking).await);
        for view in views {
            let Sealed { reservation, customer, address, details } = view.sealed();
            let own = customer.and_then(|user| keys.get(&user));
            let address =
                self.key_for(address, own).and_then(|(key, sealed)| open(&key, reservation, sealed));
            let details =
                self.key_for(details, own).and_then(|(key, sealed)| open_details(&key, reservation, sealed));
            view.set_contact(address, details.unwrap_or_default());
        }
    }

    /// The key that decrypts a contact, and the ciphertext. `own`: the key of the customer's account.
    fn key_for<'a>(
        &self,
        contact: Option<&'a Contact>,
        own: Option<&SealingKey>,
    ) -> Option<(SealingKey, &'a [u8])> {
        match EncryptedContact::from(contact?) {
            EncryptedContact::Account(sealed) => Some((own?.clone(), sealed)),
            EncryptedContact::Month(month, sealed) => Some((for_guests(&self.months.of(month)?), sealed)),
            EncryptedContact::Unknown => None,
        }
    }

    /// Whether any month key is available. Without one, a contact that cannot be decrypted may still be readable
    /// later.
    pub fn has_month_keys(&self) -> bool {
        self.earliest_month().is_some()
    }

    /// Decrypts the address of a person without an account, as a table stores it, for a mail about the reservation.
    /// `None` if its key has been destroyed, or if it is not such a contact.
    pub fn decrypt_guest_address(&self, contact: &str, reservation: &str) -> Option<String> {
        guest_address(&self.months, contact, reservation)
    }

    /// Like [`Self::decrypt_all`], for one view.
    pub async fn decrypt<V: HasContact>(&self, authorized: &Authorized, mut view: V) -> V {
        self.decrypt_all(authorized, std::slice::from_mut(&mut view)).await;
        view
    }

    /// The account key in the caller's access token.
    fn key_from_token(&self, actor: &Actor) -> Option<SealingKey> {
        let claims = &actor.claims;
        self.months.from_claim(claims.sub, claims.iat, claims.pk.as_deref()?)
    }

    async fn key_of(&self, actor: &Actor) -> Option<SealingKey> {
        match self.key_from_token(actor) {
            Some(key) => Some(key),
            None => self.request_keys(&BTreeSet::from([actor.user()])).await.pop_first().map(|(_, key)| key),
        }
    }

    async fn request_keys(&self, users: &BTreeSet<UserId>) -> BTreeMap<UserId, SealingKey> {
        if users.is_empty() {
            return BTreeMap::new();
        }
        let user_ids = users.iter().map(UserId::to_string).collect();
        let mut client = FeedClient::new(self.global.clone());
        let answer = client.get_person_keys(GetPersonKeysRequest { user_ids });
        let keys = match global::within(PATIENCE, answer).await {
            Ok(answer) => answer.keys,
            Err(status) => {
                tracing::warn!(%status, "omitting contacts: cannot get keys from global");
                return BTreeMap::new();
            }
        };
        let key = |person: &common::proto::feed::PersonKey| {
            let bytes: [u8; 32] = person.key.as_ref().try_into().ok()?;
            Some((person.user_id.parse().ok()?, SealingKey::from_bytes(bytes)))
        };
        keys.iter().filter_map(key).collect()
    }
}

fn no_key() -> Problem {
    let detail = "the contact cannot be kept under its key now; leave it out, or try again";
    Problem::unavailable("contact-key-unavailable", detail, 2)
}

#[cfg(test)]
mod tests {
    use common::proto::feed;

    use super::*;
    use crate::testing::region;

    fn months(keys: &[(u16, u8)]) -> MonthKeys {
        let key = |(month, byte): &(u16, u8)| feed::MonthKey {
            month: u32::from(*month),
            key: vec![*byte; 32].into(),
        };
        let months = MonthKeys::default();
        months.set(&feed::MonthKeys { keys: keys.iter().map(key).collect() }).unwrap();
        months
    }

    fn reservation(show: impl Into<JournalId>) -> ReservationId {
        ReservationId::new(show, common::clock::now(), rand::random())
    }

    const STARTS_AT: &str = "2026-12-24T18:00:00Z";
    const DECEMBER: u16 = 2026 * 12 + 11;

    fn starts_at() -> Timestamp {
        STARTS_AT.parse().unwrap()
    }

    #[test]
    fn an_address_is_sealed_under_its_owners_key_for_its_reservation() {
        let (months, own) = (months(&[(DECEMBER, 1)]), SealingKey::generate());
        let id = reservation(ShowId::new(&region("eu")));
        let contact = encrypt(&months, "Ada@example.org", id, starts_at(), Some(&own)).unwrap();
        let EncryptedContact::Account(sealed) = EncryptedContact::from(&contact) else { panic!("{contact}") };
        assert_eq!(open(&own, id, sealed).unwrap(), "Ada@example.org");
        assert_eq!(open(&SealingKey::generate(), id, sealed), None);
        assert_eq!(open(&own, reservation(id.journal()), sealed), None);
        let written = format!("{contact} {contact:?}");
        assert!(!written.contains("example"), "{written}");
        assert_eq!(contact.to_string().parse::<Contact>().unwrap(), contact);
    }

    #[test]
    fn a_contact_without_an_account_is_erased_with_the_month_key() {
        let keys = months(&[(DECEMBER, 1), (DECEMBER + 1, 2)]);
        let id = reservation(ShowId::new(&region("eu")));
        let contact = encrypt(&keys, "ada@example.org", id, starts_at(), None).unwrap();
        let EncryptedContact::Month(month, sealed) = EncryptedContact::from(&contact) else {
            panic!("{contact}")
        };
        assert_eq!(month, Month(DECEMBER));
        let opened = |keys: &MonthKeys| open(&for_guests(&keys.of(month)?), id, sealed);
        assert_eq!(opened(&keys).unwrap(), "ada@example.org");
        let decrypted =
            |keys: &MonthKeys, id: ReservationId| guest_address(keys, &contact.to_string(), &id.to_string());
        assert_eq!(decrypted(&keys, id).unwrap(), "ada@example.org");
        assert_eq!(
            decrypted(&keys, reservation(id.journal())),
            None,
            "the contact belongs to another reservation"
        );
        assert_eq!(decrypted(&months(&[(DECEMBER + 1, 2)]), id), None);
        let own = encrypt(&keys, "ada@example.org", id, starts_at(), Some(&SealingKey::generate())).unwrap();
        assert_eq!(
            guest_address(&keys, &own.to_string(), &id.to_string()),
            None,
            "it needs the account's key"
        );
        assert_eq!(opened(&months(&[(DECEMBER + 1, 2)])), None);
        assert_eq!(opened(&months(&[(DECEMBER, 3)])), None);
    }

    #[test]
    fn spellings_of_a_contact_count_as_one_within_a_show_only() {
        let (months, show) = (months(&[(DECEMBER, 1)]), ShowId::new(&region("eu")));
        let digest = |address: &str, show: ShowId, own: Option<&SealingKey>| {
            encrypt(&months, address, reservation(show), starts_at(), own).unwrap().digest()
        };
        let (ada, own) = ("ada@example.org", SealingKey::generate());
        assert_eq!(digest(ada, show, None), digest("Ada@Example.ORG", show, Some(&own)));
        assert_ne!(digest(ada, show, None), digest("eve@example.org", show, None));
        assert_ne!(digest(ada, show, None), digest(ada, ShowId::new(&region("eu")), None));
    }

    #[test]
    fn sealing_needs_a_key_and_unknown_keys_open_nothing() {
        let id = reservation(ShowId::new(&region("eu")));
        assert_eq!(encrypt(&MonthKeys::default(), "ada@example.org", id, starts_at(), None), None);
        for contact in [
            Contact::counted("ada@example.org"),
            Contact::new([0; 6], &[9, 1, 2]),
            Contact::new([0; 6], &[2]),
        ] {
            assert_eq!(EncryptedContact::from(&contact), EncryptedContact::Unknown);
        }
    }
}
