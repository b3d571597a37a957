//! The names of places in a show with free seating. Programs need them to tell tickets apart; people never see them.
//!
//! Invariant: no numbered seat has such a name. Its row has only letters, or a hyphen follows the row.

/// Followed by a number, it names a place. By itself, it requests any free one.
pub const ANY_PLACE: &str = "#";
pub const ANY_WHEELCHAIR_PLACE: &str = "#W";

pub fn is_anonymous(name: &str) -> bool {
    is_numbered(name, ANY_PLACE) || is_wheelchair_place(name)
}

pub fn is_wheelchair_place(name: &str) -> bool {
    is_numbered(name, ANY_WHEELCHAIR_PLACE)
}

fn is_numbered(name: &str, row: &str) -> bool {
    name.strip_prefix(row).is_some_and(|number| number.parse::<u16>().is_ok())
}
