//! No invariant breaks within the bounds of the short form.

use protocol_model::{all, check};

/// The maximum number of steps, far more than any configuration needs.
const MOST: usize = 5_000_000;

#[test]
fn invariants_hold_in_the_short_configurations() {
    for (bounds, _) in all().into_iter().filter(|(_, short)| *short) {
        let (size, found) = check(&bounds, MOST);
        println!("{}: {size}", bounds.name);
        if let Some(found) = found {
            panic!("{}: {found}", bounds.name);
        }
        assert!(size.whole, "{}: {size}", bounds.name);
    }
}
