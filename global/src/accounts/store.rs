//! Accounts and roles in Postgres.

use std::collections::HashMap;

use common::authz::RoleGrant;
use common::text::fold;
use common::{CinemaId, CompanyId, RegionName, UserId};
use deadpool_postgres::GenericClient;
use tokio_postgres::Row;
use tokio_postgres::types::Json;
use uuid::Uuid;

use super::{User, linked_guests, login_keys, phone_codes};
use crate::runtime::account_rules::login_key;
use crate::runtime::db;
use crate::runtime::fault::Result;
use crate::runtime::person_keys::Salt;

/// An account, including the fields that only this service may see.
pub struct Account {
    pub user: User,
    pub password_hash: Option<String>,
    pub token_version: i64,
    pub pins_ended_at_ms: i64,
    /// The account's key is derived from this salt; deleting the account deletes the salt.
    pub person_salt: Option<Salt>,
    /// Whether the phone number was verified while the email address was verified too.
    pub phone_verified_by_owner: bool,
    pub deleted: bool,
    /// The guests with its verified address. Only [`find_for_token`] looks for them.
    pub guests: Vec<UserId>,
    /// Whether it has a role in a company that requires a second factor.
    pub is_second_factor_required: bool,
}

/// A role, its company, its cinema, and whether the company requires a second factor.
type CompanyRole = (String, Uuid, Option<Uuid>, bool);

impl Account {
    fn from_row(row: &Row) -> Self {
        let names: Vec<String> = row.get("role_names");
        let regions: Vec<String> = row.get("role_regions");
        // Only valid region names are stored; an empty one means all regions.
        let in_regions =
            names.into_iter().zip(regions).map(|(role, name)| RoleGrant::new(role, name.parse().ok()));
        let (mut roles, mut guarded) = (in_regions.collect::<Vec<_>>(), Vec::new());
        let in_companies: Option<Json<Vec<CompanyRole>>> = row.get("company_roles");
        for (role, company, cinema, requires_second_factor) in in_companies.into_iter().flat_map(|all| all.0)
        {
            let (company_id, cinema_id) = (Some(CompanyId(company)), cinema.map(CinemaId));
            let grant = RoleGrant { role, region: None, company_id, cinema_id };
            if requires_second_factor {
                guarded.push(grant.clone());
            }
            roles.push(grant);
        }
        let second_factor = row.get("second_factor");
        Self {
            is_second_factor_required: !guarded.is_empty(),
            user: User {
                id: UserId(row.get("id")),
                email: row.get("email"),
                username: row.get("username"),
                name: row.get("name"),
                email_verified: row.get("email_verified"),
                phone: row.get("phone"),
                phone_verified: row.get("phone_verified"),
                sms: row.get("sms"),
                region: row.get::<_, Option<&str>>("region").and_then(|name| name.parse().ok()),
                language: row.get("language"),
                roles,
                // Every session of an account with a factor has shown a code.
                suspended_roles: if second_factor { Vec::new() } else { guarded },
                disabled: row.get("disabled"),
                guest: row.get("guest"),
                second_factor,
                created_at: row.get("created_at"),
                version: row.get("version"),
            },
            password_hash: row.get("password_hash"),
            token_version: row.get("token_version"),
            pins_ended_at_ms: row.get("pins_ended_at_ms"),
            person_salt: Salt::of(row),
            phone_verified_by_owner: row.get("phone_verified_by_owner"),
            deleted: row.get("deleted"),
            guests: Vec::new(),
        }
    }
}

/// Selects the columns that [`Account::from_row`] reads; `u` is the users table.
macro_rules! select_account {
    ($rest:literal) => {
        concat!(
            "SELECT u.id, u.email, u.username, u.name, u.region, u.language, u.phone, u.phone_verified,
                    u.phone_verified_by_owner, u.sms, u.email_verified, u.disabled, u.created_at, u.version,
                    u.password_hash, u.token_version, u.person_salt, u.person_mask, u.pins_ended_at_ms,
                    u.deleted_at IS NOT NULL AS deleted, u.guest,
                    EXISTS (SELECT FROM second_factors WHERE user_id = u.id AND enabled) AS second_factor,
                    ARRAY(SELECT role FROM user_roles WHERE user_id = u.id ORDER BY role, region) AS role_names,
                    ARRAY(SELECT region FROM user_roles WHERE user_id = u.id ORDER BY role, region) AS role_regions,
                    (SELECT json_agg(json_build_array(r.role, c.id, r.cinema_id, c.requires_second_factor)
                                     ORDER BY c.id, r.cinema_id NULLS FIRST, r.role)
                     FROM company_roles r JOIN companies c ON c.id = r.company_id
                     WHERE r.user_id = u.id) AS company_roles
             FROM users u ",
            $rest
        )
    };
}

