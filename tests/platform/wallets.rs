//! Passes for wallets, whose signatures OpenSSL checks.

use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::Arc;

use serde_json::{Value, json};

use crate::fixtures;
use crate::world::{World, step};

fn keys() -> PathBuf {
    Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("wallet-{}", std::process::id()))
}

fn tool(name: &str) -> PathBuf {
    Path::new(crate::ROOT).join("tests/papers").join(name)
}

/// The settings as the chart passes them, with new keys in files as Windows saves them.
pub fn environment() -> Vec<(String, String)> {
    std::fs::create_dir_all(keys()).unwrap();
    assert!(Command::new(tool("wallet-keys")).arg(keys()).status().unwrap().success());
    let file = |name| {
        format!("\u{feff}{}", std::fs::read_to_string(keys().join(name)).unwrap().replace('\n', "\r\n"))
    };
    [
        ("APPLE_PEM", file("apple.pem")),
        ("GOOGLE_PEM", file("pass.key")),
        ("GOOGLE_ISSUER_ID", "3388000000012345678".into()),
        ("GOOGLE_ACCOUNT", "wallet@cinema-123456.iam.gserviceaccount.example".into()),
    ]
    .map(|(name, value)| (format!("MARQUEE_WALLET__{name}"), value))
    .into()
}

fn read(python: &str, kind: &str, bytes: &[u8]) -> Value {
    let mut command = Command::new(python);
    command.arg(tool("read.py")).arg(kind).arg(keys());
    let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
    child.stdin.take().unwrap().write_all(bytes).unwrap();
    serde_json::from_slice(&child.wait_with_output().unwrap().stdout).expect("the pass is valid")
}

pub async fn walk(world: Arc<World>) {
    let Ok(python) = std::env::var("E2E_PYTHON") else { return step("SKIPPED: E2E_PYTHON is not set") };
    let show = fixtures::new_show(&world, "eu", 3, 5).await;
    let buyer = world.customer("eu").await.client;
    let (order, _) = fixtures::buy(&buyer, &show.id, &["A1", "A2"]).await;
    let path = format!("/v1/reservations/{}/ticket", order["id"].as_str().unwrap());

    step("Apple's pass has a valid manifest and signature, and the identifiers of its certificate");
    let file = buyer.get(&format!("{path}?format=pkpass")).await;
    assert_eq!(file.header("content-type"), "application/vnd.apple.pkpass", "{file}");
    let pass = read(&python, "apple", &file.body);
    assert_eq!(
        json!([pass["passTypeIdentifier"], pass["teamIdentifier"], pass["serialNumber"]]),
        json!(["pass.example.tickets", "TEAM123456", order["id"]])
    );
    assert_eq!(pass["eventTicket"]["auxiliaryFields"][2]["value"], "1, 2");

    step("Google's link is signed, short enough, and has the same code");
    let ticket = buyer.get(&format!("{path}?format=google")).await.ok(200);
    assert_eq!(json!([ticket["apple_wallet"], ticket["google_wallet"]]), json!([true, true]));
    let claims = read(&python, "google", ticket["google_wallet_url"].as_str().unwrap().as_bytes());
    let [class, object] =
        ["eventTicketClasses", "eventTicketObjects"].map(|list| &claims["payload"][list][0]);
    assert_eq!(object["classId"], class["id"]);
    assert_eq!(class["dateTime"]["start"], order["show"]["starts_at_local"]);
    let code = buyer.get(&path.replace("/ticket", "/group-code")).await.ok(200)["code"].take();
    assert_eq!([&object["barcode"]["value"], &pass["barcodes"][0]["message"]], [&code; 2]);

    step("the expiry of the certificate is a metric");
    let metrics = world.operations("eu", "regional").get("/metrics").await;
    assert!(String::from_utf8_lossy(&metrics.body).contains(r#"certificate="wallet""#));
    std::fs::remove_dir_all(keys()).unwrap();
}
