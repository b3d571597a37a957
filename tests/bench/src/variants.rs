//! Measures purchases on variants of a platform.
//!
//! Each measurement has a new platform of one region and one company, so that none works off the backlog of another.

use marquee::launcher::{Options, Progress, Run};

use crate::purchase::Outcome;
use crate::whole::{start_with, stop_after};

/// The setting for all mails about orders.
pub const MAILS: &str = "MARQUEE_NOTICES";

/// Each variant's outcomes, by round. A variant can turn off a setting of `regional`; `measure` gets its index.
pub async fn in_turns<const N: usize>(
    turned_off: [Option<&str>; N],
    rounds: usize,
    progress: &Progress,
    measure: impl AsyncFn(usize, &Run) -> anyhow::Result<Outcome>,
) -> anyhow::Result<[Vec<Outcome>; N]> {
    let mut outcomes = [const { Vec::new() }; N];
    for round in 0..rounds {
        for step in 0..N {
            let at = (round + step) % N;
            let options = Options {
                demo: true,
                demo_catalogue: false,
                demo_business: false,
                regional_environment: Vec::from_iter(
                    turned_off[at].map(|name| (name.into(), "false".into())),
                ),
                ..Options::default()
            };
            let (_folder, platform) = start_with(options, progress).await?;
            let run = platform.run();
            let measured = async {
                platform.complete_demo().await?;
                measure(at, &run).await
            };
            let outcome = stop_after(platform.clone(), measured).await?;
            anyhow::ensure!(!outcome.sold_out, "the seats sold out; measure for fewer seconds");
            outcomes[at].push(outcome);
        }
    }
    Ok(outcomes)
}
