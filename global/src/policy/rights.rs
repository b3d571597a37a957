//! Checks the names in a rule, and the rights that a caller grants.
//!
//! Invariant: a caller can grant only rights that the caller has, through a role as well as through a rule.

use common::authz::authority::roles_allow;
use common::authz::{Authorized, Policy, RoleGrant, Rule, scope};
use common::{FieldError, Problem, RegionName};
use http::StatusCode;

use super::store::Rules;

/// Every resource with its actions, as the routes of all services require them. A test compares the list with the
/// routes.
pub const PERMISSIONS: &[(&str, &[&str])] = &[
    ("api_key", &["read", "write"]),
    ("audit", &["read"]),
    ("check_in", &["create"]),
    ("cinema", &["write"]),
    ("cinema_audit", &["read"]),
    ("cluster", &["read"]),
    ("company", &["read", "create", "write"]),
    ("consent", &["read"]),
    ("event", &["read"]),
    ("gift_code", &["read", "issue", "block"]),
    ("hall", &["write"]),
    ("movie", &["write"]),
    ("ownership", &["read"]),
    ("payment", &["read", "cash"]),
    ("payout", &["read"]),
    ("policy", &["read", "write"]),
    ("price_card", &["write"]),
    ("refund", &["create"]),
    ("region", &["drain", "restore", "give_up", "add"]),
    ("report", &["read"]),
    ("reservation", &["read", "create", "sell", "cancel", "correct"]),
    ("show", &["write", "block", "delay", "cancel", "move"]),
    ("team", &["read", "write"]),
    ("ticket", &["read"]),
    ("user", &["read", "disable", "roles", "reset_second_factor", "export", "erase"]),
    ("voter", &["write"]),
    ("webhook", &["read", "write"]),
];

/// The field errors of a rule that names an unknown resource or action: it would silently allow nothing.
pub fn unknown_names(rule: &Rule) -> Vec<FieldError> {
    let error = |field: &str, message: String| vec![FieldError { field: field.to_owned(), message }];
    let is_meant = |(resource, _): &&(&str, &[&str])| rule.resource == "*" || rule.resource == *resource;
    let actions: Vec<&str> =
        PERMISSIONS.iter().filter(is_meant).flat_map(|(_, actions)| actions.iter().copied()).collect();
    if actions.is_empty() {
        let known: Vec<&str> = PERMISSIONS.iter().map(|(resource, _)| *resource).collect();
        return error(
            "resource",
            format!("there is no such resource; use `*` or one of {}", known.join(", ")),
        );
    }
    if rule.action == "*" || actions.contains(&rule.action.as_str()) {
        return Vec::new();
    }
    error(
        "action",
        format!("`{}` has no such action; use `*` or one of {}", rule.resource, actions.join(", ")),
    )
}

/// Who grants a right: it tells whether they may do an action on a resource in a region.
type Grantor<'a> = &'a dyn Fn(Option<&RegionName>, &str, &str) -> bool;

/// Whether the grantor may do everything that `rule` allows to a role that is granted in `granted_in` (`None`: in all
/// regions).
fn has_all(may: Grantor<'_>, regions: &[RegionName], rule: &Rule, granted_in: Option<&RegionName>) -> bool {
    // The places where the rule takes effect; `None` is what belongs to no region.
    let everywhere = std::iter::once(None).chain(regions.iter().map(Some));
    let mut places = everywhere.filter(|place| {
        let is_granted = granted_in.is_none() || *place == granted_in;
        is_granted && (rule.region == "*" || rule.region == place.map_or("global", RegionName::as_str))
    });
    places.all(|place| may(place, &rule.resource, &rule.action))
}

fn exceeds(what: &str, rule: &Rule) -> Problem {
    let detail = format!(
        "{what} allows `{}` on `{}` in `{}`, which you may not do yourself",
        rule.action, rule.resource, rule.region
    );
    Problem::new(StatusCode::FORBIDDEN, "exceeds-own-rights", detail)
}

/// 403 if one of the roles would allow its holder something that the caller may not do.
pub fn require_grantable<'a>(
    caller: &Authorized,
    regions: &[RegionName],
    rules: &Rules,
    grants: impl IntoIterator<Item = &'a RoleGrant>,
) -> Result<(), Problem> {
    for grant in grants {
        if grant.is_scoped() {
            let Some((resource, action)) = caller.lacking(grant, regions) else { continue };
            let role = &grant.role;
            let detail = format!(
                "the role `{role}` allows `{action}` on `{resource}`, which you may not do there yourself"
            );
            return Err(Problem::new(StatusCode::FORBIDDEN, "exceeds-own-rights", detail));
        }
        let may: Grantor<'_> = &|region, resource, action| caller.may(region, resource, action);
        let mut granted = rules.of_role(&grant.role);
        if let Some(rule) = granted.find(|rule| !has_all(may, regions, rule, grant.region.as_ref())) {
            return Err(exceeds(&format!("the role `{}`", grant.role), rule));
        }
    }
    Ok(())
}

