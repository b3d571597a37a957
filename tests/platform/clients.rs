//! Three generators create clients from the OpenAPI document. With each, a program in `tests/clients/` signs in, buys a
//! ticket and saves its PDF.
//!
//! Skipped unless `E2E_GENERATORS` names the folder that `scripts/client-generators` prints; `scripts/test-tools` sets it.

use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::sync::Arc;
use std::time::Duration;

use crate::client::text;
use crate::fixtures;
use crate::world::{World, step};

const LIMIT: Duration = Duration::from_secs(300);

const GENERATE: [&str; 4] = [
    "venv/bin/openapi-python-client generate --path openapi.json --config python.yaml --meta none \
     --output-path marquee_client --fail-on-warning",
    "node node_modules/.bin/openapi-typescript openapi.json --output schema.d.ts",
    "node node_modules/.bin/openapi-ts --input ./openapi.json --output hey",
    "node node_modules/.bin/tsc",
];
const BUY: [&str; 3] = ["venv/bin/python buy.py", "node buy-openapi-fetch.js", "node buy-hey-api.js"];

pub async fn walk(world: Arc<World>) {
    let Some(generators) = std::env::var_os("E2E_GENERATORS").map(PathBuf::from) else {
        step("SKIPPED: E2E_GENERATORS is not set");
        return;
    };
    let folder = tempfile::tempdir().unwrap();
    let folder = folder.path();
    for file in std::fs::read_dir(Path::new(crate::ROOT).join("tests/clients")).unwrap() {
        let file = file.unwrap();
        std::fs::copy(file.path(), folder.join(file.file_name())).unwrap();
    }
    for name in ["node", "node_modules", "venv"] {
        std::os::unix::fs::symlink(generators.join(name), folder.join(name)).unwrap();
    }
    std::fs::write(folder.join("openapi.json"), crate::contract::document(&world).await.to_string()).unwrap();
    for command in GENERATE {
        run(folder, command, &[]).await;
    }

    let show = crate::expiry::opens_a_cinema(&world, "eu").await;
    for command in BUY {
        let customer = world.customer("eu").await;
        let id =
            run(folder, command, &[customer.client.base(), &customer.username, &customer.password, &show])
                .await;
        let reservation = fixtures::reservation_now(&customer.client, id.trim()).await;
        assert_eq!(reservation["status"], "paid", "{command}");
        let name = format!("{}.pdf", text(&reservation["tickets"][0], "id"));
        let saved = std::fs::read(folder.join(&name)).unwrap();
        let served = customer.client.get(&format!("/v1/tickets/{name}")).await.body;
        assert!(
            saved.starts_with(b"%PDF-") && saved == served,
            "{command} saved another file than the ticket"
        );
        step(&format!("{command} bought a ticket and saved its PDF"));
    }
}

/// Runs a program of the folder, and returns its output.
async fn run(folder: &Path, line: &str, arguments: &[&str]) -> String {
    let mut words = line.split_whitespace();
    let mut command = tokio::process::Command::new(folder.join(words.next().unwrap()));
    command.args(words).args(arguments).current_dir(folder).stdin(Stdio::null()).kill_on_drop(true);
    command.env("no_proxy", "*");
    let output =
        tokio::time::timeout(LIMIT, command.output()).await.expect("the program ends in time").unwrap();
    let stdout = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success(), "{line}:\n{stdout}\n{}", String::from_utf8_lossy(&output.stderr));
    stdout.into_owned()
}
