//! The platform versions from which something may be written. Before them, processes of an earlier release may still run.

/// An earlier release would not erase them.
pub const CONSENTS: u32 = 3;
/// The platform version from which every process knows grants for a company or a cinema.
pub const SCOPED_GRANTS: u32 = 3;
/// The platform version whose pages show a shop.
pub const SHOPS: u32 = 3;
/// The platform version from which regions keep details and companies of films.
pub const FILM_DETAILS: u32 = 3;
/// Regions of an earlier release would ignore a grant, and return the caller's own orders.
pub const DATA_GRANTS: u32 = 4;
/// An earlier release would send the mail without its tickets.
pub const SEALED_TICKETS: u32 = 4;
/// The platform version from which ids are checked, so that all processes respond alike during an upgrade.
pub const CHECKED_CINEMAS: i64 = 4;