pub struct NewAccount<'a> {
    pub id: UserId,
    pub email: &'a str,
    pub username: &'a str,
    pub name: &'a str,
    pub language: Option<&'a str>,
    pub password_hash: &'a str,
}

/// The text in which accounts are searched. A line break separates the parts, so that no search text matches across
/// two of them.
fn search_key(username: &str, email: &str, name: &str) -> String {
    let domain =
        email.rsplit_once('@').map(|(_, domain)| idna::domain_to_unicode(domain).0).unwrap_or_default();
    [username, email, &domain, name].map(fold).join("\n")
}

/// Violates a unique index when the address or the username is in use.
pub async fn insert(db: &impl GenericClient, new: &NewAccount<'_>, role: &str) -> Result<()> {
    let sql = "INSERT INTO users (id, email, username, name, language, password_hash, search_key)
               VALUES ($1, $2, $3, $4, $5, $6, $7)";
    let key = search_key(new.username, new.email, new.name);
    let params: &db::Params<'_> =
        &[&new.id.0, &new.email, &new.username, &new.name, &new.language, &new.password_hash, &key];
    db::run(db, sql, params).await?;
    db::run(db, "INSERT INTO user_roles (user_id, role) VALUES ($1, $2)", &[&new.id.0, &role]).await?;
    login_keys::claim(db, new.id).await
}

pub async fn find(db: &impl GenericClient, id: UserId) -> Result<Option<Account>> {
    let row = db::row(db, select_account!("WHERE u.id = $1"), &[&id.0]).await?;
    Ok(row.as_ref().map(Account::from_row))
}

/// Those that are not deleted.
pub async fn find_all(db: &impl GenericClient, users: &[UserId]) -> Result<Vec<Account>> {
    let ids: Vec<Uuid> = users.iter().map(|user| user.0).collect();
    let rows =
        db::rows(db, select_account!("WHERE u.id = ANY($1) AND u.deleted_at IS NULL"), &[&ids]).await?;
    Ok(rows.iter().map(Account::from_row).collect())
}

/// As [`find`], and locks the account against changes until the transaction ends.
pub async fn find_for_update(db: &impl GenericClient, id: UserId) -> Result<Option<Account>> {
    // A statement that has waited for the lock sees the new row, but still the old roles. So another one reads.
    db::run(db, "SELECT FROM users WHERE id = $1 FOR UPDATE", &[&id.0]).await?;
    find(db, id).await
}

/// As [`find`], and locks the account against changes but not against other readers: a token issued from this
/// state cannot escape a concurrent revocation.
pub async fn find_for_token(db: &impl GenericClient, id: UserId) -> Result<Option<Account>> {
    db::run(db, "SELECT FROM users WHERE id = $1 FOR SHARE", &[&id.0]).await?;
    let Some(account) = find(db, id).await? else { return Ok(None) };
    Ok(Some(Account { guests: linked_guests::find(db, &account.user).await?, ..account }))
}

/// Finds an account by username or email address, except guests by their address. The database's own `lower()`
/// finds accounts that have no key, and decides between those that only its locale tells apart.
pub async fn find_by_login(db: &impl GenericClient, login: &str) -> Result<Option<Account>> {
    let sql = select_account!(
        "WHERE u.username_key = $2 OR u.email_key = $2
            OR lower(u.username) = lower($1) OR (lower(u.email) = lower($1) AND NOT u.guest)
         ORDER BY lower($1) IN (lower(u.username), lower(u.email)) DESC LIMIT 1"
    );
    Ok(db::row(db, sql, &[&login, &login_key(login)]).await?.as_ref().map(Account::from_row))
}

/// The filter and the page of a list of accounts.
pub struct Filter {
    /// A `LIKE` pattern for the search key.
    pub pattern: Option<String>,
    pub role: Option<String>,
    pub region: Option<RegionName>,
    pub after: Option<UserId>,
    pub limit: i64,
}

