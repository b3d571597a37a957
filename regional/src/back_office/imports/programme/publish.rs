//! Creates and changes the shows of an import.

use common::{CinemaId, Problem, ShowId};
use tables::{Refusal, RowReport};

use crate::back_office::imports::status::LeftOut;
use crate::catalogue::programme::{self, Conflict, List, Publication, ShowChange};
use crate::catalogue::shows::NewShow;
use crate::runtime::app::App;
use crate::runtime::commands::CallerContext;

pub enum Work {
    Create(Box<NewShow>),
    Change(Box<ShowChange>),
}

/// A publication is all or nothing, so it is repeated without the rows that have conflicts. Each job has the index of its result.
pub async fn publish(
    app: &App,
    (cinema, caller): (CinemaId, &CallerContext),
    is_dry_run: bool,
    mut jobs: Vec<(usize, Work)>,
    results: &mut [RowReport],
) -> Result<(), Problem> {
    while !jobs.is_empty() {
        let (mut publication, mut created, mut changed) =
            (Publication::default(), Vec::new(), Vec::<(usize, ShowId)>::new());
        for (at, work) in &jobs {
            match work {
                Work::Create(new) => {
                    publication.create.push((**new).clone());
                    created.push(*at);
                }
                Work::Change(change) => {
                    publication.change.push((**change).clone());
                    changed.push((*at, change.id));
                }
            }
        }
        let key = format!("{:032x}", rand::random::<u128>());
        let outcome = if is_dry_run {
            programme::dry_run(app, cinema, caller.clone(), &key, &publication).await?
        } else {
            programme::publish(app, cinema, caller.clone(), &key, publication).await?
        };
        let mut finished: Vec<usize> =
            changed.iter().filter(|(_, id)| outcome.changed.contains(id)).map(|(at, _)| *at).collect();
        for (at, show) in created.iter().zip(&outcome.created).filter_map(|(at, show)| Some((*at, (*show)?)))
        {
            results[at].id = Some(show.to_string());
            finished.push(at);
        }
        let result_of =
            |list: List, index: usize| if list == List::Create { created[index] } else { changed[index].0 };
        for conflict in &outcome.conflicts {
            let other = conflict.with_entry.map(|other| results[result_of(other.list, other.index)].line);
            let at = result_of(conflict.list, conflict.index);
            LeftOut::Refused(refusal(conflict, other)).mark(&mut results[at]);
            finished.push(at);
        }
        if is_dry_run || outcome.conflicts.is_empty() {
            break;
        }
        jobs.retain(|(at, _)| !finished.contains(at));
    }
    Ok(())
}

/// `other`: the line of the row that is in the way.
fn refusal(conflict: &Conflict, other: Option<u64>) -> Refusal {
    let has_error = |field: &str| conflict.errors.iter().any(|error| error.field == field);
    if let Some(line) = other {
        Refusal::new(
            "hall-busy",
            format!("it overlaps the show of line {line}, with advertising and cleaning"),
        )
    } else if conflict.code == "hall-busy" {
        Refusal::new("hall-busy", "another show occupies the hall, with its advertising and cleaning")
    } else if has_error("prices") {
        Refusal::new("no-prices", "no rule of the cinema's price card has prices for this show")
    } else if conflict.errors.is_empty() {
        Refusal::new("not-possible", conflict.detail.clone())
    } else {
        let errors: Vec<String> =
            conflict.errors.iter().map(|error| format!("{}: {}", error.field, error.message)).collect();
        Refusal::new("invalid-value", errors.join("; "))
    }
}
