//! How a company appears to its customers: name, logo, colour, host name, mail addresses and legal texts. The feed takes
//! them to the regions, which serve them to the pages.
//!
//! Invariant: a host name or a sender is used only once an admin has confirmed it, and by one company. Otherwise a company
//! could have the platform send mail in another's name, or put its customers' links on any server.

pub mod handlers;
mod logo;
mod settings;
mod store;

pub use logo::REDRAW_LOGO;
pub use store::{changed_after, for_mail};

/// What a mail needs of a shop. The addresses are bare and valid.
#[derive(Clone, Debug)]
pub struct MailBrand {
    pub brand: common::brand::Brand,
    /// A PNG file.
    pub logo: Option<Vec<u8>>,
    pub sender: Option<String>,
    pub reply_to: Option<String>,
}
