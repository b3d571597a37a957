//! The command line: commands, options and their help texts.

use std::net::SocketAddr;
use std::path::PathBuf;

use clap::{Args, Parser, Subcommand, ValueEnum};

/// Measures the platform and the show core. The program that platforms are made of is `marquee` beside this one, or
/// E2E_PROGRAM.
#[derive(Parser)]
#[command(name = "bench", arg_required_else_help = true)]
pub struct Cli {
    #[command(subcommand)]
    pub command: Command,
}

#[derive(Subcommand)]
pub enum Command {
    /// Customers buy seats through one gateway; each sends its next request after the response (closed loop)
    Purchase {
        /// The running platform's folder
        #[arg(long, value_name = "DIR", default_value = ".marquee", env = "MARQUEE_DATA")]
        data: PathBuf,
        #[arg(long, value_name = "N", default_value_t = 32, value_parser = clap::value_parser!(u32).range(1..=2_000))]
        clients: u32,
        #[arg(long, value_name = "S", default_value_t = 15, value_parser = clap::value_parser!(u64).range(1..=3_600))]
        seconds: u64,
        /// Write the figures to this file too
        #[arg(long, value_name = "FILE")]
        json: Option<PathBuf>,
    },
    /// Compare the peak rate of purchases with tickets in mails, with a link only, and without mails
    Mails {
        #[arg(long, value_name = "N", default_value_t = 3, value_parser = clap::value_parser!(u32).range(1..=20))]
        rounds: u32,
        #[arg(long, value_name = "S", default_value_t = 10, value_parser = clap::value_parser!(u64).range(1..=600))]
        seconds: u64,
    },
    /// Compare the processor time of a purchase with one endpoint that receives every event, and with none
    Webhooks {
        #[arg(long, value_name = "N", default_value_t = 3, value_parser = clap::value_parser!(u32).range(1..=20))]
        rounds: u32,
        #[arg(long, value_name = "S", default_value_t = 10, value_parser = clap::value_parser!(u64).range(1..=600))]
        seconds: u64,
        /// Also send and count each purchase's mail, which makes the endpoint's share smaller
        #[arg(long)]
        mails: bool,
    },
    /// The baseline design (one transaction per request) behind the HTTP handlers of `regional`
    #[command(hide = true)]
    NaiveServer {
        #[arg(long, value_name = "FILE")]
        config: PathBuf,
    },
    /// Serve a folder's files with the bare HTTP library
    #[command(hide = true)]
    BareServer {
        #[arg(long, value_name = "ADDRESS")]
        listen: SocketAddr,
        folder: PathBuf,
    },
    /// Forward requests with the bare HTTP library
    #[command(hide = true)]
    BareProxy {
        #[arg(long, value_name = "ADDRESS")]
        listen: SocketAddr,
        #[arg(long, value_name = "ADDRESS")]
        upstream: SocketAddr,
    },
    /// Run all benchmarks on a new platform, in a folder that is deleted afterwards
    All {
        /// Folder for figures and plots
        #[arg(long, value_name = "DIR", default_value = "target/bench")]
        out: PathBuf,
        /// Only check within a minute that everything runs; the figures are not valid measurements
        #[arg(long)]
        short: bool,
        /// With --short: the smallest sizes at which every design runs
        #[arg(long, requires = "short")]
        smallest: bool,
        #[arg(long, value_name = "N", default_value_t = 5, value_parser = clap::value_parser!(u32).range(1..=100))]
        rounds: u32,
        /// Run only these benchmarks, named like their plots
        #[arg(long, value_name = "PART,…", value_delimiter = ',')]
        only: Vec<String>,
    },
    /// People arrive at a fixed rate, sign in and buy, on a new platform; prints the cores for 200,000 in ten minutes
    OnSale {
        /// Number of people
        #[arg(long, value_name = "N", default_value_t = 20_000, value_parser = clap::value_parser!(u32).range(1..=200_000))]
        people: u32,
        /// Time in which they arrive
        #[arg(long, value_name = "S", default_value_t = 600, value_parser = clap::value_parser!(u64).range(1..=3_600))]
        seconds: u64,
    },
    /// Compare `marquee serve` with separate processes on the demo's data: when idle, and for each purchase
    OneServer {
        /// Rounds of 500 purchases
        #[arg(long, value_name = "N", default_value_t = 7, value_parser = clap::value_parser!(u32).range(1..=100))]
        rounds: u32,
        /// How long each settles, and how long it is then measured while idle
        #[arg(long, value_name = "S", default_value_t = 60, value_parser = clap::value_parser!(u64).range(1..=3_600))]
        seconds: u64,
    },
    /// Measure one aspect of shows, compared with other designs or with a target
    Show {
        #[command(subcommand)]
        what: Show,
    },
}

#[derive(Subcommand)]
pub enum Show {
    /// All customers book the same show of 5,000 seats
    Hot(Bookings),
    /// Customers book a thousand shows of 200 seats
    Spread(Bookings),
    /// Read seat maps, compared with nginx serving the same bytes as a file
    Read(Read),
    /// Read through a gateway, compared with nginx and bare hyper as reverse proxies; open a show's page
    Gateway(Read),
    /// Thousands of clients watch a seat map while others book
    Watch(Watch),
    /// A mix of all customer requests through a gateway, at a fixed rate
    Mixed(Mixed),
    /// Latency for one customer at a time, compared with a single database commit
    Latency(Figures),
    /// Compare a long journal with a short one: bookings per second, and the time to take leadership
    Flat(Flat),
}

