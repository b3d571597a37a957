//! Checks every entry of a publication, and finds out what is left to do. Nothing here has an effect.

use common::{CinemaId, Problem, ShowId};
use data_encoding::HEXLOWER;
use domain::Created;
use futures::{StreamExt, TryStreamExt};

use super::bookings::{Claim, Occupant};
use super::ids::NewIds;
use super::model::{Conflict, Entry, List, Objection, Outcome, Publication};
use super::step::{self, Action, Move, Progress, Step};
use crate::catalogue::shows::{self, NewShow, Occupancy};
use crate::catalogue::{cinemas, halls, movies};
use crate::runtime::app::App;
use crate::runtime::commands::{CallerContext, digest};
use crate::runtime::records;

/// The number of shows that a publication works on at once. More would take database connections from sales.
pub(super) const AT_ONCE: usize = 8;

/// Who publishes what.
pub(super) struct Context {
    pub app: App,
    pub cinema: CinemaId,
    pub caller: CallerContext,
    /// Of the cinema, the caller, the idempotency key and the content.
    digest: String,
}

/// An entry that is possible and not done.
pub(super) struct Job {
    pub entry: Entry,
    pub work: Work,
}

pub(super) enum Work {
    Create(Box<Created>),
    Step(Action, Move),
}

enum Checked {
    Open(Work),
    Done(ShowId),
    Refused(Objection),
}

pub(super) struct Plan {
    pub jobs: Vec<Job>,
    /// The conflicts of single entries, and what earlier attempts have done.
    pub outcome: Outcome,
    ids: NewIds,
}

impl Job {
    pub fn show(&self) -> ShowId {
        match &self.work {
            Work::Create(facts) => facts.show,
            Work::Step(action, _) => action.show(),
        }
    }

    /// `None` if the show keeps its place. It may then overlap with another one, if its film has become longer.
    pub fn claim(&self) -> Option<Claim> {
        let (leaves, takes) = match &self.work {
            Work::Create(facts) => (None, Some(Occupancy::of_new(facts))),
            Work::Step(_, Move { before, after }) => (Some(*before), *after),
        };
        (leaves != takes).then(|| Claim { entry: self.entry, show: self.show(), leaves, takes })
    }
}

impl Plan {
    pub fn claims(&self) -> Vec<Claim> {
        self.jobs.iter().filter_map(Job::claim).collect()
    }

    pub fn add_clashes(&mut self, clashes: Vec<(Entry, Occupant)>) -> Result<(), Problem> {
        for (entry, occupant) in clashes {
            let detail = "another show occupies the hall at that time, including advertising and cleaning";
            let busy = Objection::from(Problem::conflict("hall-busy", detail)).to(entry);
            self.outcome.conflicts.push(match occupant {
                // The same publication runs in another process.
                Occupant::Show(show) if self.ids.is_of_rival(show) => return Err(Problem::outcome_unknown()),
                Occupant::Show(show) => Conflict { with_show: Some(show), ..busy },
                Occupant::Entry(other) => Conflict { with_entry: Some(other), ..busy },
            });
        }
        Ok(())
    }
}

impl Context {
    /// Fails unless this region can plan for the cinema.
    pub async fn new(
        app: &App,
        cinema: CinemaId,
        caller: CallerContext,
        key: &str,
        publication: &Publication,
    ) -> Result<Self, Problem> {
        if !cinema.is_home(app.region()) {
            return Err(records::elsewhere(app, cinema.home_tag(), "cinema"));
        }
        publication.validate()?;
        shows::require_bookings(app).await?;
        cinemas::find(app, cinema).await?;
        let key = caller.key(key, &cinema.to_string(), publication)?;
        let digest = HEXLOWER.encode(&digest(&[&key.id, &key.body]));
        Ok(Self { app: app.clone(), cinema, caller, digest })
    }

    pub async fn step(&self, action: Action, booked: Option<Move>) -> Result<Progress, Problem> {
        let (caller, publication) = (self.caller.clone(), self.digest.clone());
        Step { cinema: self.cinema, caller, publication, action, booked }.send(&self.app).await
    }

    pub async fn plan(&self, publication: &Publication) -> Result<Plan, Problem> {
        let Publication { create, change, cancel } = publication;
        let ids = NewIds::find(&self.app, self.cinema, &self.digest, create.len()).await?;
        // Existing shows come first, so that a new show is the one that does not fit.
        let lists =
            [(List::Cancel, cancel.len()), (List::Change, change.len()), (List::Create, create.len())];
        let entries: Vec<Entry> = lists
            .into_iter()
            .flat_map(|(list, count)| (0..count).map(move |index| Entry { list, index }))
            .collect();
        let checks = futures::stream::iter(entries.clone()).map(|entry| self.check(publication, &ids, entry));
        let checked: Vec<Checked> = checks.buffered(AT_ONCE).try_collect().await?;

        let mut outcome = Outcome { created: vec![None; create.len()], ..Outcome::default() };
        let mut jobs = Vec::new();
        for (entry, checked) in entries.into_iter().zip(checked) {
            match checked {
                Checked::Open(work) => jobs.push(Job { entry, work }),
                Checked::Done(show) => outcome.add_done(entry, show),
                Checked::Refused(objection) => outcome.conflicts.push(objection.to(entry)),
            }
        }
        Ok(Plan { jobs, outcome, ids })
    }

    async fn check(&self, publication: &Publication, ids: &NewIds, entry: Entry) -> Result<Checked, Problem> {
        let action = match entry.list {
            List::Create => return self.check_new(&publication.create[entry.index], ids, entry.index).await,
            List::Change => Action::Change(Box::new(publication.change[entry.index].clone())),
            List::Cancel => Action::Cancel(publication.cancel[entry.index].clone()),
        };
        Ok(match self.step(action.clone(), None).await? {
            Progress::Possible(wanted) => Checked::Open(Work::Step(action, wanted)),
            Progress::Done => Checked::Done(action.show()),
            Progress::Refused(objection) => Checked::Refused(objection),
        })
    }

    async fn check_new(&self, new: &NewShow, ids: &NewIds, index: usize) -> Result<Checked, Problem> {
        let id = match ids.earlier(index) {
            Some(id) if step::exists(&self.app, id).await? => return Ok(Checked::Done(id)),
            Some(id) => id,
            None => ids.fresh(index, self.app.region()),
        };
        match self.prepare(id, new).await {
            Ok(facts) => Ok(Checked::Open(Work::Create(Box::new(facts)))),
            Err(problem) => Objection::of(problem).map(Checked::Refused),
        }
    }

    async fn prepare(&self, id: ShowId, new: &NewShow) -> Result<Created, Problem> {
        let app = &self.app;
        if !new.hall_id.is_home(app.region())
            || halls::cinema_of(app, new.hall_id).await? != Some(self.cinema)
        {
            return Err(Problem::invalid("hall_id", "this cinema has no such hall"));
        }
        let facts = shows::prepare(app, id, new).await?;
        // The call for a single show assumes a length, on which older programs rely.
        if new.runtime_min.is_none()
            && movies::find(app, new.movie_id).await?.is_some_and(|movie| movie.runtime_min.is_none())
        {
            return Err(Problem::invalid("runtime_min", "the film has no length, so the show needs one"));
        }
        Ok(facts)
    }
}
