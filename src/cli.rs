//! The command line: commands, options and their help texts.

use std::ffi::OsString;
use std::path::PathBuf;

use clap::{Args, Parser, Subcommand, ValueEnum};
use common::RegionName;
use common::telemetry::LogFormat;

/// Cinema tickets, sold in several regions at once.
#[derive(Parser)]
#[command(name = "marquee", version, arg_required_else_help = true)]
pub struct Cli {
    #[command(subcommand)]
    pub command: Command,
}

#[derive(Subcommand)]
pub enum Command {
    /// Set up this machine as a cinema's one server: writes the settings and the keys
    Init(Box<marquee::server::init::Answers>),
    /// Run the installation that `init` has set up
    Serve {
        /// The installation's file; by default ./marquee.toml, or else /etc/marquee/marquee.toml
        #[arg(long, value_name = "FILE")]
        config: Option<PathBuf>,
        /// Run only the private Postgres, for the separate services that `split` describes
        #[arg(long)]
        only_postgres: bool,
    },
    /// Write the settings and certificates with which one server grows to several regions
    Split(marquee::server::split::Plan),
    /// Write one encrypted file with all data of one server, while sales go on
    Backup(crate::commands::backups::Backup),
    /// Bring back a server from its backup, and list what was paid after it
    Restore(crate::commands::backups::Restore),
    /// Check a server's database, disk, clock, certificate, mail, payment keys and backups
    Doctor(crate::commands::doctor::Doctor),
    /// Run a whole platform of several regions on this machine
    Up(Up),
    /// Kill, start and list the services of a running platform; move shows, drain regions
    Ctl(Ctl),
    /// Migrate a database to the current schema; its URL is read from MARQUEE_POSTGRES_URL
    Migrate { kind: Database },
    /// Encrypt the keys in a service's database with the first value of its master key
    Reseal {
        kind: Database,
        #[command(flatten)]
        service: Service,
    },
    /// Import a file through the API; fails if a row is rejected, although the others are imported
    Import {
        #[command(subcommand)]
        what: Import,
    },
    /// Read every region's journals and report each breach of an invariant
    Verify {
        #[command(flatten)]
        databases: Databases,
        /// Write the report to this file too
        #[arg(long, value_name = "FILE")]
        json: Option<PathBuf>,
        #[command(flatten)]
        registry: RegistryAccess,
    },
    /// Rebuild a lost or outdated registry from the databases of a majority of the regions
    RebuildRegistry {
        #[command(flatten)]
        databases: Databases,
        #[command(flatten)]
        registry: RegistryAccess,
    },
    /// Accept the data of a database that was restored from a backup, for shows that no other region replicates
    AcceptStore {
        region: RegionName,
        #[command(flatten)]
        databases: Databases,
    },
    /// Create a certificate authority and a certificate for each process, for `peer_tls`; the authority's key is not
    /// stored
    Certificates {
        /// All regions
        #[arg(long, value_delimiter = ',', required = true)]
        regions: Vec<RegionName>,
        /// The accounts (usr_…) of the operators who get a certificate for `marquee ctl --certificate`
        #[arg(long, value_delimiter = ',', value_name = "IDS")]
        operators: Vec<common::UserId>,
        /// The folder to create; it must not exist yet
        #[arg(long, value_name = "DIR")]
        out: PathBuf,
    },
    /// Move ended shows from the regions' databases into files
    Archive(Archive),
    /// Run the accounts, roles and catalogue service
    Global(GlobalService),
    /// Run one region's cinemas, shows, reservations and payments
    Regional(Service),
    /// Run one voter of the ownership registry
    Raft(RaftService),
    /// Run one region's gateway, which serves the public API
    Gateway(Service),
    /// Run the test payment provider
    TestProvider(Service),
    /// Print the completions for a shell
    Completions { shell: clap_complete::Shell },
    /// Run the benchmarks, which are the program `bench` beside this one
    #[command(disable_help_flag = true)]
    Bench {
        #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
        arguments: Vec<OsString>,
    },
    /// Run a command that is killed when the launcher dies
    #[command(hide = true)]
    Guard {
        #[arg(long)]
        parent: u32,
        #[arg(long)]
        gently: bool,
        #[arg(last = true, required = true)]
        command: Vec<OsString>,
    },
}

#[derive(Args)]
pub struct Service {
    /// A TOML file; settings that it omits come from MARQUEE_… environment variables, or have defaults
    #[arg(long, value_name = "FILE")]
    pub config: Option<PathBuf>,
}

#[derive(Args)]
pub struct GlobalService {
    /// A TOML file; settings that it omits come from MARQUEE_… environment variables, or have defaults
    #[arg(long, value_name = "FILE", global = true)]
    pub config: Option<PathBuf>,
    #[command(subcommand)]
    pub command: Option<GlobalCommand>,
}