pub async fn list(db: &impl GenericClient, filter: &Filter) -> Result<Vec<User>> {
    let sql = select_account!(
        "WHERE u.deleted_at IS NULL
           AND ($1::text IS NULL OR u.search_key LIKE $1)
           AND (($2::text IS NULL AND $3::text IS NULL) OR EXISTS (
                SELECT 1 FROM user_roles r WHERE r.user_id = u.id
                AND ($2::text IS NULL OR r.role = $2) AND ($3::text IS NULL OR r.region = $3))
                OR ($3::text IS NULL AND EXISTS (SELECT FROM company_roles r WHERE r.user_id = u.id AND r.role = $2)))
           AND ($4::uuid IS NULL OR u.id > $4)
         ORDER BY u.id LIMIT $5"
    );
    let region = filter.region.as_ref().map(RegionName::as_str);
    let after = filter.after.map(|id| id.0);
    let params: &db::Params<'_> = &[&filter.pattern, &filter.role, &region, &after, &filter.limit];
    Ok(db::rows(db, sql, params).await?.iter().map(|row| Account::from_row(row).user).collect())
}

/// The accounts with a role in this company, in the order of their ids.
pub async fn members(
    db: &impl GenericClient,
    company: CompanyId,
    after: Option<UserId>,
    limit: i64,
) -> Result<Vec<User>> {
    let sql = select_account!(
        "WHERE u.id IN (SELECT user_id FROM company_roles WHERE company_id = $1) AND ($2::uuid IS NULL OR u.id > $2)
         ORDER BY u.id LIMIT $3"
    );
    let rows = db::rows(db, sql, &[&company.0, &after.map(|id| id.0), &limit]).await?;
    Ok(rows.iter().map(|row| Account::from_row(row).user).collect())
}

pub async fn members_without_second_factor(
    db: &impl GenericClient,
    company: CompanyId,
) -> Result<Vec<UserId>> {
    let sql = "SELECT user_id FROM company_roles WHERE company_id = $1
               EXCEPT SELECT user_id FROM second_factors WHERE enabled";
    Ok(db::rows(db, sql, &[&company.0]).await?.iter().map(|row| UserId(row.get(0))).collect())
}

/// Accounts in one round of [`fill_search_keys`].
const BATCH: i64 = 500;

/// Computes the search keys that are missing, and brings the addresses of these accounts into their canonical form:
/// earlier releases stored neither. Returns how many accounts it changed. An address whose canonical form belongs to
/// another account stays.
pub async fn fill_search_keys(db: &impl GenericClient) -> Result<u64> {
    let mut filled = 0;
    loop {
        let sql = "SELECT id, username, email, name FROM users
                   WHERE search_key IS NULL AND deleted_at IS NULL ORDER BY id LIMIT $1";
        let rows = db::rows(db, sql, &[&BATCH]).await?;
        if rows.is_empty() {
            return Ok(filled);
        }
        for row in &rows {
            let (username, email, name): (&str, &str, &str) = (row.get(1), row.get(2), row.get(3));
            let canonical = common::email::canonical(email);
            let id: Uuid = row.get(0);
            if canonical != email {
                let sql = "UPDATE users u SET email = $3, version = version + 1 WHERE id = $1 AND email = $2
                           AND NOT EXISTS (SELECT FROM users o WHERE lower(o.email) = lower($3) AND o.id <> u.id
                                           AND NOT o.guest AND NOT u.guest)";
                db::run(db, sql, &[&id, &email, &canonical]).await?;
            }
            // Nothing if the account was changed or deleted in the meantime.
            let sql = "UPDATE users SET search_key = $2
                       WHERE id = $1 AND search_key IS NULL AND deleted_at IS NULL";
            filled += db::run(db, sql, &[&id, &search_key(username, &canonical, name)]).await?;
        }
    }
}

/// The fields that users can change themselves.
pub struct Profile<'a> {
    pub email: &'a str,
    pub username: &'a str,
    pub name: &'a str,
    pub region: Option<&'a RegionName>,
    pub language: Option<&'a str>,
    pub phone: Option<&'a str>,
    pub sms: bool,
}

/// Writes a profile; a changed email address or phone number becomes unverified.
pub async fn update_profile(db: &impl GenericClient, id: UserId, new: &Profile<'_>) -> Result<()> {
    let sql = "UPDATE users SET email_verified = email_verified AND email = $2, email = $2, username = $3,
                                phone_verified = phone_verified AND phone IS NOT DISTINCT FROM $6, phone = $6,
                                phone_verified_by_owner = phone_verified_by_owner AND phone IS NOT DISTINCT FROM $6,
                                name = $4, region = $5, sms = $7, language = $8, search_key = $9,
                                version = version + 1 WHERE id = $1";
    let key = search_key(new.username, new.email, new.name);
    let region = new.region.map(RegionName::as_str);
    let params: &db::Params<'_> =
        &[&id.0, &new.email, &new.username, &new.name, &region, &new.phone, &new.sms, &new.language, &key];
    db::run(db, sql, params).await?;
    login_keys::claim(db, id).await
}

