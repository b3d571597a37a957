//! The categories of visitors that occur in a journal. Lines refer to them by number, to stay small.

use thin_vec::ThinVec;

use crate::journal::snapshot::packed;
use crate::{Folded, Line, SeatLine};

/// A category of visitor, as an index into the journal's list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Category(pub(crate) u16);

#[derive(Clone, Debug, Default)]
pub(crate) struct Categories(Vec<Box<str>>);

impl Categories {
    pub fn name(&self, category: Category) -> &str {
        &self.0[usize::from(category.0)]
    }

    pub fn line(&self, line: &SeatLine) -> Option<Line> {
        let at = self.0.iter().position(|name| **name == *line.category)?;
        let category = Category(u16::try_from(at).ok()?);
        Some(Line { seat: line.seat, category, amount: line.amount, discount: line.discount })
    }

    /// Converts an event's lines to the form in the state, and adds unknown categories.
    pub fn lines(&mut self, lines: &[SeatLine]) -> Folded<ThinVec<Line>> {
        let mut kept = ThinVec::with_capacity(lines.len());
        for line in lines {
            if self.line(line).is_none() {
                self.0.push(line.category.as_str().into());
            }
            kept.push(self.line(line).ok_or("too many categories")?);
        }
        Ok(kept)
    }
}

packed!(struct Category(_));
packed!(struct Categories(_));
