//! Mails the distributor's return on the weekdays that a cinema has chosen.
//!
//! A schedule is a record of its cinema, and names the first day that it has not reported. The home region sends what is
//! due, and other regions do if that is late. Then the schedule moves on.
//!
//! Invariant: every business day is in one return. The id of a mail is derived from its schedule, days and recipient, and
//! `global` sends one mail for an id, so neither a crash before the schedule moves on nor a second region repeats it. Only a long
//! pause leaves days out.

pub mod http;
mod mail;
pub mod pause;
pub mod schedule;
pub mod task;
