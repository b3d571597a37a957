//! `marquee import`.

use anyhow::Context;
use common::CinemaId;
use common::text::fold;
use marquee::api::{Api, encode};
use marquee::import;
use marquee::launcher::Run;

use super::sign_in;
use crate::cli::{CinemaImport, Import, ImportFile};

pub async fn run(import: Import) -> anyhow::Result<()> {
    let (kind, CinemaImport { table, cinema }) = match import {
        Import::Movies { table, company, country } => {
            let (file, api) = (read(&table)?, connect(&table).await?);
            let more = [("company_id", company.map(|id| id.to_string())), ("country", country)];
            return send(&api, "/v1/movies/import", file, &table, &more).await;
        }
        Import::Programme(import) => ("programme", import),
        Import::GiftCards(import) => ("gift-cards", import),
        Import::Tickets(import) => ("tickets", import),
    };
    let (file, api) = (read(&table)?, connect(&table).await?);
    let cinema = find_cinema(&api, &cinema).await?;
    let path = format!("/v1/cinemas/{cinema}/imports/{kind}");
    if kind == "gift-cards" && !table.dry_run {
        let preview = upload(&api, &path, file.clone(), &table, &[("dry_run", Some("true".into()))]).await?;
        if let Some(balances) = preview.balances {
            println!("importing {balances}");
        }
    }
    send(&api, &path, file, &table, &[]).await
}

fn read(table: &ImportFile) -> anyhow::Result<Vec<u8>> {
    std::fs::read(&table.file).with_context(|| format!("cannot read {}", table.file.display()))
}

async fn connect(table: &ImportFile) -> anyhow::Result<Api> {
    let env_var = |name: &str| std::env::var(name).ok().filter(|value| !value.is_empty());
    let account = env_var("MARQUEE_USERNAME").zip(env_var("MARQUEE_PASSWORD"));
    let (url, (username, password)) = match &table.url {
        Some(url) => (url.clone(), account.context("set MARQUEE_USERNAME and MARQUEE_PASSWORD")?),
        None => {
            let run = Run::read(&table.data)?;
            let url = run.gateways.values().next().cloned().context("the platform has no gateway")?;
            let admin = run.account("admin").map(|a| (a.username.clone(), a.password.clone()));
            (url, account.or(admin).context("run.json has no admin account")?)
        }
    };
    Ok(sign_in::with_password(&Api::new(&url)?, &username, &password).await?)
}

/// The cinema with this id, or the only one of any region with this name.
async fn find_cinema(api: &Api, wanted: &str) -> anyhow::Result<CinemaId> {
    if let Ok(id) = wanted.parse() {
        return Ok(id);
    }
    let mut found = Vec::new();
    for region in api.get("/v1/regions").await?["items"].as_array().into_iter().flatten() {
        let region = region["name"].as_str().unwrap_or_default().parse()?;
        let cinemas = api.in_region(&region).list("/v1/cinemas").await?;
        let named = cinemas.iter().filter(|cinema| cinema["name"].as_str().map(fold) == Some(fold(wanted)));
        found.extend(named.filter_map(|cinema| cinema["id"].as_str()).map(str::to_owned));
    }
    match &found[..] {
        [id] => Ok(id.parse()?),
        [] => anyhow::bail!("no cinema is named {wanted}"),
        _ => anyhow::bail!("several cinemas are named {wanted}; use one of {}", found.join(", ")),
    }
}

async fn send(
    api: &Api,
    path: &str,
    file: Vec<u8>,
    table: &ImportFile,
    more: &[(&str, Option<String>)],
) -> anyhow::Result<()> {
    let more = [more, &[("dry_run", Some(table.dry_run.to_string()))]].concat();
    let report = upload(api, path, file, table, &more).await?;
    print!("{report}");
    report.require_complete()
}

async fn upload(
    api: &Api,
    path: &str,
    file: Vec<u8>,
    table: &ImportFile,
    more: &[(&str, Option<String>)],
) -> anyhow::Result<import::Report> {
    let options = [
        ("columns", table.columns.clone()),
        ("answers", (!table.answers.is_empty()).then(|| table.answers.join(","))),
        ("sheet", table.sheet.clone()),
        ("header_line", table.header_line.map(|line| line.to_string())),
        ("charset", table.charset.clone()),
    ];
    let pair = |(name, value): &(&str, Option<String>)| Some(format!("{name}={}", encode(value.as_deref()?)));
    let query: Vec<String> = options.iter().chain(more).filter_map(pair).collect();
    import::send(api, &format!("{path}?{}", query.join("&")), file, import::ANY_FORMAT).await
}