#[derive(Args)]
pub struct Read {
    #[command(flatten)]
    pub figures: Figures,
    /// Connections; each sends its next request as soon as it has a response
    #[arg(long, value_name = "N", default_value_t = 64, value_parser = clap::value_parser!(u32).range(1..=10_000))]
    pub clients: u32,
}

#[derive(Args)]
pub struct Watch {
    #[command(flatten)]
    pub figures: Figures,
    /// Number of open streams; the server and the benchmark each need as many open files (`ulimit -n`)
    #[arg(long, value_name = "N", default_value_t = 10_000, value_parser = clap::value_parser!(u32).range(1..=60_000))]
    pub watchers: u32,
    /// Bookings per second
    #[arg(long, value_name = "N", default_value_t = 5.0, value_parser = rate)]
    pub rate: f64,
}

#[derive(Args)]
pub struct Mixed {
    #[command(flatten)]
    pub figures: Figures,
    /// Visitors per second
    #[arg(long, value_name = "N", default_value_t = 300.0, value_parser = rate)]
    pub rate: f64,
}

#[derive(Args)]
pub struct Flat {
    #[command(flatten)]
    pub figures: Figures,
    /// Number of entries in the long journal; the short one has 1,000
    #[arg(long, value_name = "N", default_value_t = 1_000_000, value_parser = clap::value_parser!(u64).range(1..=100_000_000))]
    pub entries: u64,
    /// Number of entries of the show whose leadership is taken
    #[arg(long, value_name = "N", default_value_t = 10_000, value_parser = clap::value_parser!(u64).range(1..=1_000_000))]
    pub show_entries: u64,
}

/// Options of all measurements.
#[derive(Args)]
pub struct Figures {
    /// The running platform's folder
    #[arg(long, value_name = "DIR", default_value = ".marquee", env = "MARQUEE_DATA")]
    pub data: PathBuf,
    /// Number of rounds; in each, every design is measured once, and the figures are medians over the rounds
    #[arg(long, value_name = "N", default_value_t = 5, value_parser = clap::value_parser!(u32).range(1..=100))]
    pub rounds: u32,
    /// Duration of each measurement
    #[arg(long, value_name = "S", default_value_t = 2.0, value_parser = seconds)]
    pub seconds: f64,
    /// Write the figures to this file too
    #[arg(long, value_name = "FILE")]
    pub json: Option<PathBuf>,
    /// Write a plot to this file
    #[arg(long, value_name = "FILE")]
    pub svg: Option<PathBuf>,
}

#[derive(Args)]
pub struct Bookings {
    #[command(flatten)]
    pub figures: Figures,
    /// Numbers of concurrent clients, each with one request at a time
    #[arg(long, value_name = "N,…", value_delimiter = ',', default_values_t = [64, 256, 1024, 4096], value_parser = clap::value_parser!(u32).range(1..=10_000))]
    pub clients: Vec<u32>,
    /// Numbers of clients for the other designs, one database connection each (64 connections for 64 or more clients)
    #[arg(long, value_name = "N,…", value_delimiter = ',', default_values_t = [4, 8, 16, 64], value_parser = clap::value_parser!(u32).range(1..=10_000))]
    pub connections: Vec<u32>,
    /// Arrivals per second instead of numbers of clients: an open loop, with latency measured from the intended start
    #[arg(long, value_name = "N,…", value_delimiter = ',', conflicts_with_all = ["clients", "connections"], value_parser = clap::value_parser!(u32).range(1..=1_000_000))]
    pub rate: Vec<u32>,
    /// Number of shows, for `spread`
    #[arg(long, value_name = "N", default_value_t = 1_000, value_parser = clap::value_parser!(u32).range(1..=10_000))]
    pub shows: u32,
    /// Send requests through a gateway to a regional process, instead of measuring in process
    #[arg(long)]
    pub http: bool,
    /// How customers choose their seats
    #[arg(long, value_enum, default_value_t = Demand::Distinct)]
    pub demand: Demand,
}

#[derive(Clone, Copy, ValueEnum)]
pub enum Demand {
    /// Each customer requests different seats
    Distinct,
    /// Customers prefer seats in the middle, and choose others when they are refused
    Popular,
}

fn rate(text: &str) -> Result<f64, String> {
    let rate: f64 = text.parse().map_err(|_| "is not a number".to_owned())?;
    if (0.1..=100_000.0).contains(&rate) { Ok(rate) } else { Err("must be 0.1 to 100000".into()) }
}

fn seconds(text: &str) -> Result<f64, String> {
    let seconds: f64 = text.parse().map_err(|_| "is not a number".to_owned())?;
    if (0.05..=600.0).contains(&seconds) { Ok(seconds) } else { Err("must be 0.05 to 600".into()) }
}

#[cfg(test)]
mod tests {
    use clap::CommandFactory;

    use super::*;

    #[test]
    fn the_command_line_is_consistent() {
        Cli::command().debug_assert();
    }
}
