//! Checks and replaces the roles of an account or an API key.
//!
//! Invariant: a stored grant for a cinema names its company, and none is stored before every process can read it in a token.

use common::authz::{Policy, RoleGrant};
use common::{CinemaId, CompanyId, FieldError, Problem, RegionName, UserId};
use deadpool_postgres::{GenericClient, Transaction};
use serde_json::json;

use super::team_roles::{OWNER, companies_of, roles_in};
use super::{alerts, invitations};
use crate::accounts::{self, User, key_rights};
use crate::companies::{self, cinemas};
use crate::legacy::since;
use crate::policy::store::{Rules, has_admin, last_admin};
use crate::runtime::app::App;
use crate::runtime::client::Client;
use crate::runtime::fault::Result;
use crate::runtime::{audit, feed, platform_version};

/// Roles that must be limited to a region, a company or a cinema, and roles that cannot be. Any other role may be granted
/// either way.
const LIMITED: [&str; 2] = ["employee", "manager"];
const EVERYWHERE: [&str; 3] = ["admin", "operator", "customer"];
const MAX_ROLES: usize = 100;
/// Of the roles as JSON. An access token with them and the account's guests fits into a cookie, of which
/// browsers keep 4,096 bytes.
const MAX_BYTES: usize = 1_700;

/// Gives each grant for a cinema its company if the platform has only one, and returns the errors of `roles`. 409 for a
/// scoped grant that is not `held` yet, until the upgrade is finished. `unknown` is the result of [`cinemas::wait_for`].
pub async fn complete(
    app: &App,
    db: &impl GenericClient,
    rules: &Rules,
    roles: &mut [RoleGrant],
    held: &[RoleGrant],
    unknown: &[CinemaId],
) -> Result<Vec<FieldError>> {
    let is_scoped = roles.iter().any(RoleGrant::is_scoped);
    let companies = if is_scoped { companies::store::ids(db).await? } else { Vec::new() };
    if let [only] = companies[..] {
        for grant in roles.iter_mut().filter(|grant| grant.cinema_id.is_some()) {
            grant.company_id = grant.company_id.or(Some(only));
        }
    }
    if roles.iter().any(|grant| grant.is_scoped() && !held.contains(grant)) {
        platform_version::require(db, since::SCOPED_GRANTS).await?;
    }
    let mut errors = errors(roles, rules, &app.config.regions, &companies);
    for (i, grant) in roles.iter().enumerate() {
        if !held.contains(grant) && grant.cinema_id.is_some_and(|cinema| unknown.contains(&cinema)) {
            errors.push(FieldError { field: format!("[{i}].cinema_id"), message: cinemas::UNKNOWN.into() });
        }
    }
    Ok(errors)
}

fn errors(
    roles: &[RoleGrant],
    rules: &Rules,
    regions: &[RegionName],
    companies: &[CompanyId],
) -> Vec<FieldError> {
    let mut errors = Vec::from_iter(too_long(roles));
    for (i, grant) in roles.iter().take(MAX_ROLES).enumerate() {
        let unknown =
            (!rules.knows_role(&grant.role)).then(|| ("role", "no policy rule mentions this role".into()));
        let found = unknown.into_iter().chain(scope_error(grant, rules, regions, companies));
        errors.extend(found.map(|(field, message)| FieldError { field: format!("[{i}].{field}"), message }));
    }
    errors
}

