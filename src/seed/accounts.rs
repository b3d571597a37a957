//! The demo's accounts.

use std::path::Path;

use anyhow::Context;
use common::{CompanyId, RegionName};
use futures::future::try_join_all;
use serde_json::json;

use crate::api::{Api, encode};
use crate::launcher::{Account, Secrets};

/// Enough for the demo's online sales to stay below the rate limit of one customer.
const VISITORS: usize = 4;

pub fn wanted(regions: &[RegionName], with_owner: bool, folder: &Path) -> anyhow::Result<Vec<Account>> {
    let mut wanted = vec![("operator".to_owned(), "operator", None)];
    wanted.extend(with_owner.then(|| ("owner".to_owned(), "owner", None)));
    for region in regions {
        for role in ["manager", "employee"] {
            wanted.push((format!("{role}-{region}"), role, Some(region.to_string())));
        }
    }
    wanted.extend(["alice", "bob"].map(|name| (name.to_owned(), "customer", None)));
    let names: Vec<String> = wanted.iter().map(|(name, _, _)| format!("account-{name}")).collect();
    let secrets = Secrets::open(folder, &names)?;
    Ok(wanted
        .into_iter()
        .map(|(username, role, region)| Account {
            password: secrets.get(&format!("account-{username}")).to_owned(),
            username,
            role: role.to_owned(),
            region,
        })
        .collect())
}

pub async fn ensure(api: &Api, account: &Account) -> anyhow::Result<()> {
    let mut name = account.username.replace('-', " ");
    name[..1].make_ascii_uppercase();
    let sign_up = json!({
        "email": format!("{}@marquee.example", account.username),
        "username": account.username,
        "name": name,
        "password": account.password,
    });
    let id = match api.post("/v1/auth/signup", &sign_up).await {
        Ok(user) => user["id"].as_str().map(str::to_owned),
        Err(failure) if ["username-taken", "email-taken"].contains(&failure.code()) => {
            if account.role == "customer" {
                return Ok(());
            }
            let users = api.list(&format!("/v1/users?q={}", encode(&account.username))).await?;
            let user = users.iter().find(|u| u["username"] == account.username.as_str());
            // Someone else's account with this name keeps its roles and its sessions.
            if user.is_some_and(|u| u["email"] != sign_up["email"]) {
                return Ok(());
            }
            user.and_then(|u| u["id"].as_str()).map(str::to_owned)
        }
        Err(failure) => return Err(failure.into()),
    };
    if account.role == "customer" {
        return Ok(());
    }
    let id = id.with_context(|| format!("the account {} has no id", account.username))?;
    let mut role = json!({"role": account.role});
    if let Some(region) = &account.region {
        role["region"] = json!(region);
    }
    if account.role == "owner" {
        role["company_id"] = json!(CompanyId::FIRST);
    }
    api.put(&format!("/v1/users/{id}/roles"), &json!([role])).await?;
    Ok(())
}

/// The clients of the customers who buy online. Their passwords are not kept, since nobody else signs in as them.
pub async fn visitors(api: &Api) -> anyhow::Result<Vec<Api>> {
    try_join_all((1..=VISITORS).map(|number| async move {
        let account = Account {
            username: format!("visitor-{number}"),
            password: format!("{:032x}", rand::random::<u128>()),
            role: "customer".to_owned(),
            region: None,
        };
        ensure(api, &account).await?;
        Ok(api.signed_in(&account.username, &account.password).await?)
    }))
    .await
}