#[derive(Args)]
pub struct RaftService {
    /// A TOML file; settings that it omits come from MARQUEE_… environment variables, or have defaults
    #[arg(long, value_name = "FILE", global = true)]
    pub config: Option<PathBuf>,
    #[command(subcommand)]
    pub command: Option<RaftCommand>,
}

#[derive(Subcommand)]
pub enum RaftCommand {
    /// Make this stopped voter the whole registry, after the disks of all other voters were lost for good
    Recover {
        /// Confirms that no other voter will ever run again with its present disk
        #[arg(long, required = true)]
        only_survivor: bool,
    },
}

#[derive(Subcommand)]
pub enum GlobalCommand {
    /// Create a new key for signing access tokens; tokens signed with the old keys stay valid until they expire
    RotateKeys {
        /// Revoke all older keys, and every token signed with them, for example after a leak
        #[arg(long)]
        drop_others: bool,
    },
}

#[derive(Args)]
pub struct Up {
    /// Names of the regions [default: those that the data folder was created with, else eu,us,ap]
    #[arg(long, value_delimiter = ',', value_name = "NAMES")]
    pub regions: Vec<RegionName>,
    /// Further regions that `marquee ctl start` can start later
    #[arg(long, value_delimiter = ',', value_name = "NAMES")]
    pub spare_regions: Vec<RegionName>,
    /// Folder for data, logs and run.json
    #[arg(long, value_name = "DIR", default_value = ".marquee", env = "MARQUEE_DATA")]
    pub data: PathBuf,
    /// Use consecutive ports, starting with this one, instead of any free ports
    #[arg(long, value_name = "N")]
    pub port_base: Option<u16>,
    /// Create no demo data
    #[arg(long)]
    pub empty: bool,
    /// Delete the data of earlier runs in the folder first
    #[arg(long)]
    pub reset: bool,
    /// How long unpaid seats stay reserved
    #[arg(long, value_name = "SECONDS", value_parser = clap::value_parser!(u64).range(1..=86_400))]
    pub hold_secs: Option<u64>,
    /// Raise the gateways' rate limits so that they reject no requests; only for measurements
    #[arg(long)]
    pub no_limits: bool,
    /// Require TLS on the connections to services, Postgres and Redis; the benchmarks cannot connect then
    #[arg(long)]
    pub tls: bool,
    /// Take payments with this Stripe test key instead of the built-in test provider
    #[arg(long, value_name = "KEY", env = "MARQUEE_STRIPE_KEY", hide_env_values = true)]
    pub stripe_key: Option<String>,
    /// The secret with which Stripe signs webhooks; payments also complete without webhooks
    #[arg(long, value_name = "SECRET", env = "MARQUEE_STRIPE_WEBHOOK_SECRET", hide_env_values = true)]
    pub stripe_webhook_secret: Option<String>,
    /// The URL of a server that replaces Stripe's API
    #[arg(long, value_name = "URL", requires = "stripe_key")]
    pub stripe_url: Option<String>,
    /// Log format of the services
    #[arg(long, value_enum, default_value_t = Logs::Json)]
    pub logs: Logs,
}

#[derive(Clone, Copy, ValueEnum)]
pub enum Logs {
    Json,
    Text,
}

impl From<Logs> for LogFormat {
    fn from(logs: Logs) -> Self {
        match logs {
            Logs::Json => Self::Json,
            Logs::Text => Self::Text,
        }
    }
}

#[derive(Args)]
pub struct Ctl {
    /// The running platform's folder
    #[arg(long, value_name = "DIR", default_value = ".marquee", env = "MARQUEE_DATA")]
    pub data: PathBuf,
    /// A remote gateway for the commands that use the API, such as move and drain; the account is read from
    /// MARQUEE_USERNAME and MARQUEE_PASSWORD, and the code of its second factor from MARQUEE_OTP or the terminal
    #[arg(long, value_name = "URL", global = true)]
    pub url: Option<String>,
    /// A folder with an operator's certificate, which works while `global` is down; --url is then a regional process
    #[arg(long, value_name = "DIR", global = true)]
    pub certificate: Option<PathBuf>,
    #[command(subcommand)]
    pub command: CtlCommand,
}