fn scope_error(
    grant: &RoleGrant,
    rules: &Rules,
    regions: &[RegionName],
    companies: &[CompanyId],
) -> Option<(&'static str, String)> {
    let role = grant.role.as_str();
    // A platform may have had a role of this name before it was predefined, and that one includes no other.
    let is_owner = role == OWNER && rules.roles.iter().any(|inheritance| inheritance.role == OWNER);
    Some(match (&grant.region, grant.company_id, grant.cinema_id) {
        (Some(_), ..) if grant.is_scoped() => {
            ("region", "omit it for a role in a company or a cinema".into())
        }
        (_, None, Some(_)) => ("company_id", "must name the cinema's company".into()),
        (_, None, _) if is_owner => ("company_id", format!("`{role}` must name a company")),
        (_, _, Some(_)) if is_owner => {
            ("cinema_id", format!("`{role}` applies to a whole company; omit the cinema"))
        }
        (None, None, _) if LIMITED.contains(&role) => {
            ("region", format!("`{role}` must name a region, a company or a cinema"))
        }
        (Some(_), ..) if EVERYWHERE.contains(&role) => {
            ("region", format!("`{role}` applies to all regions; omit the region"))
        }
        (_, Some(_), _) if EVERYWHERE.contains(&role) => {
            ("role", format!("`{role}` cannot be limited to a company"))
        }
        (Some(region), ..) if !regions.contains(region) => {
            ("region", format!("there is no region `{region}`"))
        }
        (_, Some(company), _) if !companies.contains(&company) => {
            ("company_id", "there is no such company".into())
        }
        _ => return None,
    })
}

/// The error of a list that an access token cannot carry. Earlier releases accepted any hundred roles in regions.
pub fn too_long(roles: &[RoleGrant]) -> Option<FieldError> {
    let message = if roles.len() > MAX_ROLES {
        format!("at most {MAX_ROLES} roles")
    } else if roles.iter().any(RoleGrant::is_scoped) && json!(roles).to_string().len() > MAX_BYTES {
        format!(
            "all roles together may have {MAX_BYTES} bytes of JSON; grant one for the company instead of many cinemas"
        )
    } else {
        return None;
    };
    Some(FieldError { field: "body".into(), message })
}

/// Renames the errors of a list of roles that is a field of the body.
pub fn in_field(name: &str, errors: Vec<FieldError>) -> Vec<FieldError> {
    let renamed = |error: FieldError| match error.field.as_str() {
        "body" => FieldError { field: name.into(), ..error },
        item => FieldError { field: format!("{name}{item}"), ..error },
    };
    errors.into_iter().map(renamed).collect()
}

/// A client that knows no companies may read the roles, lose their scopes, and write them back.
pub fn lost_scopes(roles: &[RoleGrant], present: &[RoleGrant]) -> Vec<FieldError> {
    let has_scoped =
        |grants: &[RoleGrant], role: &str| grants.iter().any(|g| g.is_scoped() && g.role == role);
    let is_widened = |grant: &RoleGrant| {
        let is_new_and_unlimited = !grant.is_scoped() && grant.region.is_none() && !present.contains(grant);
        is_new_and_unlimited && has_scoped(present, &grant.role) && !has_scoped(roles, &grant.role)
    };
    let message =
        "the account has this role only in a company; to grant it everywhere, remove that grant first";
    let widened = roles.iter().enumerate().filter(|(_, grant)| is_widened(grant));
    widened.map(|(i, _)| FieldError { field: format!("[{i}].company_id"), message: message.into() }).collect()
}

/// Commits the account's new roles with their audit line, and revokes its access tokens. `tx` holds the locks of the feed
/// and the account. Returns the account and the feed's position.
pub async fn commit(
    app: &App,
    tx: Transaction<'_>,
    actor: UserId,
    client: &Client,
    rules: &Rules,
    before: &User,
    roles: &[RoleGrant],
) -> Result<(User, i64)> {
    let (id, policy) = (before.id, rules.compile(0).await?);
    let had_admin = has_admin(&tx, &policy).await?;
    let token_version = accounts::store::set_roles(&tx, id, roles).await?;
    let after = accounts::store::find(&tx, id).await?.ok_or_else(|| Problem::not_found("user"))?.user;
    record_changes(&tx, actor, client, before, &after).await?;
    alerts::owners_changed(app, &tx, rules, (before, &after)).await?;
    let entry = client
        .audit_entry(Some(actor), "user.roles", id)
        .before(json!({ "roles": before.roles }))
        .after(json!({ "roles": after.roles }));
    let position = commit_rights_change(app, tx, &policy, had_admin, id, token_version, entry).await?;
    app.order_mail_sender.wake();
    Ok((after, position))
}