/// How a user receives notices about orders.
pub struct NoticeRecipient {
    /// Whether also by text message.
    pub wants_messages: bool,
    pub language: Option<String>,
    pub email: Option<String>,
    pub is_guest: bool,
}

/// Those of these users who receive notices about their orders.
pub async fn notice_recipients(
    db: &impl GenericClient,
    ids: &[UserId],
) -> Result<HashMap<UserId, NoticeRecipient>> {
    if ids.is_empty() {
        return Ok(HashMap::new());
    }
    let ids: Vec<_> = ids.iter().map(|id| id.0).collect();
    let sql = "SELECT id, sms AND phone_verified, language, email, guest FROM users
               WHERE id = ANY($1) AND NOT disabled AND deleted_at IS NULL";
    let recipient = |row: &Row| NoticeRecipient {
        wants_messages: row.get(1),
        language: row.get(2),
        email: row.get(3),
        is_guest: row.get(4),
    };
    Ok(db::rows(db, sql, &[&ids]).await?.iter().map(|row| (UserId(row.get(0)), recipient(row))).collect())
}

/// The verified number for text messages about this user's orders; `None` if the user wants none.
pub async fn sms_number(db: &impl GenericClient, id: UserId) -> Result<Option<String>> {
    let sql = "SELECT phone FROM users
               WHERE id = $1 AND sms AND phone_verified AND NOT disabled AND deleted_at IS NULL";
    Ok(db::row(db, sql, &[&id.0]).await?.and_then(|row| row.get(0)))
}

/// The user's phone number while it is not verified, and the user's language.
pub async fn unverified_number(
    db: &impl GenericClient,
    id: UserId,
) -> Result<Option<(String, Option<String>)>> {
    let sql = "SELECT phone, language FROM users
               WHERE id = $1 AND phone IS NOT NULL AND NOT phone_verified AND NOT disabled
                 AND deleted_at IS NULL";
    Ok(db::row(db, sql, &[&id.0]).await?.map(|row| (row.get(0), row.get(1))))
}

/// The user's language, for mail.
pub async fn language(db: &impl GenericClient, id: UserId) -> Result<Option<String>> {
    let row = db::row(db, "SELECT language FROM users WHERE id = $1", &[&id.0]).await?;
    Ok(row.and_then(|row| row.get(0)))
}

/// Removes the phone number and the consent to text messages.
pub async fn remove_phone(db: &impl GenericClient, id: UserId) -> Result<()> {
    let sql = "UPDATE users SET phone = NULL, phone_verified = false, phone_verified_by_owner = false,
                                sms = false, version = version + 1 WHERE id = $1";
    db::run(db, sql, &[&id.0]).await?;
    phone_codes::delete(db, id).await?;
    Ok(())
}

/// Marks the number as verified. Returns false if it is no longer the account's number.
pub async fn set_phone_verified(db: &impl GenericClient, id: UserId, phone: &str) -> Result<bool> {
    let sql = "UPDATE users SET phone_verified = true, phone_verified_by_owner = email_verified,
                                version = version + 1
               WHERE id = $1 AND phone = $2 AND deleted_at IS NULL";
    Ok(db::run(db, sql, &[&id.0, &phone]).await? > 0)
}

pub async fn set_password(db: &impl GenericClient, id: UserId, hash: &str) -> Result<()> {
    let sql = "UPDATE users SET password_hash = $2, version = version + 1 WHERE id = $1";
    db::execute(db, sql, &[&id.0, &hash]).await
}

/// Marks the email address as verified.
pub async fn set_verified(db: &impl GenericClient, id: UserId) -> Result<()> {
    let sql = "UPDATE users SET email_verified = true, version = version + 1
               WHERE id = $1 AND NOT email_verified";
    db::execute(db, sql, &[&id.0]).await
}