#[derive(Subcommand)]
pub enum CtlCommand {
    /// Kill a service, or all services of a region, with SIGKILL
    Kill(Target),
    /// Start a service, or all services of a region that are not running, and wait until they are ready
    Start(Target),
    /// List all services and their process ids
    Status,
    /// Stop a whole region, to watch the other regions sell its shows
    DemoOutage {
        region: RegionName,
        /// Start the region again
        #[arg(long)]
        end: bool,
    },
    /// Move a show to another region that replicates its journal
    Move { show: common::ShowId, to: RegionName },
    /// Check that sales and the registry would continue if a region stopped now
    ReadyToLose { region: RegionName },
    /// Enable the features of the release that all processes run; the previous release cannot run afterwards
    FinishUpgrade,
    /// Move all shows away from a region
    Drain { region: RegionName },
    /// End a drain: shows may move to the region again
    Undrain { region: RegionName },
    /// Print a show's present and former owners
    Ownership { show: common::ShowId },
    /// Print the registry's voters and the state of every region
    Cluster,
    /// List the registry's voters with their state
    Voters,
    /// Let a voter vote again whose disk was lost and replaced by an empty one; without this it votes after ten minutes
    ReplaceVoter { id: u64 },
    /// Add a voter that is in the configuration of all voters and runs with an empty disk
    AddVoter { id: u64 },
    /// Remove a voter, for example of a region that leaves the platform
    RemoveVoter { id: u64 },
    /// Add a region whose services run, or replace the addresses of a region
    AddRegion {
        region: RegionName,
        /// Where gateways reach the region's service
        regional_url: String,
        /// Where clients reach the region's gateway
        #[arg(long, value_name = "URL")]
        gateway_url: String,
        /// The name that customers see [default: the region's name]
        #[arg(long, value_name = "NAME")]
        display_name: Option<String>,
        #[arg(long, value_name = "DEGREES", allow_negative_numbers = true, requires = "longitude")]
        latitude: Option<f64>,
        #[arg(long, value_name = "DEGREES", allow_negative_numbers = true, requires = "latitude")]
        longitude: Option<f64>,
    },
    /// Remove a drained region for good, and wait until it can be switched off
    RemoveRegion {
        region: RegionName,
        /// Accept that its cinemas and halls leave with it; other regions continue to sell their shows
        #[arg(long)]
        abandon_cinemas: bool,
    },
    /// Stop a removed region of `marquee up`, and do not start it again
    Retire { region: RegionName },
    /// Declare that a region's Postgres was restored from a backup, so that its journals recover from other regions
    Restored { region: RegionName },
    /// Give up a region that is down, so that the remaining regions can sell without a majority of the former set
    GiveUp {
        region: RegionName,
        /// Number of shows that may lose acknowledged changes; if there are more, the command fails and prints the
        /// number
        #[arg(long, value_name = "SHOWS", default_value_t = 0)]
        at_risk: u64,
    },
}

#[derive(Args)]
pub struct Target {
    /// A region, or `global`
    pub place: String,
    /// postgres, redis, raft, regional or gateway; in `global`: postgres, global or provider
    pub service: Option<String>,
}

#[derive(Args)]
#[command(args_conflicts_with_subcommands = true, subcommand_negates_reqs = true)]
pub struct Archive {
    #[command(flatten)]
    pub databases: Databases,
    /// Archive shows that ended before this day (UTC) or time (RFC 3339), which must not be in the future
    #[arg(long, value_name = "DAY", required = true, value_parser = past_timestamp)]
    pub before: Option<jiff::Timestamp>,
    /// Folder for the archive files
    #[arg(long, value_name = "FOLDER", default_value = "archive")]
    pub to: PathBuf,
    /// Only print what would be archived
    #[arg(long)]
    pub dry_run: bool,
    /// Also delete the projections, so that the shows disappear from lists of shows, reservations and payments
    #[arg(long)]
    pub forget_lists: bool,
    #[command(subcommand)]
    pub command: Option<ArchiveCommand>,
}

#[derive(Subcommand)]
pub enum ArchiveCommand {
    /// Verify every hash in a file and list its shows, or print one show's journal
    Show {
        file: PathBuf,
        #[arg(long, value_name = "SHOW")]
        show: Option<common::JournalId>,
    },
    /// Restore a show into its region's database with the original hashes
    Restore {
        file: PathBuf,
        #[arg(long, value_name = "SHOW")]
        show: common::JournalId,
        #[command(flatten)]
        databases: Databases,
    },
    /// Drop the journal partition of the shows created in a year, once all of them are archived
    DropYear {
        year: i16,
        #[command(flatten)]
        databases: Databases,
    },
}

/// The regional databases that a command works on.
#[derive(Args)]
pub struct Databases {
    /// The running platform's folder: uses the databases of all its regions
    #[arg(long, value_name = "DIR", default_value = ".marquee", env = "MARQUEE_DATA")]
    pub data: PathBuf,
    /// Other databases: a file with a line `region=URL` for each; not on the command line, since URLs contain passwords
    #[arg(long, value_name = "FILE", conflicts_with = "data")]
    pub databases: Option<PathBuf>,
}

