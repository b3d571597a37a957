//! `bench mails`: what the tickets in mails cost the peak rate of purchases.

use marquee::launcher::{Progress, Run};

use crate::purchase::{Plan, purchases};
use crate::turns::median;
use crate::variants::{MAILS, in_turns};

/// Each with the setting of `regional` that it turns off.
const VARIANTS: [(&str, Option<&str>); 3] = [
    ("mails with tickets", None),
    ("mails with a link only", Some("MARQUEE_TICKETS_IN_MAILS")),
    ("no mails", Some(MAILS)),
];

/// A line for each variant, with its median rate and the share of it that remains with tickets.
pub async fn compare(plan: Plan, rounds: usize, progress: &Progress) -> anyhow::Result<String> {
    let turn = async |_: usize, run: &Run| purchases(run, plan, progress).await;
    let outcomes = in_turns(VARIANTS.map(|(_, turned_off)| turned_off), rounds, progress, turn).await?;
    let rates: [Vec<f64>; 3] =
        outcomes.map(|rounds| rounds.iter().map(|round| round.purchases_per_second).collect());
    let line = |((name, _), rounds): (&(&str, _), &Vec<f64>)| {
        let rate = median(rounds.clone());
        let share = median(rates[0].clone()) / rate;
        format!("{name:<24}{rate:>7.0}/s   with tickets: {share:.2} of it   rounds: {rounds:.0?}")
    };
    Ok(VARIANTS.iter().zip(&rates).map(line).collect::<Vec<_>>().join("\n"))
}
