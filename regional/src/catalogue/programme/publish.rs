//! Carries out a publication: books the halls, then cancels, changes and creates the shows.

use std::collections::HashMap;
use std::sync::{Arc, Mutex};

use common::{CinemaId, Problem};
use futures::StreamExt;
use tokio::sync::OwnedMutexGuard;
use tracing::Instrument;

use super::bookings;
use super::model::{Objection, Outcome, Publication};
use super::plan::{AT_ONCE, Context, Job, Plan, Work};
use super::step::{self, Progress};
use crate::catalogue::shows;
use crate::runtime::app::App;
use crate::runtime::commands::CallerContext;

/// A process works on one publication of a cinema at a time. So a repetition waits for the attempt that still runs.
#[derive(Default)]
pub(super) struct Turns(Mutex<HashMap<CinemaId, Arc<tokio::sync::Mutex<()>>>>);

impl Turns {
    async fn wait(&self, cinema: CinemaId) -> OwnedMutexGuard<()> {
        let turn = self.0.lock().expect("no code panics while holding it").entry(cinema).or_default().clone();
        turn.lock_owned().await
    }
}

/// Checks a publication without any effect.
pub async fn dry_run(
    app: &App,
    cinema: CinemaId,
    caller: CallerContext,
    key: &str,
    publication: &Publication,
) -> Result<Outcome, Problem> {
    let context = Context::new(app, cinema, caller, key, publication).await?;
    let _turn = app.state::<Turns>().wait(cinema).await;
    let mut plan = context.plan(publication).await?;
    let clashes = bookings::find_clashes(app, &plan.claims()).await?;
    plan.add_clashes(clashes)?;
    Ok(plan.outcome.sorted())
}

/// Publishes all entries, or none if one has a conflict. Only a show that changes at this very moment can stop a publication
/// midway; the outcome then says what was done. The caller must have checked the rights.
///
/// After an error of status 503, call it again with the same caller, key and content.
pub async fn publish(
    app: &App,
    cinema: CinemaId,
    caller: CallerContext,
    key: &str,
    publication: Publication,
) -> Result<Outcome, Problem> {
    let context = Context::new(app, cinema, caller, key, &publication).await?;
    let turn = app.state::<Turns>().wait(cinema).await;
    // In a task, so that the request's deadline does not leave half a programme.
    let work = async move {
        let outcome = run(&context, &publication).await;
        drop(turn);
        outcome.map(Outcome::sorted)
    };
    tokio::spawn(work.in_current_span()).await.map_err(Problem::internal)?
}

async fn run(context: &Context, publication: &Publication) -> Result<Outcome, Problem> {
    let mut plan = context.plan(publication).await?;
    let claims = plan.claims();
    let clashes = if plan.outcome.conflicts.is_empty() {
        bookings::book(&context.app, &claims).await?
    } else {
        bookings::find_clashes(&context.app, &claims).await?
    };
    plan.add_clashes(clashes)?;
    if plan.outcome.conflicts.is_empty() { execute(context, plan).await } else { Ok(plan.outcome) }
}

/// A list begins when the one before is complete, so that no new show is sold where an old one still is.
async fn execute(context: &Context, plan: Plan) -> Result<Outcome, Problem> {
    let Plan { jobs, mut outcome, .. } = plan;
    let (mut done, mut undone, mut is_interrupted) = (Vec::new(), Vec::new(), false);
    let lists: Vec<&[Job]> = jobs.chunk_by(|a, b| a.entry.list == b.entry.list).collect();
    for list in lists {
        if is_interrupted {
            break;
        }
        if !outcome.conflicts.is_empty() {
            undone.extend(list.iter().filter_map(Job::claim));
            continue;
        }
        let results = futures::stream::iter(0..list.len()).map(|at| carry_out(context, &list[at]));
        let results: Vec<_> = results.buffered(AT_ONCE).collect().await;
        for (job, result) in list.iter().zip(results) {
            match result {
                Ok(None) => {
                    outcome.add_done(job.entry, job.show());
                    done.extend(job.claim());
                }
                Ok(Some(objection)) => {
                    outcome.conflicts.push(objection.to(job.entry));
                    undone.extend(job.claim());
                }
                // The show keeps both places, because it may be in either.
                Err(problem) => {
                    tracing::warn!(show = %job.show(), code = problem.code, "a publication is interrupted");
                    is_interrupted = true;
                }
            }
        }
    }
    // A new show has only the booking that it needs.
    done.retain(|claim| claim.leaves.is_some());
    if !done.is_empty() || !undone.is_empty() {
        bookings::settle(&context.app, &done, &undone).await;
    }
    if is_interrupted { Err(Problem::outcome_unknown()) } else { Ok(outcome) }
}

pub(super) async fn carry_out(context: &Context, job: &Job) -> Result<Option<Objection>, Problem> {
    match &job.work {
        Work::Create(facts) => {
            match shows::begin(&context.app, &context.caller, (**facts).clone()).await {
                Ok(_) => Ok(None),
                // The entry may have been committed, or the show may have another owner already.
                Err(_) if step::exists(&context.app, facts.show).await? => Ok(None),
                Err(problem) => Err(problem),
            }
        }
        Work::Step(action, booked) => match context.step(action.clone(), Some(*booked)).await? {
            Progress::Done => Ok(None),
            Progress::Refused(objection) => Ok(Some(objection)),
            Progress::Possible(_) => Err(Problem::internal("a step was only checked")),
        },
    }
}
