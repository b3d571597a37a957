//! `bench mails`: what the tickets in mails cost the peak rate of purchases.
//!
//! Each measurement has a new platform of one region, so that none works off the mails of another.

use marquee::launcher::{Options, Progress};

use crate::purchase::{Plan, purchases};
use crate::turns::median;
use crate::whole::{start_with, stop_after};

/// Each with the setting of `regional` that it turns off.
const VARIANTS: [(&str, Option<&str>); 3] = [
    ("mails with tickets", None),
    ("mails with a link only", Some("MARQUEE_TICKETS_IN_MAILS")),
    ("no mails", Some("MARQUEE_NOTICES")),
];

/// A line for each variant, with its median rate and the share of it that remains with tickets.
pub async fn compare(plan: Plan, rounds: usize, progress: &Progress) -> anyhow::Result<String> {
    let mut rates: [Vec<f64>; 3] = Default::default();
    for round in 0..rounds {
        for step in 0..VARIANTS.len() {
            let at = (round + step) % VARIANTS.len();
            let options = Options {
                demo: true,
                demo_catalogue: false,
                demo_business: false,
                regional_environment: Vec::from_iter(
                    VARIANTS[at].1.map(|name| (name.into(), "false".into())),
                ),
                ..Options::default()
            };
            let (_folder, platform) = start_with(options, progress).await?;
            let run = platform.run();
            let outcome = stop_after(platform, purchases(&run, plan, progress)).await?;
            anyhow::ensure!(!outcome.sold_out, "the seats sold out; measure for fewer seconds");
            rates[at].push(outcome.purchases_per_second);
        }
    }
    let line = |((name, _), rounds): (&(&str, _), &Vec<f64>)| {
        let rate = median(rounds.clone());
        let share = median(rates[0].clone()) / rate;
        format!("{name:<24}{rate:>7.0}/s   with tickets: {share:.2} of it   rounds: {rounds:.0?}")
    };
    Ok(VARIANTS.iter().zip(&rates).map(line).collect::<Vec<_>>().join("\n"))
}
