//! The workers that send the mails and text messages of the outbox.
//!
//! Invariant: committed mails are sent, one for each event, with the event's id as `Message-ID`. Delivery to a
//! folder is exactly once. SMTP cannot guarantee that: if the process dies after the server has accepted a mail
//! and before the outbox records it, the same mail is sent again, with the same id and the same token.

pub mod attempt;
mod frame;
pub mod mail;
mod rich;
pub mod sms;
pub mod test_mail;
