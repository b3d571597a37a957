//! Gives a platform the default rules that it has not met yet: all of them at its first start, and the new ones at the
//! first start of a later release.
//!
//! Invariant: a default rule is considered once, and never overrides a decision of an admin.

use casbin::Adapter;
use common::authz::Rule;
use deadpool_postgres::{GenericClient, Transaction};
use serde_json::json;

use super::adapter::PgAdapter;
use super::store::{Rules, casbin_error};
use crate::runtime::fault::Result;
use crate::runtime::{audit, db};

/// Records the rules as known. Returns those that were not.
pub async fn meet(tx: &Transaction<'_>, defaults: &[Rule]) -> Result<Vec<Rule>> {
    let sql = "INSERT INTO known_default_rules VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING";
    let mut new = Vec::new();
    for rule in defaults {
        if db::run(tx, sql, &[&rule.role, &rule.region, &rule.resource, &rule.action]).await? > 0 {
            new.push(rule.clone());
        }
    }
    Ok(new)
}

/// Adds the new rules of `defaults` to the `present` policy, with audit lines for its next `version`. Returns whether
/// there were any.
pub async fn add_new(tx: &Transaction<'_>, defaults: &Rules, present: &Rules, version: i64) -> Result<bool> {
    let mut new = meet(tx, &defaults.rules).await?;
    if !new.is_empty() {
        let edited = edited_rules(tx).await?;
        new.retain(|rule| is_wanted(rule, &defaults.rules, &present.rules, &edited));
    }
    for rule in &new {
        let parts = vec![rule.role.clone(), rule.region.clone(), rule.resource.clone(), rule.action.clone()];
        PgAdapter::new(tx).add_policy("p", "p", parts).await.map_err(casbin_error)?;
        let entry = audit::Entry::by_system("policy.add", format!("policy/{version}")).after(json!(rule));
        audit::write(tx, entry).await?;
        tracing::info!(?rule, "added a new default rule to the policy");
    }
    // The API cannot edit these, so they come only with a new role.
    let is_new = |role: &str| !present.knows_role(role) && new.iter().any(|rule| rule.role == role);
    for inheritance in defaults.roles.iter().filter(|inheritance| is_new(&inheritance.role)) {
        let parts = vec![inheritance.role.clone(), inheritance.includes.clone()];
        PgAdapter::new(tx).add_policy("g", "g", parts).await.map_err(casbin_error)?;
    }
    Ok(!new.is_empty())
}

/// The rules that admins have ever added or removed. Releases 1 and 2 kept no known rules, so only the audit log tells a
/// removed rule from a new one.
async fn edited_rules(db: &impl GenericClient) -> Result<Vec<Rule>> {
    let sql = "SELECT DISTINCT r->>'role', r->>'region', r->>'resource', r->>'action'
                 FROM audit, coalesce(before, after) AS r
                WHERE action IN ('policy.add', 'policy.remove') AND actor IS NOT NULL AND region = ''";
    let rule = |row: &tokio_postgres::Row| Rule {
        role: row.get(0),
        region: row.get(1),
        resource: row.get(2),
        action: row.get(3),
    };
    Ok(db::rows(db, sql, &[]).await?.iter().map(rule).collect())
}

fn is_wanted(new: &Rule, defaults: &[Rule], present: &[Rule], edited: &[Rule]) -> bool {
    let edits: Vec<&Rule> = edited.iter().filter(|rule| rule.role == new.role).collect();
    // In any region: an admin who granted the right for one region has withheld it in the others.
    let is_decided = edits
        .iter()
        .any(|rule| rule.resource == new.resource && (rule.action == new.action || rule.action == "*"));
    // The admin has emptied the role, or had given its name to a role of their own, whose rules may equal default ones.
    let has_existed = !edits.is_empty() || present.iter().any(|rule| rule.role == new.role);
    let came_by_default =
        |rule: &Rule| rule.role == new.role && present.contains(rule) && !edited.contains(rule);
    let is_admins_role = has_existed && !defaults.iter().any(came_by_default);
    !present.contains(new) && !is_decided && !is_admins_role
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rules(text: &str) -> Vec<Rule> {
        let rule = |text: &str| {
            let part = |n| text.split(' ').nth(n).unwrap().to_owned();
            Rule { role: part(0), region: part(1), resource: part(2), action: part(3) }
        };
        text.split_terminator(", ").map(rule).collect()
    }

    #[test]
    fn a_new_rule_is_added_unless_an_admin_has_decided_about_it() {
        let (old, new) = ("manager * hall write", "manager * report read");
        let defaults = rules(&format!("{old}, {new}"));
        for (present, edited, expected) in [
            (old, "", true),
            ("", "", true),
            (old, "manager * show cancel, employee * report read", true),
            (new, "", false),
            (old, new, false),
            (old, "manager eu report read", false),
            (old, "manager eu report *", false),
            ("", old, false),
            (old, old, false),
            ("manager * movie write", "", false),
            ("manager * movie write", "manager * movie write", false),
        ] {
            let wanted = is_wanted(&defaults[1], &defaults, &rules(present), &rules(edited));
            assert_eq!(wanted, expected, "present: {present}; edited: {edited}");
        }
    }
}
