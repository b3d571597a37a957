//! `marquee serve` against the separate processes of one region, on copies of the demo's data: what each uses while it is
//! idle, and the processor time of a purchase. Postgres is included; the test provider is not, so purchases are in cash.

use std::path::Path;
use std::process::Stdio;
use std::time::{Duration, Instant};

use anyhow::Context;
use futures::stream::{self, StreamExt, TryStreamExt};
use marquee::api::Api;
use marquee::launcher::{Platform, Progress, no_limits};
use marquee::server::{Installation, postgres};
use rustix::process::{Pid, Signal};
use serde_json::json;
use tokio::process::{Child, Command};

use crate::http::children::Scratch;
use crate::http::stage::{Stage, seat_name};
use crate::processor::{Meter, TIME_UNKNOWN};
use crate::program::marquee;
use crate::turns::median;
use crate::{Report, Schedule, Target};

const PURCHASES_A_ROUND: u32 = 500;
const CLIENTS: usize = 8;
/// For the read models and audit lines of the last purchases.
const AFTERMATH: Duration = Duration::from_secs(1);
const START_TIMEOUT: Duration = Duration::from_secs(120);

type Processes<'a> = [(&'a str, u32)];

/// Stops the platform, whose folder is `data`.
pub async fn compare(
    platform: &Platform,
    data: &Path,
    pace: Schedule,
    progress: &Progress,
) -> anyhow::Result<Report> {
    let stage = Stage::open(data, 1, progress).await?;
    let shows = stage.shows(PURCHASES_A_ROUND, pace.rounds, progress).await?;
    let separate = stage.run.processes.iter().filter(|process| !process.name.contains("provider"));
    let separate: Vec<_> = separate.map(|process| (process.name.as_str(), process.pid)).collect();
    progress.line("measuring the idle processes");
    let (separate_percent, separate_mib) = idle(&separate, pace.time).await?;

    let folder = Scratch::new()?;
    let installation = install(&stage, folder.path()).await?;
    let server = serve(&installation)?.spawn()?;
    let solo = [("serve", server.id().context("`serve` has ended")?)];
    let (account, api) =
        (stage.run.account("admin").context("no admin")?, Api::new(&installation.settings.url)?);
    until(async || api.get(&format!("/v1/shows/{}", shows[0])).await.is_ok()).await?;
    progress.line("buying in turns");
    let mut turns = [(&api, &solo[..], Vec::new()), (&stage.admin, &separate[..], Vec::new())];
    for (round, show) in shows.iter().enumerate() {
        for turn in [round % 2, 1 - round % 2] {
            let (api, processes, times) = &mut turns[turn];
            let staff = api.signed_in(&account.username, &account.password).await?;
            times.push(purchase_ms(&staff, show, processes).await?);
        }
    }
    let [solo_ms, separate_ms] = turns.map(|(_, _, times)| median(times));
    // Its processes would bear a share of the programs' pages.
    platform.stop().await;
    progress.line("measuring the idle server");
    let (percent, mib) = idle(&solo, pace.time).await?;
    stop(server).await?;

    let mut report =
        Report::new("one-server", "`marquee serve` against separate processes", "purchases", pace);
    report.targets = vec![
        Target::at_most("idle, % of a core", 1.0, percent),
        Target::at_most("idle, MiB", 200.0, mib),
        Target::at_most(
            "processor time of a purchase over that of separate processes",
            1.0,
            solo_ms / separate_ms,
        ),
    ];
    report.notes.push(format!(
        "separate processes idle at {separate_percent:.1} % and {separate_mib:.0} MiB; a purchase costs them \
         {separate_ms:.2} ms, and `serve` {solo_ms:.2} ms"
    ));
    Ok(report)
}

/// The percentage of a core, and MiB. It first lets the processes settle for the same time.
async fn idle(processes: &Processes<'_>, time: Duration) -> anyhow::Result<(f64, f64)> {
    tokio::time::sleep(time).await;
    let meter = Meter::of(processes.iter().copied());
    tokio::time::sleep(time).await;
    Ok((used_ms(&meter)? / time.as_secs_f64() / 10.0, meter.memory_mib().context("the memory is unknown")?))
}

