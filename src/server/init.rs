//! `marquee init`: writes an installation's file and its keys.
//!
//! Invariant: it checks everything before it writes, and replaces nothing.

use std::io::IsTerminal;
use std::path::{Path, PathBuf, absolute};

use anyhow::Context;
use common::RegionName;

use super::configs::{Tables, Wiring};
use super::installation::{LOCAL_FILE, SYSTEM_FILE};
use super::ports::Ports;
use super::{Folder, Installation, backup, certificates, disk, postgres};
use crate::launcher::users::{self, User};
use crate::launcher::{files, secrets};

const SYSTEM_FOLDER: &str = "/var/lib/marquee";
const SYSTEM_USER: &str = "marquee";

#[derive(clap::Args)]
pub struct Answers {
    /// The shop's address, such as https://tickets.example.org; asked for if it is missing
    #[arg(long)]
    url: Option<String>,
    /// The file to write; by default ./marquee.toml, and for root /etc/marquee/marquee.toml
    #[arg(long, value_name = "FILE")]
    config: Option<PathBuf>,
    /// The folder for all data; by default marquee-data beside the file, or /var/lib/marquee for the file in /etc
    #[arg(long, value_name = "DIR")]
    data: Option<PathBuf>,
    /// For root: the user who runs the server; by default marquee
    #[arg(long, value_name = "NAME")]
    user: Option<String>,
    /// The region's name, which can never change
    #[arg(long, value_name = "NAME", default_value = "main")]
    region: RegionName,
    /// The public port; by default that of the URL, and 127.0.0.1:8080 behind a proxy
    #[arg(long, value_name = "IP:PORT")]
    listen: Option<String>,
    /// Your own Postgres instead of a private one. Like every secret, it can be file:PATH
    #[arg(long, value_name = "URL")]
    postgres_url: Option<String>,
    /// Another certificate authority than Let's Encrypt
    #[arg(long, value_name = "URL", conflicts_with_all = ["cert_file", "behind_proxy"])]
    acme_directory: Option<String>,
    /// The root certificate (PEM) of that authority's own address
    #[arg(long, value_name = "FILE", requires = "acme_directory")]
    acme_ca_file: Option<PathBuf>,
    /// Where the authority can reach you
    #[arg(long, value_name = "ADDRESS")]
    acme_email: Option<String>,
    /// Your own certificate (PEM) instead of an automatic one
    #[arg(long, value_name = "FILE", requires = "key_file")]
    cert_file: Option<PathBuf>,
    /// Its key (PEM)
    #[arg(long, value_name = "FILE", requires = "cert_file")]
    key_file: Option<PathBuf>,
    /// Serve plain HTTP to a proxy at this address or network, by default 127.0.0.1
    #[arg(long, value_name = "ADDRESS", num_args = 0..=1, default_missing_value = "127.0.0.1")]
    behind_proxy: Option<String>,
    /// The mail server, such as smtps://user:password@host
    #[arg(long, value_name = "URL")]
    smtp_url: Option<String>,
    /// The sender of mails; by default tickets@ and the shop's host
    #[arg(long, value_name = "ADDRESS")]
    mail_from: Option<String>,
    /// Stripe's secret key; without it, customers pay at the counter
    #[arg(long, value_name = "KEY")]
    stripe_key: Option<String>,
    /// The signing secret of Stripe's webhook
    #[arg(long, value_name = "SECRET", requires = "stripe_key")]
    stripe_webhook_secret: Option<String>,
    /// Another address of Stripe's API, for tests
    #[arg(long, value_name = "URL", requires = "stripe_key")]
    stripe_api_url: Option<String>,
}

/// The place of a new installation.
pub struct Target {
    pub file: PathBuf,
    pub folder: Folder,
    /// The user to whom root hands the files.
    pub owner: Option<User>,
}

impl Target {
    pub fn choose(
        config: Option<PathBuf>,
        data: Option<PathBuf>,
        user: Option<&str>,
    ) -> anyhow::Result<Self> {
        let is_root = rustix::process::geteuid().is_root();
        anyhow::ensure!(is_root || user.is_none(), "only root can use --user");
        let file = absolute(config.unwrap_or_else(|| if is_root { SYSTEM_FILE } else { LOCAL_FILE }.into()))?;
        let usual = if file == Path::new(SYSTEM_FILE) {
            SYSTEM_FOLDER.into()
        } else {
            file.with_file_name("marquee-data")
        };
        let folder = Folder::new(absolute(data.unwrap_or(usual))?);
        let name = user.unwrap_or(SYSTEM_USER);
        let owner = is_root.then(|| {
            users::lookup(&std::fs::read_to_string("/etc/passwd").unwrap_or_default(), name).with_context(
                || {
                    format!(
                        "Marquee does not run as root, and there is no ordinary user `{name}`; create one \
                     (useradd --system {SYSTEM_USER}), or name one with --user"
                    )
                },
            )
        });
        Ok(Self { file, folder, owner: owner.transpose()? })
    }

    pub fn write_settings(&self, text: &str) -> anyhow::Result<()> {
        if let Some(parent) = self.file.parent() {
            std::fs::create_dir_all(parent).with_context(|| format!("cannot create {}", parent.display()))?;
        }
        files::write_private(&self.file, text.as_bytes(), self.owner.as_ref())
    }

