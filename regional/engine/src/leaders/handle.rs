//! Typed access to the journals that this process leads. The type of an id selects the state that can be read and the
//! commands that can be sent; the leaders themselves are the same for all kinds.

use std::any::{Any, TypeId};
use std::marker::PhantomData;
use std::sync::Arc;

use common::{BookId, DayId, JournalId, JournalKind, Problem, RecordsId, ShowId};
use domain::records::Records;
use domain::{Aggregate, Command, Day, GiftBook, JournalState, Sales, SalesCommand, Show};
use futures::future::BoxFuture;
use http::HeaderMap;

use super::{LeaderError, Link};
use crate::headers::mark;
use crate::seat_map::LiveSeatMap;

/// A journal's state, or a part of it.
pub trait View: Any + Sized {
    fn of(state: &JournalState) -> Option<&Self> {
        state.downcast()
    }
}

impl View for Sales {
    fn of(state: &JournalState) -> Option<&Self> {
        state.sales()
    }
}

impl View for JournalState {
    fn of(state: &JournalState) -> Option<&Self> {
        Some(state)
    }
}

/// An id under which a journal is read and takes commands.
pub trait Address: Copy + Send + Into<JournalId> {
    type View: View;
    type Command: Send + Into<Command>;
}

/// The id of an order names its journal, but not the kind.
impl Address for JournalId {
    type View = Sales;
    type Command = SalesCommand;
}

macro_rules! aggregates {
    ($($id:ty => $aggregate:ty),+) => {$(
        impl View for $aggregate {}

        impl Address for $id {
            type View = $aggregate;
            type Command = <$aggregate as Aggregate>::Command;
        }
    )+};
}

aggregates!(ShowId => Show, DayId => Day, BookId => GiftBook, RecordsId => Records);

/// The id, if the journal has the view `A`. The id alone decides, so that a request with a wrong one does not make this
/// process lead the journal.
pub(crate) fn checked<A: View>(journal: JournalId) -> Result<JournalId, LeaderError> {
    let (whole, sales) = (TypeId::of::<JournalState>(), TypeId::of::<Sales>());
    let views: &[TypeId] = match journal.kind() {
        JournalKind::Show(_) => &[TypeId::of::<Show>(), sales, whole],
        JournalKind::Day(_) => &[TypeId::of::<Day>(), sales, whole],
        JournalKind::Book(_) => &[TypeId::of::<GiftBook>(), whole],
        // No id in a request may reach them.
        JournalKind::Records(_) => &[TypeId::of::<Records>()],
    };
    if views.contains(&TypeId::of::<A>()) { Ok(journal) } else { Err(LeaderError::NoJournal) }
}

/// A journal that this process leads, seen as an `A`.
pub struct Handle<A> {
    pub epoch: u64,
    pub(super) link: Arc<Link>,
    view: PhantomData<fn() -> A>,
}

impl<A: View> Clone for Handle<A> {
    fn clone(&self) -> Self {
        Self::new(self.link.clone())
    }
}

impl<A: View> Handle<A> {
    /// The journal must have passed [`checked`].
    pub(super) fn new(link: Arc<Link>) -> Self {
        Self { epoch: link.ballot.epoch, link, view: PhantomData }
    }

    pub fn untyped(&self) -> Handle<JournalState> {
        Handle::new(self.link.clone())
    }

    /// Another view of the same journal.
    pub fn narrow<B: View>(&self) -> Result<Handle<B>, LeaderError> {
        checked::<B>(self.link.journal).map(|_| Handle::new(self.link.clone()))
    }

    /// Whether a read here is certainly not older than the lease.
    pub fn is_current(&self) -> bool {
        self.link.lease.holds_lease()
    }

    /// Adds the headers that every response about the journal has.
    pub fn mark(&self, headers: &mut HeaderMap) {
        mark(headers, self.epoch, self.read_journal(JournalState::last_at), self.is_current());
    }

    /// Waits for the proof that earlier reads here returned the latest state.
    pub fn prove_current(&self) -> BoxFuture<'_, Result<(), LeaderError>> {
        Box::pin(async move { Ok(self.link.lease.confirm_now().await?) })
    }

    /// Returns `no`, a negative result of an earlier read here, if that read returned the latest state.
    /// Returns an error if this cannot be proven, since another process may lead.
    pub async fn if_current(&self, no: impl Into<Problem>) -> Problem {
        match self.prove_current().await {
            Ok(()) => no.into(),
            Err(why) => why.into(),
        }
    }

    /// Reads the committed state. `look` must be short, because the journal's task waits for it.
    pub fn read<T>(&self, look: impl FnOnce(&A) -> T) -> T {
        look(A::of(&self.link.committed.read()).expect("a journal is of the kind that its id tells"))
    }

    /// As [`Self::read`], with the whole state.
    pub fn read_journal<T>(&self, look: impl FnOnce(&JournalState) -> T) -> T {
        look(&self.link.committed.read())
    }
}

impl Handle<Show> {
    pub fn seat_map(&self) -> &Arc<LiveSeatMap> {
        self.link.committed.seat_map.as_ref().expect("every show has a seat map")
    }
}
