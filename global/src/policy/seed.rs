//! Stores the default policy at the start.

use casbin::{Adapter, CoreApi, Enforcer, StringAdapter};
use deadpool_postgres::Pool;

use super::adapter::PgAdapter;
use super::defaults;
use super::store::{Rules, casbin_error, empty_model, load};
use crate::runtime::fault::Result;
use crate::runtime::feed::{self, FullState};

/// The readable policy file of a new platform.
pub const DEFAULT_POLICY: &str = include_str!("../../policy/default.csv");

/// Loads the default policy into an empty database, or adds its new rules to an existing policy. Returns the feed
/// position if the policy changed.
pub async fn run(pool: &Pool) -> Result<Option<i64>> {
    let mut enforcer = Enforcer::new(empty_model().await?, StringAdapter::new(DEFAULT_POLICY))
        .await
        .map_err(casbin_error)?;
    let default = Rules::from_model(enforcer.get_model());
    let mut client = pool.get().await?;
    let tx = feed::begin(&mut client).await?;
    let has_changed = match feed::version(&tx, FullState::Policy).await? {
        Some(version) => defaults::add_new(&tx, &default, &load(&tx).await?, version + 1).await?,
        None => {
            default.compile(1).await?;
            PgAdapter::new(&tx).save_policy(enforcer.get_mut_model()).await.map_err(casbin_error)?;
            defaults::meet(&tx, &default.rules).await?;
            tracing::info!("loaded the default policy");
            true
        }
    };
    let position = if has_changed { Some(feed::bump_version(&tx, FullState::Policy).await?.1) } else { None };
    tx.commit().await?;
    Ok(position)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn the_default_policy_grants_each_role_its_permissions() {
        let enforcer =
            Enforcer::new(empty_model().await.unwrap(), StringAdapter::new(DEFAULT_POLICY)).await.unwrap();
        let rules = Rules::from_model(enforcer.get_model());
        let lines = |kind: &str| DEFAULT_POLICY.lines().filter(|line| line.starts_with(kind)).count();
        assert_eq!((rules.rules.len(), rules.roles.len()), (lines("p, "), lines("g, ")));
        let policy = rules.compile(1).await.unwrap();
        for (role, region, resource, action, expected) in [
            ("customer", "eu", "reservation", "create", true),
            ("customer", "eu", "reservation", "read", false),
            ("customer", "eu", "reservation", "sell", false),
            ("partner", "eu", "reservation", "sell", true),
            ("partner", "eu", "reservation", "cancel", false),
            ("partner", "eu", "payment", "cash", false),
            ("employee", "eu", "check_in", "create", true),
            ("employee", "eu", "cinema", "write", false),
            ("manager", "eu", "check_in", "create", true),
            ("manager", "eu", "cinema", "write", true),
            ("manager", "global", "movie", "write", false),
            ("operator", "eu", "region", "drain", true),
            ("operator", "eu", "reservation", "read", false),
            ("admin", "global", "policy", "write", true),
            ("admin", "ap", "show", "cancel", true),
        ] {
            assert_eq!(policy.allows(role, region, resource, action), expected, "{role} {resource} {action}");
        }
    }
}