/// Commits a change that can take admin rights from `user`: disabling the account, or replacing its
/// roles. Revokes the access tokens below `token_version` and writes the audit line in the same transaction.
/// Returns the feed position, to be published once the connection is back in the pool.
///
/// `had_admin` is the result of [`has_admin`] before the change. If no admin is left after it, nothing is
/// committed and the error is a 409. `tx` must have held the feed lock since before that first check; otherwise
/// two admins could remove each other at the same time.
pub async fn commit_rights_change(
    app: &App,
    tx: Transaction<'_>,
    policy: &Policy,
    had_admin: bool,
    user: UserId,
    token_version: i64,
    entry: audit::Entry<'_>,
) -> Result<i64> {
    if had_admin && !has_admin(&tx, policy).await? {
        return Err(last_admin().into());
    }
    key_rights::revoke_excess(app, &tx, policy, Some(user)).await?;
    let position = feed::revoke_user(&tx, user, token_version, app.tokens_expired_at()).await?;
    audit::write(&tx, entry).await?;
    tx.commit().await?;
    Ok(position)
}

/// Gives each company in which the account's roles have changed a line of its own, without the roles elsewhere. An
/// invitation from before the change ends, so that it cannot bring a removed member back.
async fn record_changes(
    tx: &Transaction<'_>,
    actor: UserId,
    client: &Client,
    before: &User,
    after: &User,
) -> Result<()> {
    for company in companies_of(&[before, after]) {
        let (old, new) = (roles_in(before, company), roles_in(after, company));
        let action = match (old.is_empty(), new.is_empty()) {
            _ if old == new => continue,
            (true, _) => "team.join",
            (_, true) => "team.leave",
            _ => "team.roles",
        };
        let entry = client
            .audit_entry(Some(actor), action, after.id)
            .before(json!({ "roles": old }))
            .after(json!({ "roles": new }));
        audit::write_for(tx, company, entry).await?;
        if let Some(email) = &after.email {
            invitations::store::delete(tx, company, email).await?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use common::CinemaId;
    use common::authz::{Inheritance, Rule};

    use super::*;

    #[test]
    fn grants_need_known_roles_regions_and_companies() {
        let rule = |role: &str| Rule {
            role: role.into(),
            region: "*".into(),
            resource: "show".into(),
            action: "block".into(),
        };
        let roles = vec![Inheritance { role: OWNER.into(), includes: "employee".into() }];
        let rules = Rules { rules: ["employee", "admin", "auditor", OWNER].map(rule).to_vec(), roles };
        let regions: Vec<RegionName> = vec!["eu".parse().unwrap()];
        let fields = |rules: &Rules, grant: serde_json::Value| {
            let found =
                errors(&[serde_json::from_value(grant).unwrap()], rules, &regions, &[CompanyId::FIRST]);
            found.into_iter().map(|error| error.field).collect::<String>()
        };
        let (company, cinema) = (CompanyId::FIRST, CinemaId::new(&regions[0]));
        for (grant, expected) in [
            (json!({"role": "employee", "region": "eu"}), ""),
            (json!({"role": "admin"}), ""),
            (json!({"role": "auditor"}), ""),
            (json!({"role": "auditor", "region": "eu"}), ""),
            (json!({"role": "employee", "company_id": company, "cinema_id": cinema}), ""),
            (json!({"role": "owner", "company_id": company}), ""),
            (json!({"role": "employee"}), "[0].region"),
            (json!({"role": "employee", "region": "mars"}), "[0].region"),
            (json!({"role": "admin", "region": "eu"}), "[0].region"),
            (json!({"role": "king"}), "[0].role"),
            (json!({"role": "admin", "company_id": company}), "[0].role"),
            (json!({"role": "employee", "region": "eu", "company_id": company}), "[0].region"),
            (json!({"role": "employee", "cinema_id": cinema}), "[0].company_id"),
            (json!({"role": "employee", "company_id": CompanyId::new()}), "[0].company_id"),
            (json!({"role": "owner", "region": "eu"}), "[0].company_id"),
            (json!({"role": "owner", "company_id": company, "cinema_id": cinema}), "[0].cinema_id"),
        ] {
            assert_eq!(fields(&rules, grant.clone()), expected, "{grant}");
        }
        let own = Rules { roles: Vec::new(), ..rules };
        assert_eq!(fields(&own, json!({"role": "owner"})), "", "a platform's own role of that name");
    }
}
