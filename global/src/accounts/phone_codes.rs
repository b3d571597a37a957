//! The codes that verify phone numbers: six digits, valid for ten minutes, for a few tries, and for the number
//! they were sent to. Only a digest under the master key is stored.
//!
//! Like the token of a mail, a code is not random but derived from the id of its message: a message that is
//! sent again contains the same code, although no database ever stored it. The ten minutes begin when the
//! message is sent.

use common::UserId;
use common::seal::SealingKey;
use deadpool_postgres::GenericClient;
use uuid::Uuid;

use crate::runtime::db;
use crate::runtime::fault::Result;

const LIFETIME_SECS: f64 = 600.0;
/// Tries per code. An attacker who guesses needs 200,000 codes on average to hit one of the million values.
const MAX_TRIES: i32 = 5;

/// The name under which requests for codes, and tries, are throttled.
pub fn throttle_name(user: UserId) -> String {
    format!("phone of {user}")
}

/// All codes are equally likely, except for a bias of one in billions.
fn derive(key: &SealingKey, message: Uuid) -> String {
    let secret = key.derive("phone-code", message.as_bytes());
    let number = secret[..8].iter().fold(0_u64, |number, byte| number << 8 | u64::from(*byte));
    format!("{:06}", number % 1_000_000)
}

fn digest(key: &SealingKey, user: UserId, phone: &str, code: &str) -> Vec<u8> {
    key.derive("phone-code, given", format!("{user} {phone} {code}").as_bytes()).to_vec()
}

/// Activates the code of a message and replaces any earlier code. Sending the same message again does not renew
/// its tries. Returns `None` if another code was sent to the number within the last minute.
pub async fn activate(
    db: &impl GenericClient,
    key: &SealingKey,
    message: Uuid,
    user: UserId,
    phone: &str,
) -> Result<Option<String>> {
    let code = derive(key, message);
    let sql = "INSERT INTO phone_codes AS c (user_id, phone, digest, expires_at)
               VALUES ($1, $2, $3, now() + make_interval(secs => $4))
               ON CONFLICT (user_id) DO UPDATE
                  SET tries = CASE WHEN c.digest = excluded.digest THEN c.tries ELSE 0 END,
                      created_at = CASE WHEN c.digest = excluded.digest THEN c.created_at ELSE now() END,
                      phone = excluded.phone, digest = excluded.digest, expires_at = excluded.expires_at
                WHERE c.digest = excluded.digest OR c.phone <> excluded.phone
                   OR c.created_at <= now() - interval '1 minute'";
    let digest = digest(key, user, phone, &code);
    let made = db::run(db, sql, &[&user.0, &phone, &digest, &LIFETIME_SECS]).await?;
    Ok((made > 0).then_some(code))
}

/// Uses up a try; returns the number that the code verifies if the code is right. The caller must then
/// [`spend`] the code in the transaction that marks the number as verified.
pub async fn check(
    db: &impl GenericClient,
    key: &SealingKey,
    user: UserId,
    code: &str,
) -> Result<Option<String>> {
    // The same statement checks and counts, so that ten concurrent tries count as ten.
    let sql = "UPDATE phone_codes SET tries = tries + 1
               WHERE user_id = $1 AND tries < $2 AND expires_at > now() RETURNING phone, digest";
    let Some(row) = db::row(db, sql, &[&user.0, &MAX_TRIES]).await? else { return Ok(None) };
    let phone: String = row.get(0);
    Ok((row.get::<_, &[u8]>(1) == digest(key, user, &phone, code)).then_some(phone))
}

/// Returns false if a concurrent request has already used the code.
pub async fn spend(db: &impl GenericClient, user: UserId, phone: &str) -> Result<bool> {
    let sql = "DELETE FROM phone_codes WHERE user_id = $1 AND phone = $2";
    Ok(db::run(db, sql, &[&user.0, &phone]).await? > 0)
}

pub async fn delete(db: &impl GenericClient, user: UserId) -> Result<()> {
    db::execute(db, "DELETE FROM phone_codes WHERE user_id = $1", &[&user.0]).await
}

pub async fn purge(db: &impl GenericClient) -> Result<u64> {
    // A day later, since a message may be sent again.
    db::run(db, "DELETE FROM phone_codes WHERE expires_at < now() - interval '1 day'", &[]).await
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::HashSet;

    #[test]
    fn codes_are_six_digits_and_depend_on_the_key() {
        let (key, other) = (SealingKey::generate(), SealingKey::generate());
        let codes: HashSet<String> = (0..500).map(|_| derive(&key, common::clock::uuid_v7())).collect();
        assert!(codes.len() > 400, "too many equal codes: {}", codes.len());
        assert!(codes.iter().all(|code| code.len() == 6 && code.bytes().all(|b| b.is_ascii_digit())));
        let message = common::clock::uuid_v7();
        assert_eq!(derive(&key, message), derive(&key, message));
        assert!((0..9).any(|_| derive(&key, message) != derive(&other, message)));
        let (ann, bob) = (UserId::new(), UserId::new());
        let of = |user, phone: &str, code: &str| digest(&key, user, phone, code);
        let known = of(ann, "+4930123456", "123456");
        for different in [
            of(bob, "+4930123456", "123456"),
            of(ann, "+4930123457", "123456"),
            of(ann, "+4930123456", "123457"),
            digest(&other, ann, "+4930123456", "123456"),
        ] {
            assert_ne!(known, different);
        }
    }
}