    fn require_unused(&self) -> anyhow::Result<()> {
        anyhow::ensure!(
            self.file.symlink_metadata().is_err(),
            "{} exists already, and nothing was changed; edit it, or name another file with --config",
            self.file.display()
        );
        // The folder changes its owner and mode, which must not hit one with other uses.
        let mut names =
            self.folder.root().read_dir().into_iter().flatten().flatten().map(|entry| entry.file_name());
        anyhow::ensure!(
            names.all(|name| name == "lost+found"
                || name == "backups"
                || name.as_encoded_bytes().starts_with(b".")),
            "{} is not empty, and nothing was changed; name another folder with --data",
            self.folder.root().display()
        );
        Ok(())
    }
}

/// Returns what to tell the user.
pub fn run(answers: Answers) -> anyhow::Result<String> {
    let target = Target::choose(answers.config.clone(), answers.data.clone(), answers.user.as_deref())?;
    target.require_unused()?;
    let url = answers.url.clone().map_or_else(ask_for_url, Ok)?;
    let text = answers.into_file(url, &target.folder);
    let installation = Installation::parse(&target.file, &text)?;
    let (folder, owner) = (&target.folder, target.owner.as_ref());
    let wiring = Wiring { master_key: secrets::random(), ..Wiring::solo(&installation, Ports::USUAL) };
    Tables::solo(&installation, &wiring)?.check()?;
    certificates::check_files(&installation.settings)?;
    if installation.settings.has_private_postgres() {
        postgres::programs(folder)?;
    }
    disk::require_room(folder)?;

    let token = secrets::random();
    let write = || {
        folder.create(owner)?;
        files::write_private(&folder.master_key(), wiring.master_key.as_bytes(), owner)?;
        files::write_private(&folder.setup_token(), token.as_bytes(), owner)?;
        backup::key::create(folder, owner)?;
        target.write_settings(&text)
    };
    write().inspect_err(|_| {
        // They would make the next attempt fail.
        let _ = [folder.keys(), folder.run()].map(std::fs::remove_dir_all);
    })?;
    Ok(next_steps(&installation, &token))
}

fn ask_for_url() -> anyhow::Result<String> {
    anyhow::ensure!(
        std::io::stdin().is_terminal(),
        "name the shop's address: --url https://tickets.example.org"
    );
    eprint!("The shop's address, such as https://tickets.example.org: ");
    let mut line = String::new();
    std::io::stdin().read_line(&mut line)?;
    Ok(line.trim().to_owned())
}

impl Answers {
    fn into_file(self, url: String, folder: &Folder) -> String {
        fn line(name: &str, value: Option<impl Into<toml::Value>>) -> String {
            value.map(|value| format!("{name} = {}\n", value.into())).unwrap_or_default()
        }
        let path = |name, path: Option<PathBuf>| {
            line(name, path.map(|path| absolute(&path).unwrap_or(path).display().to_string()))
        };
        let or_example = |name, value: Option<String>, example: &str| match value {
            Some(_) => line(name, value),
            None => format!("# {}", line(name, Some(example))),
        };
        // Dotted names, so that a line means the same wherever it is added.
        [
            "# Restart Marquee after a change. Each secret can also be \"file:PATH\".\n".to_owned(),
            line("url", Some(url)),
            path("data_dir", Some(folder.root().to_owned())),
            line("region", Some(self.region.as_str())),
            line("listen", self.listen),
            line("postgres_url", self.postgres_url),
            line("trusted_proxies", self.behind_proxy.map(|proxy| vec![proxy])),
            line("acme.directory", self.acme_directory),
            path("acme.ca_file", self.acme_ca_file),
            line("acme.email", self.acme_email),
            path("tls.cert_file", self.cert_file),
            path("tls.key_file", self.key_file),
            or_example("mail.smtp_url", self.smtp_url, "smtps://user:password@mail.example.org"),
            or_example("mail.from", self.mail_from, "Cinema <tickets@example.org>"),
            or_example("stripe.secret_key", self.stripe_key, "sk_live_..."),
            or_example("stripe.webhook_secret", self.stripe_webhook_secret, "whsec_..."),
            line("stripe.api_url", self.stripe_api_url),
        ]
        .concat()
    }
}

fn next_steps(Installation { file, settings, folder }: &Installation, token: &str) -> String {
    let start = match file == Path::new(SYSTEM_FILE) {
        true => "systemctl enable --now marquee".to_owned(),
        false => format!("marquee serve --config {}", file.display()),
    };
    let mut text = format!(
        "Wrote {}. The data and their keys are in {}.\n\n1. Start the server:\n     {start}\n\
         2. Create the first admin at this link, which works once:\n     {}/setup#{token}\n",
        file.display(),
        folder.root().display(),
        settings.url
    );
    text += &format!("3. {}\n", backup::key::advice(file));
    if settings.uses_acme() {
        text += &format!(
            "\nFor its certificate, {} must lead to this machine, with port 443 open. By starting the server you \
             accept the terms of the authority at {}.",
            settings.host(),
            settings.acme.directory
        );
    }
    if !settings.sends_mail() {
        text += "\nNo mail is sent until you set `mail.smtp_url` in the file.";
    }
    if settings.stripe.secret_key.reveal().is_empty() {
        text += "\nCustomers cannot pay by card online until you set `stripe.secret_key`.";
    }
    text
}
