//! The baskets that a business day decides.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};
use types::BasketId;

use super::parts::apply_part;
use super::{BasketEvent, Failure, Intent};
use crate::journal::snapshot::packed;
use crate::{Folded, Sales};

/// A younger basket is still being processed by its request.
const REQUEST_IS_LATE: SignedDuration = SignedDuration::from_secs(10);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Status {
    Begun,
    Committed,
    Aborted,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Basket {
    pub id: BasketId,
    /// `None` if it was aborted before it began.
    pub intent: Option<Intent>,
    pub status: Status,
    pub is_finished: bool,
    /// Counts the sold baskets of the day, from 1.
    pub number: Option<usize>,
    pub failure: Option<Failure>,
    pub at: Timestamp,
}

#[derive(Clone, Debug, Default)]
pub struct Baskets {
    /// Shared, because leaders copy their state.
    all: BTreeMap<BasketId, Arc<Basket>>,
    /// In the order of their numbers.
    pub sold: Vec<BasketId>,
    unfinished: BTreeSet<BasketId>,
    pub sold_out: BTreeSet<String>,
}

impl Basket {
    /// One that is aborted before it began.
    pub fn refused(id: BasketId, at: Timestamp) -> Self {
        Self { id, intent: None, status: Status::Aborted, is_finished: true, number: None, failure: None, at }
    }

    /// From when the reconciler continues it.
    pub fn due_at(&self) -> Timestamp {
        self.at.saturating_add(REQUEST_IS_LATE).unwrap_or(self.at)
    }
}

impl Baskets {
    pub fn get(&self, id: BasketId) -> Option<&Basket> {
        self.all.get(&id).map(|basket| &**basket)
    }

    pub fn all(&self) -> impl Iterator<Item = &Basket> {
        self.all.values().map(|basket| &**basket)
    }

    pub fn unfinished(&self) -> impl Iterator<Item = &Basket> {
        self.unfinished.iter().filter_map(|id| self.get(*id))
    }

    fn changed(&mut self, id: BasketId) -> Folded<&mut Basket> {
        self.all.get_mut(&id).map(Arc::make_mut).ok_or_else(|| format!("there is no basket {id}"))
    }

    /// Passes the events about parts on to the sales of the day.
    pub(crate) fn apply(&mut self, event: &BasketEvent, at: Timestamp, sales: &mut Sales) -> Folded {
        match *event {
            BasketEvent::Begun(ref intent) => {
                let (id, intent) = (intent.id, Some(intent.clone()));
                let begun =
                    Basket { intent, status: Status::Begun, is_finished: false, ..Basket::refused(id, at) };
                self.all.insert(id, begun.into());
                self.unfinished.insert(id);
            }
            BasketEvent::Committed { basket } => {
                self.sold.push(basket);
                let (number, sold) = (self.sold.len(), self.changed(basket)?);
                (sold.status, sold.number) = (Status::Committed, Some(number));
            }
            BasketEvent::Aborted { basket, ref failure } => {
                self.all.entry(basket).or_insert_with(|| Basket::refused(basket, at).into());
                let aborted = self.changed(basket)?;
                (aborted.status, aborted.failure) = (Status::Aborted, failure.clone());
            }
            BasketEvent::Finished { basket } => {
                self.changed(basket)?.is_finished = true;
                self.unfinished.remove(&basket);
            }
            BasketEvent::ItemMarked { ref code, sold_out } => {
                self.sold_out.remove(code);
                self.sold_out.extend(sold_out.then(|| code.clone()));
            }
            _ => apply_part(sales, event)?,
        }
        Ok(())
    }
}

packed!(struct Baskets { all, sold, unfinished, sold_out });