/// Whether the roles `held` allow everything that `grant` does. `policy` is compiled from `rules`.
pub fn is_within(
    held: &[RoleGrant],
    regions: &[RegionName],
    rules: &Rules,
    policy: &Policy,
    grant: &RoleGrant,
) -> bool {
    if grant.is_scoped() {
        return scope::lacking(policy, held, grant, regions).is_none();
    }
    let may: Grantor<'_> = &|region, resource, action| roles_allow(policy, held, region, resource, action);
    held.contains(grant)
        || rules.of_role(&grant.role).all(|rule| has_all(may, regions, rule, grant.region.as_ref()))
}

/// 403 if the rule allows something that the caller may not do.
pub fn require_addable(caller: &Authorized, regions: &[RegionName], rule: &Rule) -> Result<(), Problem> {
    let may: Grantor<'_> = &|region, resource, action| caller.may(region, resource, action);
    if has_all(may, regions, rule, None) { Ok(()) } else { Err(exceeds("the rule", rule)) }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;
    use std::path::{Path, PathBuf};

    use super::*;

    fn sources(folder: &Path, found: &mut Vec<PathBuf>) {
        for entry in std::fs::read_dir(folder).unwrap() {
            let path = entry.unwrap().path();
            let name = path.file_name().unwrap().to_string_lossy().into_owned();
            if path.is_dir()
                && !name.starts_with('.')
                && !["target", "tests", "node_modules"].contains(&name.as_str())
            {
                sources(&path, found);
            } else if name.ends_with(".rs") && !name.ends_with("tests.rs") {
                found.push(path);
            }
        }
    }

    /// The permissions that the tables of routes state, in all crates.
    fn required() -> BTreeSet<(String, String)> {
        let mut files = Vec::new();
        sources(Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap(), &mut files);
        let mut required = BTreeSet::new();
        for file in files {
            let text = std::fs::read_to_string(&file).unwrap();
            // Only tables of routes: `("GET", "/v1/…", Role("resource", "action"))`.
            for line in text.lines().filter(|line| line.contains("\"/v1/") && !line.contains("//")) {
                if let Some((_, rest)) = line.split_once("EitherRoleInBody([") {
                    let parts: Vec<&str> = rest.split('"').collect();
                    required.extend([1, 3].map(|at| (parts[at].to_owned(), parts[5].to_owned())));
                }
                let kinds = ["Role(\"", "OwnerOr(\"", "RoleInBody(\""];
                let Some(rest) = kinds.iter().find_map(|kind| Some(line.split_once(kind)?.1)) else {
                    continue;
                };
                let parts: Vec<&str> = rest.split('"').collect();
                required.insert((parts[0].to_owned(), parts[2].to_owned()));
                if line.contains("EitherRole(") {
                    required.insert((parts[0].to_owned(), parts[4].to_owned()));
                }
            }
        }
        required
    }

    #[test]
    fn the_list_has_exactly_the_permissions_that_routes_require() {
        let listed: BTreeSet<(String, String)> = PERMISSIONS
            .iter()
            .flat_map(|(resource, actions)| {
                actions.iter().map(|action| (resource.to_string(), action.to_string()))
            })
            .collect();
        let required = required();
        assert!(required.len() > 20, "the tables of routes were not found: {required:?}");
        assert_eq!(listed, required);
    }

    #[test]
    fn a_rule_names_a_known_resource_and_one_of_its_actions() {
        let field = |resource: &str, action: &str| {
            let rule = Rule {
                role: "curator".into(),
                region: "*".into(),
                resource: resource.into(),
                action: action.into(),
            };
            unknown_names(&rule).first().map(|error| error.field.clone()).unwrap_or_default()
        };
        for (resource, action) in [("*", "*"), ("movie", "write"), ("movie", "*"), ("*", "read")] {
            assert_eq!(field(resource, action), "", "{resource} {action}");
        }
        assert_eq!(field("movies", "write"), "resource");
        assert_eq!(field("movie", "delete"), "action");
        assert_eq!(field("movie", "cash"), "action");
        assert_eq!(field("*", "fly"), "action");
    }
}
