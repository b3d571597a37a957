//! Runs the README's purchase and the guide for integrators unchanged.

use std::path::Path;
use std::process::Stdio;
use std::sync::Arc;
use std::time::Duration;

use rustix::process::{Pid, Signal, kill_process_group};
use serde_json::Value;

use crate::fixtures;
use crate::world::{World, step};

const GUIDE: &str = "docs/integrating/first-ticket.md";

pub async fn walk(world: Arc<World>) {
    readme(&world).await;
    guide(&world).await;
}

async fn guide(world: &World) {
    if std::env::var_os("E2E_PYTHON").is_none() {
        return step("SKIPPED: E2E_PYTHON is not set");
    }
    step("runs the integrators' guide unchanged");
    let port = std::net::TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap().port();
    // The tests' Python stands in for the reader's virtual environment. After a failure the receiver would keep the output open.
    let setup = r#"PATH=$(dirname "$E2E_PYTHON"):$PATH; trap 'kill $(jobs -p) 2>/dev/null || true' EXIT"#;
    let script = format!("{setup}\nRECEIVER_PORT={port}\n{}", blocks(GUIDE, "bash").join("\n"));
    let folder = tempfile::tempdir().unwrap();
    let stdout = run(world, &script, folder.path()).await;

    let printed: Vec<Value> =
        serde_json::Deserializer::from_str(&stdout).into_iter().collect::<Result<_, _>>().expect(&stdout);
    let [unsigned, payment, delivered, listed] = &printed[..] else { panic!("unexpected output:\n{stdout}") };
    assert_eq!(*unsigned, 401);
    assert_eq!(*payment, "completed");
    assert!(std::fs::read(folder.path().join("marquee-ticket.pdf")).unwrap().starts_with(b"%PDF-"));
    assert_eq!(delivered, listed);
    assert_eq!(delivered["type"], "order.confirmed");

    let data = &delivered["data"];
    let admin = world.staff("admin", None).await;
    let order = fixtures::reservation_now(&admin, data["reservation_id"].as_str().unwrap()).await;
    assert_eq!(order["status"], "paid");
    assert_eq!(data["total"], order["total"]);
    let example: Value = serde_json::from_str(&blocks(GUIDE, "json")[0]).unwrap();
    assert_eq!(shape(&example), shape(delivered), "the guide's example has the fields of a real event");
}

/// The JSON without its plain values.
fn shape(value: &Value) -> Value {
    match value {
        Value::Object(fields) => {
            Value::Object(fields.iter().map(|(name, field)| (name.clone(), shape(field))).collect())
        }
        Value::Array(items) => Value::Array(items.iter().map(shape).collect()),
        _ => Value::Null,
    }
}

/// Returns the script's output. It writes its files to `folder`.
async fn run(world: &World, script: &str, folder: &Path) -> String {
    let bash = tokio::process::Command::new("bash")
        .args(["-euo", "pipefail", "-c", script])
        .env("MARQUEE_DATA", &world.data)
        .env("TMPDIR", folder)
        .current_dir(crate::ROOT)
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .process_group(0)
        .spawn()
        .unwrap();
    let group = Pid::from_raw(i32::try_from(bash.id().unwrap()).unwrap()).unwrap();
    let Ok(output) = tokio::time::timeout(Duration::from_secs(60), bash.wait_with_output()).await else {
        let _ = kill_process_group(group, Signal::KILL);
        panic!("the example did not end within a minute");
    };
    let output = output.unwrap();
    let stdout = String::from_utf8_lossy(&output.stdout);
    let stderr = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "the example ended with {}:\n{stdout}\n{stderr}", output.status);
    stdout.into_owned()
}

pub async fn readme(world: &World) {
    let purchases: Vec<String> =
        blocks("README.md", "bash").into_iter().filter(|b| b.contains("/payments")).collect();
    assert_eq!(purchases.len(), 1, "the README has one purchase example");
    step("runs the README's purchase example unchanged");

    let folder = tempfile::tempdir().unwrap();
    let stdout = run(world, &purchases[0], folder.path()).await;
    assert!(stdout.contains(r#""status": "completed""#), "no completed payment:\n{stdout}");

    // The platform has the reservation and the ticket that the example printed.
    let words: Vec<&str> = stdout.split(|c: char| !c.is_ascii_alphanumeric() && c != '_').collect();
    let id = |prefix: &str| {
        let found = words.iter().find(|w| w.starts_with(prefix));
        (*found.unwrap_or_else(|| panic!("the output has no id starting with {prefix}:\n{stdout}")))
            .to_owned()
    };
    let admin = world.staff("admin", None).await;
    assert_eq!(fixtures::reservation_now(&admin, &id("rsv_")).await["status"], "paid");
    let show = common::ids::journal_in(&id("tkt_")).expect("a ticket's id contains its show's id");
    assert!(show.is_home(&"eu".parse().unwrap()), "a show of eu");
    let svg = std::fs::read_to_string(folder.path().join("marquee-ticket.svg")).expect("the QR code's file");
    assert!(svg.contains("<svg"), "{svg}");
}

/// The content of every fenced code block in this language.
fn blocks(page: &str, language: &str) -> Vec<String> {
    let markdown = std::fs::read_to_string(Path::new(crate::ROOT).join(page)).expect(page);
    let mut blocks = Vec::new();
    let mut lines = markdown.lines();
    while let Some(line) = lines.next() {
        if line.trim().strip_prefix("```") == Some(language) {
            let block: Vec<&str> = lines.by_ref().take_while(|l| l.trim() != "```").collect();
            blocks.push(block.join("\n"));
        }
    }
    blocks
}