/// Replaces the hash of the same password by one of the configured cost. Returns false if the hash has changed
/// in the meantime.
pub async fn renew_hash(db: &impl GenericClient, id: UserId, old: &str, new: &str) -> Result<bool> {
    let sql = "UPDATE users SET password_hash = $3 WHERE id = $1 AND password_hash = $2";
    Ok(db::run(db, sql, &[&id.0, &old, &new]).await? > 0)
}

/// Sets `disabled` and invalidates all access tokens; returns the new token version.
pub async fn set_disabled(db: &impl GenericClient, id: UserId, disabled: bool) -> Result<i64> {
    let sql = "UPDATE users SET disabled = $2, token_version = token_version + 1, version = version + 1
               WHERE id = $1 RETURNING token_version";
    Ok(db::one(db, sql, &[&id.0, &disabled]).await?.get(0))
}

/// Invalidates the access tokens of these accounts; returns each with its new token version.
pub async fn raise_token_versions(db: &impl GenericClient, users: &[UserId]) -> Result<Vec<(UserId, i64)>> {
    let sql = "UPDATE users SET token_version = token_version + 1, version = version + 1
               WHERE id = ANY ($1) RETURNING id, token_version";
    let ids: Vec<Uuid> = users.iter().map(|user| user.0).collect();
    Ok(db::rows(db, sql, &[&ids]).await?.iter().map(|row| (UserId(row.get(0)), row.get(1))).collect())
}

/// Replaces the roles and invalidates all access tokens; returns the new token version.
pub async fn set_roles(db: &impl GenericClient, id: UserId, roles: &[RoleGrant]) -> Result<i64> {
    let (scoped, roles): (Vec<&RoleGrant>, Vec<&RoleGrant>) = roles.iter().partition(|g| g.is_scoped());
    db::run(db, "DELETE FROM company_roles WHERE user_id = $1", &[&id.0]).await?;
    let names: Vec<&str> = scoped.iter().map(|g| g.role.as_str()).collect();
    let companies: Vec<Option<Uuid>> = scoped.iter().map(|g| g.company_id.map(|id| id.0)).collect();
    let cinemas: Vec<Option<Uuid>> = scoped.iter().map(|g| g.cinema_id.map(|id| id.0)).collect();
    let sql = "INSERT INTO company_roles (user_id, role, company_id, cinema_id)
               SELECT DISTINCT $1::uuid, * FROM unnest($2::text[], $3::uuid[], $4::uuid[])";
    db::run(db, sql, &[&id.0, &names, &companies, &cinemas]).await?;

    db::run(db, "DELETE FROM user_roles WHERE user_id = $1", &[&id.0]).await?;
    let names: Vec<&str> = roles.iter().map(|g| g.role.as_str()).collect();
    let regions: Vec<&str> = roles.iter().map(|g| g.region.as_ref().map_or("", RegionName::as_str)).collect();
    let sql = "INSERT INTO user_roles (user_id, role, region)
               SELECT $1, role, region FROM unnest($2::text[], $3::text[]) AS t (role, region)
               ON CONFLICT DO NOTHING";
    db::run(db, sql, &[&id.0, &names, &regions]).await?;
    let sql = "UPDATE users SET token_version = token_version + 1, version = version + 1
               WHERE id = $1 RETURNING token_version";
    Ok(db::one(db, sql, &[&id.0]).await?.get(0))
}

/// Erases the personal data, and with the salt the key that decrypts personal data stored elsewhere. The row
/// stays for accounting. Returns each account with its new token version.
pub async fn erase(db: &impl GenericClient, users: &[UserId]) -> Result<Vec<(UserId, i64)>> {
    let ids: Vec<Uuid> = users.iter().map(|user| user.0).collect();
    let sql =
        "UPDATE users SET email = NULL, username = NULL, name = '', password_hash = NULL, region = NULL,
                                phone = NULL, phone_verified = false, sms = false,
                                phone_verified_by_owner = false, language = NULL, search_key = NULL,
                                email_verified = false, person_salt = NULL, person_mask = NULL, deleted_at = now(),
                                token_version = token_version + 1, version = version + 1
               WHERE id = ANY ($1) AND deleted_at IS NULL RETURNING id, token_version";
    let erased = db::rows(db, sql, &[&ids]).await?;
    for table in
        ["user_roles", "phone_codes", "corrected_orders", "consents", "sessions", "guests", "mail_tokens"]
    {
        db::run(db, &format!("DELETE FROM {table} WHERE user_id = ANY ($1)"), &[&ids]).await?;
    }
    Ok(erased.iter().map(|row| (UserId(row.get(0)), row.get(1))).collect())
}
