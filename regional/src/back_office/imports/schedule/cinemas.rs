//! Tells this cinema's rows from those of others, in the list of a chain or a city. Pure.

use std::collections::BTreeSet;

use tables::{Question, Report, Row};

use super::CINEMA;
use crate::back_office::imports::cells::{cell, quoted};
use crate::back_office::imports::status::LeftOut;
use crate::back_office::imports::words::{has_any, is_in, words};

/// Words that say what a place is, and not which.
const GENERIC: &str = "the das cinema cinemas cine kino theater theatre filmtheater lichtspiele gmbh ltd";

type Name = BTreeSet<String>;

fn name(text: &str) -> Name {
    let (generic, own): (Name, Name) = words(text).into_iter().partition(|word| is_in(GENERIC, word));
    if own.is_empty() { generic } else { own }
}

pub struct Cinemas {
    own: Name,
    listed: BTreeSet<Name>,
}

impl Cinemas {
    pub fn of(own: &str, rows: &[Row]) -> Self {
        let listed = rows.iter().map(|row| name(cell(row, CINEMA.name))).filter(|name| !name.is_empty());
        Self { own: name(own), listed: listed.collect() }
    }

    pub fn is_own(&self, written: &str) -> bool {
        name(written) == self.own
    }

    pub fn require_here(&self, row: &Row, report: &mut Report) -> Result<(), LeftOut> {
        let written = cell(row, CINEMA.name);
        let named = name(written);
        if named == self.own || (named.is_empty() && self.listed.len() <= 1) {
            return Ok(());
        }
        let is_similar = named.is_subset(&self.own) || named.is_superset(&self.own);
        // A code or a town cannot be compared with the cinema's name.
        let is_code =
            !written.contains(' ') && (written.len() <= 3 || written.contains(|c: char| c.is_ascii_digit()));
        let may_be_town =
            has_any(row.column_name(CINEMA.name), "location site standort spielort branch filiale");
        if self.listed.len() == 1 && (is_similar || is_code || may_be_town) {
            report.warn(format!("{} is read as this cinema", quoted(written)));
            return Ok(());
        }
        if is_similar || !self.listed.contains(&self.own) {
            let subject = if written.is_empty() { "-" } else { written };
            let text = format!("Is {} this cinema?", quoted(subject));
            let question = Question::about("which-cinema", subject, row.line, text)
                .choice("here", "yes")
                .choice("elsewhere", "no, leave its rows out");
            if report.ask(question)? == "here" {
                return Ok(());
            }
        }
        Err(LeftOut::skipped("other-cinema", format!("it belongs to the cinema {}", quoted(written))))
    }
}
