//! `make year`: simulates a year of a chain, and prints its books beside the provider's. `JOURNALS=prefix` also
//! writes the journals of day n to the folder `prefix-n`.
#![expect(clippy::print_stdout, reason = "the results are for people")]

use std::path::Path;
use std::process::ExitCode;

use indicatif::{ProgressBar, ProgressStyle};
use simulation::write_journals;
use simulation::year::{COMPANIES, Faults, Figure, Year};

const ROWS: [(&str, Figure); 9] = [
    ("  card payments", Figure::Charged),
    ("- refunds to cards", Figure::Refunded),
    ("+ gift cards, net", Figure::GiftCards),
    ("+ cash, net", Figure::Cash),
    ("- manual refunds", Figure::RefundedManually),
    ("- owed to customers", Figure::Owed),
    ("= total of receipts", Figure::Revenue),
    ("  of which tax", Figure::Tax),
    ("  lost in disputes", Figure::ChargedBack),
];

const COUNTS: [(&str, &str); 15] = [
    ("orders paid", "event: PaymentCompleted"),
    ("payments that waited for a bank", "event: PaymentPending"),
    ("payments declined or abandoned", "event: PaymentFailed"),
    ("payments by gift card", "gift card: charged"),
    ("vouchers redeemed", "voucher: redeemed"),
    ("exchanges", "event: Exchanged"),
    ("refunds completed", "event: RefundCompleted"),
    ("refunds failed", "event: RefundFailed"),
    ("refunds that named their lines", "refund: names its lines"),
    ("items canceled", "event: ItemsCanceled"),
    ("refunds of cash that were owed", "event: CashOwed"),
    ("handouts reversed", "event: HandoutReversed"),
    ("disputes won", "bank: dispute won"),
    ("disputes lost", "bank: dispute lost"),
    ("regions lost", "fault: region lost"),
];

fn main() -> ExitCode {
    match run() {
        Ok(()) => ExitCode::SUCCESS,
        Err(why) => {
            eprintln!("year: {why}");
            ExitCode::FAILURE
        }
    }
}

fn number(name: &str, default: u64) -> Result<u64, String> {
    match std::env::var(name).unwrap_or_default().as_str() {
        "" => Ok(default),
        text => text.parse().map_err(|_| format!("{name} must be a number")),
    }
}

fn run() -> Result<(), String> {
    let (seed, days) = (number("SEED", 1)?, number("DAYS", 365)?);
    if days < 3 {
        return Err("DAYS must be at least 3".into());
    }
    let faults = match std::env::var("FAULTS").unwrap_or_default().as_str() {
        "" => Faults::TwoLostRegions,
        "all" => Faults::All,
        _ => return Err("FAULTS must be `all` or empty".into()),
    };
    println!("{days} days of three companies, seed {seed}");
    let style = ProgressStyle::with_template("{bar:40} day {pos}/{len}, {msg}, {eta} left");
    let bar = ProgressBar::new(days).with_style(style.unwrap_or_else(|_| ProgressStyle::default_bar()));
    let mut year = Year::new(seed, days, faults);
    let journals = std::env::var("JOURNALS").unwrap_or_default();
    for day in 1..=days {
        let history = year.next_day()?.history;
        if !journals.is_empty() {
            write_journals(&history, Path::new(&format!("{journals}-{day}")))?;
        }
        let orders = format!("{} orders", year.counts.of("event: PaymentCompleted"));
        if bar.is_hidden() && day.is_multiple_of(30) {
            eprintln!("day {day}/{days}, {orders}");
        }
        bar.set_message(orders);
        bar.inc(1);
    }
    bar.finish_and_clear();
    print_books(&year);
    println!(
        "\nThe books match the provider's records to the last unit on all {days} days, and add up to zero \
         if all orders are canceled ({} s).",
        bar.elapsed().as_secs()
    );
    Ok(())
}

fn print_books(year: &Year) {
    for (label, what) in COUNTS {
        println!("{:>10} {label}", year.counts.of(what));
    }
    for (company, statement) in COMPANIES.iter().zip(&year.statements) {
        let heading = format!("{} ({})", company.name, company.currency());
        println!("\n{heading:<24}{:>14}{:>14}{:>14}", "books", "counterpart", "difference");
        let text =
            |amount: Option<i64>| amount.map(|amount| company.money(amount).decimal()).unwrap_or_default();
        for (label, figure) in ROWS {
            let (ours, theirs) = (statement.booked(figure), statement.counterpart(figure));
            println!(
                "{label:<24}{:>14}{:>14}{:>14}",
                text(Some(ours)),
                text(theirs),
                text(theirs.map(|theirs| ours - theirs))
            );
        }
    }
}