#[derive(Args)]
pub struct RegistryAccess {
    /// With --databases: the file of a regional process, whose settings and certificate lead to the registry
    #[arg(long, value_name = "FILE")]
    pub config: Option<PathBuf>,
}

#[derive(Clone, Copy, ValueEnum)]
pub enum Database {
    Global,
    Regional,
}

#[derive(Subcommand)]
pub enum Import {
    /// Import films
    Movies {
        #[command(flatten)]
        table: ImportFile,
        /// Import them as this company's own films, and not into the shared catalogue
        #[arg(long, value_name = "ID")]
        company: Option<common::CompanyId>,
        /// The country of the file's local titles and age ratings, such as DE
        #[arg(long, value_name = "CODE")]
        country: Option<String>,
    },
    /// Import a cinema's shows; their films must exist
    Programme(CinemaImport),
    /// Import outstanding gift cards with their own codes
    GiftCards(CinemaImport),
    /// Import tickets that another system sold; their shows must exist
    Tickets(CinemaImport),
}

#[derive(Args)]
pub struct CinemaImport {
    #[command(flatten)]
    pub table: ImportFile,
    /// The cinema's name or id
    #[arg(long, value_name = "NAME")]
    pub cinema: String,
}

#[derive(Args)]
pub struct ImportFile {
    /// CSV as any spreadsheet program saves it, a workbook, or JSON
    pub file: PathBuf,
    /// Print what the import would do, and change nothing
    #[arg(long)]
    pub dry_run: bool,
    /// The field of each column, with nothing for one to ignore: `code,,balance`; recognised by their names if absent
    #[arg(long, value_name = "FIELDS")]
    pub columns: Option<String>,
    /// Answer a question that an earlier run has printed; can be repeated
    #[arg(long = "answer", value_name = "QUESTION:CHOICE")]
    pub answers: Vec<String>,
    /// The sheet of a workbook
    #[arg(long, value_name = "NAME")]
    pub sheet: Option<String>,
    /// The line that names the columns, or 0 if none does; detected if absent
    #[arg(long, value_name = "LINE")]
    pub header_line: Option<u64>,
    /// The file's encoding, such as windows-1250; detected if absent
    #[arg(long, value_name = "NAME")]
    pub charset: Option<String>,
    /// The running platform's folder: uses its first gateway and its admin account
    #[arg(long, value_name = "DIR", default_value = ".marquee", env = "MARQUEE_DATA")]
    pub data: PathBuf,
    /// A remote gateway; the account is read from MARQUEE_USERNAME and MARQUEE_PASSWORD, and the code of its second
    /// factor from MARQUEE_OTP or the terminal
    #[arg(long, value_name = "URL", conflicts_with = "data")]
    pub url: Option<String>,
}

fn past_timestamp(text: &str) -> Result<jiff::Timestamp, String> {
    let day = |text: &str| text.parse::<jiff::civil::Date>()?.to_zoned(jiff::tz::TimeZone::UTC);
    let at = text.parse().or_else(|_| day(text).map(|day| day.timestamp()));
    let at: jiff::Timestamp = at.map_err(|_: jiff::Error| "expected a day such as 2026-01-31".to_owned())?;
    if at <= common::clock::now() { Ok(at) } else { Err("is in the future".into()) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::CommandFactory;

    #[test]
    fn the_command_line_is_consistent() {
        Cli::command().debug_assert();
    }

    #[test]
    fn bench_passes_all_its_arguments_on() {
        for words in [&["show", "hot", "--rounds", "1"][..], &["--help"], &[]] {
            let cli = Cli::try_parse_from(["marquee", "bench"].iter().chain(words)).unwrap();
            assert!(matches!(cli.command, Command::Bench { arguments } if arguments == words));
        }
    }

    #[test]
    fn archive_accepts_only_past_dates() {
        let at = |text: &str| past_timestamp(text).map(|at| at.to_string());
        assert_eq!(at("2026-01-31").as_deref(), Ok("2026-01-31T00:00:00Z"));
        assert_eq!(at("2026-01-31T12:00:00+01:00").as_deref(), Ok("2026-01-31T11:00:00Z"));
        for bad in ["9998-01-01", "yesterday", ""] {
            at(bad).unwrap_err();
        }
        let parsed = |words: &[&str]| Cli::try_parse_from(["marquee", "archive"].iter().chain(words));
        assert!(parsed(&["--before", "2026-01-31", "--dry-run"]).is_ok());
        assert!(parsed(&["show", "file"]).is_ok());
        assert!(parsed(&["drop-year", "2024", "--data", "d"]).is_ok());
        assert!(parsed(&[]).is_err());
    }
}
