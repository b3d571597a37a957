//! The tests of the simulation, the history checker and the ledger. `TEST_LONG=1` selects their long forms.

mod baskets;
mod damaged;
mod gift_orders;
mod holds;
mod money;
mod mutants;
mod new_journal;
mod waiting;
mod year;

/// A size for the short or the long form.
fn size(short: u64, long: u64) -> u64 {
    if std::env::var_os("TEST_LONG").is_some() { long } else { short }
}