fn used_ms(meter: &Meter) -> anyhow::Result<f64> {
    Ok(meter.used_ms().context(TIME_UNKNOWN)?.values().sum())
}

async fn purchase_ms(staff: &Api, show: &str, processes: &Processes<'_>) -> anyhow::Result<f64> {
    let buy = async |seat| {
        let order = json!({"seats": [{"seat": seat_name(seat), "category": "adult"}], "guest": true});
        let reservation = staff.post(&format!("/v1/shows/{show}/reservations"), &order).await?;
        let id = reservation["id"].as_str().context("a reservation has no id")?;
        staff.post(&format!("/v1/reservations/{id}/payments"), &json!({"method": "cash"})).await?;
        anyhow::Ok(())
    };
    let meter = Meter::of(processes.iter().copied());
    stream::iter(0..PURCHASES_A_ROUND).map(&buy).buffer_unordered(CLIENTS).try_collect::<()>().await?;
    tokio::time::sleep(AFTERMATH).await;
    Ok(used_ms(&meter)? / f64::from(PURCHASES_A_ROUND))
}

/// An installation with the platform's databases and key. It rebuilds the registry when it starts.
async fn install(stage: &Stage, folder: &Path) -> anyhow::Result<Installation> {
    let (file, url) =
        (folder.join("marquee.toml"), format!("http://{}", common::loopback::unused_address()?));
    let mut init = Command::new(marquee()?);
    init.args(["init", "--url", &url, "--region", &stage.region, "--config"]).arg(&file);
    succeed(init.args(rustix::process::geteuid().is_root().then_some("--user=nobody"))).await?;
    let installation = Installation::open(Some(&file))?;
    let more = json!({"gateway": {"limits": no_limits()}, "mail": {"folder": installation.folder.root().join("mail")}});
    std::fs::write(&file, std::fs::read_to_string(&file)? + toml::to_string(&more)?.as_str())?;
    let regional: regional::Config = common::config::load(Some(&stage.regional_config))?;
    std::fs::write(installation.folder.master_key(), regional.master_key.reveal())?;

    let server = serve(&installation)?.arg("--only-postgres").spawn()?;
    let (databases, programs) = (installation.databases()?, postgres::programs(&installation.folder)?);
    let (pool, dump) = (migrations::pool(&databases.regional, 1)?, folder.join("dump"));
    until(async || pool.get().await.is_ok()).await?;
    for (place, to) in [("global", &databases.global), (&stage.region, &databases.regional)] {
        succeed(
            Command::new(programs.join("pg_dump")).args([&stage.run.postgres[place], "-Fc", "-f"]).arg(&dump),
        )
        .await?;
        succeed(Command::new(programs.join("pg_restore")).args(["-d", to]).arg(&dump)).await?;
        succeed(Command::new(programs.join("psql")).args([to, "-c", "VACUUM ANALYZE"])).await?;
    }
    stop(server).await?;
    Ok(installation)
}

fn serve(installation: &Installation) -> anyhow::Result<Command> {
    let mut command = Command::new(marquee()?);
    command.args(["serve", "--config"]).arg(&installation.file).stderr(Stdio::null()).kill_on_drop(true);
    Ok(command)
}

async fn stop(mut server: Child) -> anyhow::Result<()> {
    let pid = server.id().and_then(|pid| Pid::from_raw(pid.cast_signed())).context("`serve` has ended")?;
    rustix::process::kill_process(pid, Signal::TERM)?;
    anyhow::ensure!(server.wait().await?.success(), "`serve` has failed");
    Ok(())
}

async fn succeed(command: &mut Command) -> anyhow::Result<()> {
    let output = command.output().await?;
    anyhow::ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    Ok(())
}

async fn until(is_ready: impl AsyncFn() -> bool) -> anyhow::Result<()> {
    let started = Instant::now();
    while !is_ready().await {
        anyhow::ensure!(started.elapsed() < START_TIMEOUT, "`serve` did not start");
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    Ok(())
}
