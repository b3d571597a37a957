//! The names, indices and addresses of the places of a run.

use std::net::Ipv4Addr;

pub const REGIONS: [&str; 3] = ["eu", "us", "ap"];
/// The indices of the places: first the regions, then `global`, then the customers.
pub const GLOBAL: usize = 3;
pub const CUSTOMERS: usize = 4;
pub const PLACES: usize = 5;

pub fn address(place: usize) -> Ipv4Addr {
    Ipv4Addr::from([10, 77, 0, last(place)])
}

/// The last byte of a place's address.
pub fn last(place: usize) -> u8 {
    u8::try_from(place + 1).unwrap_or(u8::MAX)
}

/// The place with this address.
pub fn place_at(address: [u8; 4]) -> Option<usize> {
    match address {
        [10, 77, 0, last] => usize::from(last).checked_sub(1).filter(|place| *place < PLACES),
        _ => None,
    }
}

/// The place with this name: a region or `global`.
pub fn place_named(name: &str) -> Option<usize> {
    if name == "global" { Some(GLOBAL) } else { REGIONS.iter().position(|region| *region == name) }
}
