//! The regional databases that a command works on: those of a platform on this machine, or those listed in a file. URLs
//! contain passwords, so they are never command-line arguments.

use std::collections::BTreeMap;
use std::path::Path;

use anyhow::Context;
use regional_tools::verify::Store;

use crate::launcher::Run;

/// Maximum number of connections to each region's database.
const CONNECTIONS: usize = 8;

/// The databases of the platform that runs on the folder `data`, or those in `file`, which has a line `region=URL` for
/// each.
pub fn stores(data: &Path, file: Option<&Path>) -> anyhow::Result<Vec<Store>> {
    let served = crate::server::Folder::new(data).service_file("regional");
    let urls = match file {
        Some(file) => {
            let text =
                std::fs::read_to_string(file).with_context(|| format!("cannot read {}", file.display()))?;
            parse(&text).with_context(|| file.display().to_string())?
        }
        None if served.exists() => {
            let config: regional::Config = common::config::load(Some(&served))?;
            BTreeMap::from([(config.region.to_string(), config.postgres_url.reveal_setting())])
        }
        None => {
            let mut urls = Run::read(data)?.postgres;
            urls.remove("global");
            urls
        }
    };
    anyhow::ensure!(!urls.is_empty(), "there are no regional databases");
    urls.into_iter()
        .map(|(region, url)| Ok(Store { pool: migrations::pool(&url, CONNECTIONS)?, region }))
        .collect()
}

fn parse(text: &str) -> anyhow::Result<BTreeMap<String, String>> {
    let mut urls = BTreeMap::new();
    for (number, line) in (1..).zip(text.lines().map(str::trim)) {
        if line.is_empty() || line.starts_with('#') {
            continue;
        }
        let (region, url) =
            line.split_once('=').with_context(|| format!("line {number}: expected region=URL"))?;
        let replaced = urls.insert(region.trim().to_owned(), url.trim().to_owned());
        anyhow::ensure!(replaced.is_none(), "line {number}: {} is listed twice", region.trim());
    }
    Ok(urls)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_lists_each_region_once() {
        let urls = parse("# ours\neu=postgres://u:p=w@h/db?a=b\n\n us = postgres://h/db\n").unwrap();
        assert_eq!(urls["eu"], "postgres://u:p=w@h/db?a=b");
        assert_eq!(urls["us"], "postgres://h/db");
        for bad in ["eu", "eu=a\neu=b"] {
            let error = format!("{:#}", parse(bad).unwrap_err());
            assert!(error.starts_with("line") && !error.contains("=a"), "{error}");
        }
    }
}
