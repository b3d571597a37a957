//! `marquee backup` and `marquee restore`.

use std::path::{Path, PathBuf};

use anyhow::{Context, ensure};
use clap::Args;
use marquee::server::Installation;
use marquee::server::backup::restore::Checked;
use marquee::server::backup::{self, Manifest, key};
use marquee::server::init::Target;
use regional::sales::payments::since_backup::{Loss, Lost};

#[derive(Args)]
pub struct Backup {
    /// The settings file [default: ./marquee.toml if it exists, else /etc/marquee/marquee.toml]
    #[arg(long, value_name = "FILE")]
    config: Option<PathBuf>,
    /// A new file, a folder, or - for the standard output [default: the folder of the nightly backups]
    #[arg(long, value_name = "PATH")]
    out: Option<PathBuf>,
    /// Only print the key that opens the backups; keep it away from this server
    #[arg(long, conflicts_with = "out")]
    print_key: bool,
}

#[derive(Args)]
pub struct Restore {
    /// The backup
    #[arg(required_unless_present_any = ["compare", "load"], requires = "key")]
    file: Option<PathBuf>,
    /// A file with the line that `marquee backup --print-key` printed
    #[arg(long, value_name = "FILE")]
    key: Option<PathBuf>,
    /// The settings file to create; one that exists is kept [default: as for init]
    #[arg(long, value_name = "FILE")]
    config: Option<PathBuf>,
    /// The data folder [default: that of the settings file, or as for init]
    #[arg(long, value_name = "DIR")]
    data: Option<PathBuf>,
    /// For root: the user that will run the server [default: marquee]
    #[arg(long, value_name = "NAME")]
    user: Option<String>,
    /// Restore into empty databases of this Postgres, whichever the backup's server used
    #[arg(long, value_name = "URL")]
    postgres_url: Option<String>,
    /// Restore into a private Postgres, whichever the backup's server used
    #[arg(long, conflicts_with = "postgres_url")]
    private_postgres: bool,
    /// Replace the installation in the data folder; its data are moved aside
    #[arg(long)]
    overwrite: bool,
    /// Only check that the backup is complete and that the key opens it
    #[arg(long, requires = "file", conflicts_with = "overwrite")]
    check: bool,
    /// Only repeat the last restore's comparison with the payment provider
    #[arg(long, conflicts_with = "file")]
    compare: bool,
    /// The second process of a restore
    #[arg(long, hide = true, conflicts_with = "file")]
    load: bool,
}

pub async fn backup(options: Backup) -> anyhow::Result<()> {
    let installation = Installation::open(options.config.as_deref())?;
    let key = key::read(&key::path(&installation.folder))?;
    if options.print_key {
        println!("{}", key::reveal(&key));
    } else if options.out.as_deref() == Some(Path::new("-")) {
        backup::to_stdout(&installation).await?;
    } else {
        println!("{}", backup::to_file(&installation, options.out.as_deref()).await?.display());
        eprintln!(
            "The backup is complete. Copy it to another machine. A restore needs the key from `marquee backup --print-key`."
        );
    }
    Ok(())
}

pub async fn restore(options: Restore) -> anyhow::Result<()> {
    let (Some(file), Some(key)) = (&options.file, &options.key) else {
        let installation = Installation::open(options.config.as_deref())?;
        installation.become_owner()?;
        return if options.load {
            backup::load(installation, std::io::stdin()).await
        } else {
            compare(&installation).await
        };
    };
    let checked = Checked::read(file, key)?;
    let Manifest { url, taken_at, .. } = &checked.manifest;
    let name = format!("backup of {url} from {}", taken_at.strftime("%F %T UTC"));
    if options.check {
        println!("The {name} is complete, and the key opens it.");
        return Ok(());
    }
    let mut target = Target::choose(options.config, options.data.clone(), options.user.as_deref())?;
    if options.data.is_none() && target.file.exists() {
        target.folder = Installation::open(Some(&target.file))?.folder;
    }
    let postgres_url = options.postgres_url.as_deref().or(options.private_postgres.then_some(""));
    let restored = checked.restore(&target, postgres_url, options.overwrite).await?;
    println!("Restored the {name} into {}.", target.folder.root().display());
    if let Some(folder) = &restored.replaced {
        println!(
            "The earlier data are in {}. Delete that folder when you no longer need them.",
            folder.display()
        );
    }
    if let Some(other) = &restored.other_settings {
        println!(
            "{} is kept. The backup's settings differ, and are in {}.",
            target.file.display(),
            other.display()
        );
    }
    let compared = restored.compare().await;
    println!(
        "\nLater sales at the counter, uses of gift cards and changes of accounts are lost; repeat them."
    );
    println!(
        "Make sure that the old server is off. Then run `systemctl enable --now marquee`, or `marquee serve --config {}`.",
        target.file.display()
    );
    compared.context("the data are restored, but not compared with Stripe")
}

async fn compare(installation: &Installation) -> anyhow::Result<()> {
    let Some(comparison) = backup::compare(installation).await? else {
        println!("There are no online payments to compare.");
        return Ok(());
    };
    for (loss, heading) in [
        (
            Loss::Sale,
            "Sold after the backup. These bookings are lost, and their seats are free. The back office lists them as owed money.\n\
             Stripe's dashboard names the customers: book their seats again, or refund them there.",
        ),
        (
            Loss::Refund,
            "Refunded after the backup. The customers have this money, but their tickets are valid again.",
        ),
        (Loss::Outcome, "Being paid during the backup. The server completes these payments when it starts."),
    ] {
        let lines: Vec<String> = comparison.lost.iter().filter(|lost| lost.loss == loss).map(line).collect();
        if !lines.is_empty() {
            println!("\n{heading}\n{}", lines.join("\n"));
        }
    }
    ensure!(
        comparison.is_complete,
        "Stripe's lists cannot be read; run `marquee doctor`, and then `marquee restore --compare`"
    );
    if comparison.lost.is_empty() {
        println!("Stripe has no payment or refund that the backup lacks.");
    }
    Ok(())
}

fn line(Lost { payment, reference, amount, show, .. }: &Lost) -> String {
    let show = match show {
        Some((title, start)) => format!("{title}, {}", start.get(..16).unwrap_or(start).replace('T', " ")),
        None => "a show that the backup lacks".to_owned(),
    };
    let (at, reference) =
        (payment.created_at().strftime("%F %R UTC"), reference.as_deref().unwrap_or_default());
    format!("  {at}  {:>8} {}  {reference}  {show}", amount.decimal(), amount.currency)
}
