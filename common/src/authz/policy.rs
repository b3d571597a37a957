//! The policy: which role may do what, and where. casbin decides; its decisions are cached, because its time
//! grows with the number of rules.

use std::collections::{HashMap, HashSet};
use std::sync::RwLock;

use casbin::{CoreApi, DefaultModel, Enforcer, MemoryAdapter, MgmtApi};
use serde::{Deserialize, Serialize};

use crate::Opaque;
use crate::RegionName;

/// RBAC with regions as domains: a rule applies in one region or, with `*`, in all; `g` makes one role
/// include another. The cheap comparisons come first, because casbin evaluates the matcher from left to right
/// for every rule.
pub const MODEL: &str = r#"
[request_definition]
r = sub, dom, obj, act
[policy_definition]
p = sub, dom, obj, act
[role_definition]
g = _, _
[policy_effect]
e = some(where (p.eft == allow))
[matchers]
m = (p.dom == "*" || r.dom == p.dom) && (p.obj == "*" || r.obj == p.obj) && (p.act == "*" || r.act == p.act) && g(r.sub, p.sub)
"#;

/// `role` may do `action` on `resource` in `region`. `*` in any of the last three matches everything.
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Rule {
    #[schema(example = "employee")]
    pub role: String,
    #[schema(example = "*")]
    pub region: String,
    #[schema(example = "check_in")]
    pub resource: String,
    #[schema(example = "create")]
    pub action: String,
}

/// Everyone who has the role `role` also has the role `includes`.
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Inheritance {
    pub role: String,
    pub includes: String,
}

type ByName<T> = HashMap<String, T>;

/// Decisions by role, region, resource and action. Nested maps, so that a look-up borrows its keys and
/// allocates nothing.
#[derive(Default)]
struct DecisionCache {
    entries: ByName<ByName<ByName<ByName<bool>>>>,
    len: usize,
}

impl DecisionCache {
    fn get(&self, role: &str, region: &str, resource: &str, action: &str) -> Option<bool> {
        self.entries.get(role)?.get(region)?.get(resource)?.get(action).copied()
    }

    fn put(&mut self, role: &str, region: &str, resource: &str, action: &str, decision: bool) {
        // Roles come from signed tokens, so callers cannot flood the cache; the limit is a second line of
        // defence.
        if self.len >= MAX_DECISIONS {
            *self = Self::default();
        }
        let actions = self.entries.entry(role.to_owned()).or_default().entry(region.to_owned()).or_default();
        let row = actions.entry(resource.to_owned()).or_default();
        if row.insert(action.to_owned(), decision).is_none() {
            self.len += 1;
        }
    }
}

const MAX_DECISIONS: usize = 100_000;

/// One version of the policy. Its cache starts empty, so no decision outlives its version.
pub struct Policy {
    version: i64,
    enforcer: Opaque<Enforcer>,
    cache: RwLock<DecisionCache>,
}

impl Policy {
    /// # Errors
    /// If a rule has an empty field, or roles include each other in a cycle. Then the whole policy is
    /// rejected.
    pub async fn new(version: i64, rules: &[Rule], roles: &[Inheritance]) -> anyhow::Result<Self> {
        anyhow::ensure!(!has_cycle(roles), "roles include each other in a cycle");
        let model = DefaultModel::from_str(MODEL).await?;
        let mut enforcer = Enforcer::new(model, MemoryAdapter::default()).await?;
        let rules = rules
            .iter()
            .map(|r| vec![r.role.clone(), r.region.clone(), r.resource.clone(), r.action.clone()]);
        let roles = roles.iter().map(|r| vec![r.role.clone(), r.includes.clone()]);
        let (rules, roles): (Vec<_>, Vec<_>) = (rules.collect(), roles.collect());
        anyhow::ensure!(
            rules.iter().chain(&roles).flatten().all(|part| !part.trim().is_empty()),
            "a rule has an empty field"
        );
        enforcer.add_policies(rules).await?;
        enforcer.add_grouping_policies(roles).await?;
        Ok(Self { version, enforcer: Opaque::new(enforcer), cache: RwLock::default() })
    }

    pub fn version(&self) -> i64 {
        self.version
    }

    /// Whether `role`, granted in `region`, allows `action` on `resource` there.
    pub fn allows(&self, role: &str, region: &str, resource: &str, action: &str) -> bool {
        if let Some(decision) =
            self.cache.read().expect("no code panics while holding it").get(role, region, resource, action)
        {
            return decision;
        }
        let Some(decision) = self.decide_uncached(role, region, resource, action) else { return false };
        self.cache
            .write()
            .expect("no code panics while holding it")
            .put(role, region, resource, action, decision);
        decision
    }

    /// The decision without the cache; its time grows with the number of rules. `None` if casbin fails:
    /// the caller must refuse, and the result is not cached.
    pub fn decide_uncached(&self, role: &str, region: &str, resource: &str, action: &str) -> Option<bool> {
        match self.enforcer.enforce((role, region, resource, action)) {
            Ok(decision) => Some(decision),
            Err(error) => {
                tracing::error!(%error, "casbin failed to evaluate a request, which is refused");
                None
            }
        }
    }
}

/// Whether a role includes itself through others. casbin follows inheritance only to a limited depth.
fn has_cycle(roles: &[Inheritance]) -> bool {
    let mut left: Vec<&Inheritance> = roles.iter().collect();
    // A role that no remaining role includes cannot be part of a cycle.
    loop {
        let before = left.len();
        let included: HashSet<&str> = left.iter().map(|i| i.includes.as_str()).collect();
        left.retain(|i| included.contains(i.role.as_str()));
        if left.len() == before {
            return before > 0;
        }
    }
}

/// The casbin domain: the region's name, or `global` for resources without a region (accounts, the
/// catalogue).
pub fn domain(region: Option<&RegionName>) -> &str {
    region.map_or("global", RegionName::as_str)
}

#[cfg(test)]
#[path = "policy_tests.rs"]
mod tests;
